/** The rows of a long tree: only those in view are in the page, and all of them on paper. */
import { useEffect, useEffectEvent, type ReactElement, type RefObject } from 'react'
import { Virtualizer, type VirtualizerHandle } from 'virtua'
import { usePrinting } from '../../ui/use-printing.ts'

/** Pixels of a row, before it is measured. */
const ROW_HEIGHT = 25

interface LongTreeProps {
  readonly entries: readonly number[]
  readonly row: (entry: number) => ReactElement
  /** The index of the active line. It is always rendered, because it can have the focus; the tree first scrolls to it. */
  readonly active: number
  readonly ref: RefObject<VirtualizerHandle | null>
}

/** Scrolls within the tree element around it. */
export function LongTree({ entries, row, active, ref }: LongTreeProps) {
  const begin = useEffectEvent(() => {
    if (active > 0) ref.current?.scrollToIndex(active, { align: 'center' })
  })
  useEffect(() => {
    begin()
  }, [])
  if (usePrinting()) return entries.map(row)
  return (
    <Virtualizer ref={ref} data={entries} itemSize={ROW_HEIGHT} bufferSize={100} keepMounted={[active]}>
      {row}
    </Virtualizer>
  )
}
