/** An element that was just added: which of its values is edited first, and how long its warnings wait. */
import type { ByteDocument } from '../../document/byte-document.ts'
import { selectionStore } from '../../document/selection.ts'
import { layoutWith } from '../../document/shown-bytes.ts'
import { contentLabel, rowEditKind, showsSecret } from './edit-kind.ts'

/** A text is edited first if it is among this many values at the start, as a topic's name is after its ID. */
const MAX_VALUES_TO_TEXT = 2

/** The path of the value to edit first; undefined if there is none to type. */
export function findFirstValue({ store }: ByteDocument, path: string): string | undefined {
  const layout = layoutWith(store.getState(), path)
  const element = layout.row(path)
  const { role } = layout.shape(element)
  if (role === 'batch') return undefined
  const values: number[] = []
  for (let row = element; row < layout.subtreeEnd(element); row++) {
    const kind = rowEditKind(layout, row)
    if ((kind === 'line' || kind === 'bytes') && !showsSecret(layout, row)) values.push(row)
  }
  // A record's numbers come before its key, and are filled in already.
  const candidates = role === 'record' || role === 'message' ? values : values.slice(0, MAX_VALUES_TO_TEXT)
  const isText = (row: number): boolean => ['text', 'bytes'].includes(contentLabel(layout.shape(row)))
  const first = candidates.find(isText) ?? values[0]
  return first === undefined ? undefined : layout.path(first)
}

/** Holds back the broker rules' warnings about an element until `finishElement`, or until the selection leaves it. */
export function beginElement(document: ByteDocument, path: string): void {
  document.store.setState({ newElement: path })
  const stop = selectionStore.subscribe(({ selected }) => {
    if (selected?.document === document.id && selected.path.startsWith(path)) return
    stop()
    if (document.store.getState().newElement === path) finishElement(document)
  })
}

export function finishElement({ store }: ByteDocument): void {
  if (store.getState().newElement !== undefined) store.setState({ newElement: undefined })
}
