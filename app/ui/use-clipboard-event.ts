/** Copy and paste for a widget that is no text field. */
import { type RefObject, useEffectEvent, useLayoutEffect } from 'react'

/**
 * Calls `handle` while the widget has the focus, before the page's own listeners. A listener on the widget would miss
 * events: Firefox sends them to the text selection, or to the body.
 */
export function useClipboardEvent(
  widget: RefObject<HTMLElement | null>,
  type: 'copy' | 'paste',
  handle: (event: ClipboardEvent) => void,
): void {
  const onEvent = useEffectEvent((event: ClipboardEvent): void => {
    const focused = document.activeElement
    if (widget.current?.contains(focused) && !focused?.matches('input, textarea')) handle(event)
  })
  useLayoutEffect(() => {
    const listener = (event: ClipboardEvent): void => onEvent(event)
    document.addEventListener(type, listener, true)
    return () => document.removeEventListener(type, listener, true)
  }, [type])
}
