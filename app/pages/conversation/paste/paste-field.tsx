/** The text box itself. It turns what the browser does to the drawn text into changes of the paste. */
import {
  Component,
  type ComponentProps,
  type KeyboardEvent,
  type ReactNode,
  useEffectEvent,
  useLayoutEffect,
  useRef,
} from 'react'
import { formatNumber, type Range, visibleText } from '../../../../codec/index.ts'
import { withLineFeeds } from '../../../features/paste/accept-input.ts'
import { PASTE_FIELD_PROPS } from '../../../features/paste/paste-box.tsx'
import { usePaste, usePasteState } from '../../../features/paste/paste.ts'
import { undoDirection } from '../../../ui/keys.ts'
import { changeText, findBox, isKeyInput, placePaste, undoInBox } from './insert-text.ts'

export function PasteField(props: ComponentProps<'textarea'> & { readonly value: string }) {
  const paste = usePaste()
  const file = usePasteState((state) => state.file)
  const element = useRef<HTMLTextAreaElement>(null)
  const replaced = useRef<Range>(undefined)
  const drawn = props.value
  const change = (box: HTMLTextAreaElement, event: Event): void => {
    const { value, selectionEnd: caret } = box
    const refusedAt = changeText(paste, { drawn, value, caret, replaced: replaced.current, isTyped: isKeyInput(event) })
    replaced.current = undefined
    if (refusedAt === undefined) return
    box.value = drawn
    box.setSelectionRange(refusedAt, refusedAt)
  }
  const onBeforeInput = useEffectEvent((event: InputEvent): void => {
    const box = element.current!
    // From the browser's menu.
    if (event.inputType.startsWith('history')) {
      event.preventDefault()
      return undoInBox(paste, event.inputType === 'historyRedo')
    }
    const at = { start: box.selectionStart, end: box.selectionEnd }
    const isInsertion = event.inputType === 'insertText' || event.inputType === 'insertFromPaste'
    const added = isInsertion ? withLineFeeds(event.data ?? '') : ''
    if (placePaste(paste, box, added)) return event.preventDefault()
    replaced.current = isInsertion ? at : undefined
    // The same text again fires no change, but is a new attempt.
    if (added === box.value && at.end - at.start === added.length && isInsertion) change(box, event)
  })
  // React's `onBeforeInput` is another event, which not all browsers fire for a paste.
  useLayoutEffect(() => {
    const box = element.current!
    const listener = (event: InputEvent): void => onBeforeInput(event)
    box.addEventListener('beforeinput', listener)
    return () => box.removeEventListener('beforeinput', listener)
  }, [])
  const undoOnKey = (event: KeyboardEvent): void => {
    const direction = undoDirection(event)
    if (!direction) return
    event.preventDefault()
    undoInBox(paste, direction === 'redo')
  }
  return (
    <SelectionKeeper value={drawn}>
      <textarea
        translate="no"
        {...PASTE_FIELD_PROPS}
        ref={element}
        placeholder={
          file
            ? `${visibleText(file.name)}: binary data, ${formatNumber(file.size)} bytes`
            : 'Paste text, or drop files here'
        }
        aria-describedby="paste-found"
        onKeyDown={undoOnKey}
        onChange={({ target, nativeEvent }) => change(target, nativeEvent)}
        {...props}
      />
    </SelectionKeeper>
  )
}

/** A mask that comes or goes gives the box another value of the same length, and the browser would move the caret. */
class SelectionKeeper extends Component<{ readonly value: string; readonly children: ReactNode }> {
  override getSnapshotBeforeUpdate(): Range | null {
    const [box, { value }] = [findBox(), this.props]
    const isRedrawn = box?.value.length === value.length && box.value !== value
    return isRedrawn ? { start: box.selectionStart, end: box.selectionEnd } : null
  }

  override componentDidUpdate(_: unknown, __: unknown, selection: Range | null): void {
    if (selection) findBox()?.setSelectionRange(selection.start, selection.end)
  }

  override render(): ReactNode {
    return this.props.children
  }
}
