/** The live region that tells screen readers about the byte at the caret. */
import { useStore } from 'zustand'
import { hexText, type Layout } from '../../../codec/index.ts'
import { useSelection } from '../../document/selection.ts'
import { useView } from '../../ui/view-store.ts'
import type { GridEditor } from './grid-editor.ts'
import { leafAt } from './leaves.ts'

interface SpokenCaretProps {
  readonly editor: GridEditor
  readonly layout: Layout
  /** The number of bytes that the grid draws. */
  readonly length: number
}

export function SpokenCaret({ editor, layout, length }: SpokenCaretProps) {
  const { focused } = useStore(editor.cursor)
  useSelection(({ selected }) => selected)
  const caret = focused ? editor.caret({ layout, length }) : null
  const secretsShown = useView((view) => view.secretsShown)
  return (
    <p className="visually-hidden" aria-live="polite">
      {caret !== null && caret < layout.bytes.length ? describe(layout, caret, secretsShown) : ''}
    </p>
  )
}

function describe(layout: Layout, offset: number, secretsShown: boolean): string {
  const row = leafAt(layout, offset)
  const field = row < 0 ? 'not decoded' : `${layout.name(row)}, ${layout.shape(row).type}`
  const masked = row >= 0 && layout.shape(row).secret === true && !secretsShown
  const byte = masked ? 'hidden' : hexText(layout.bytes.subarray(offset, offset + 1))
  return `offset 0x${offset.toString(16)}, byte ${byte}, ${field}`
}
