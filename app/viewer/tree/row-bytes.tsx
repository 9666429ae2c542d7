/** The bytes of the selected row, on screens where neither the grid nor the inspector is sure to be in sight. */
import { type ReactElement, useEffect, useRef } from 'react'
import type { Layout } from '../../../codec/index.ts'
import { useMedia, WITHOUT_INSPECTOR } from '../../ui/use-media.ts'
import { isTyping } from '../editors/editor-host.ts'
import { ByteLine } from '../inspector/byte-line.tsx'

export function RowBytes({ layout, row }: { readonly layout: Layout; readonly row: number }): ReactElement | null {
  const element = useRef<HTMLDivElement>(null)
  const first = useRef(layout)
  // The browser reveals only the caret.
  useEffect(() => {
    if (layout !== first.current && isTyping()) element.current?.scrollIntoView({ block: 'nearest' })
  }, [layout])
  if (!useMedia(WITHOUT_INSPECTOR)) return null
  return (
    <div ref={element} className="row-bytes" data-region={layout.shape(row).region}>
      <ByteLine layout={layout} row={row} followsTyping />
    </div>
  )
}
