/** An element that was just added: which of its values is edited first, and how long its warnings wait. */
import type { Layout } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { selectionStore } from '../../document/selection.ts'
import { layoutWith } from '../../document/shown-bytes.ts'
import { contentLabel, isTyped, rowEditKind } from './edit-kind.ts'

/** A text is edited first if it is among this many values at the start, as a topic's name is after its ID. */
const MAX_VALUES_TO_TEXT = 2

/** The path of the value to edit first; undefined if there is none to type. */
export function findFirstValue({ store }: ByteDocument, path: string): string | undefined {
  const layout = layoutWith(store.getState(), path)
  const element = layout.row(path)
  const isRecordSet = layout.shape(element).role === 'batch' || contentLabel(layout.shape(element)) === 'records'
  const start = isRecordSet ? rowsFrom(layout, element).find((row) => isRecord(layout, row)) : element
  const first = start === undefined ? undefined : chooseValue(layout, rowsFrom(layout, start), isRecord(layout, start))
  return first === undefined ? undefined : layout.path(first)
}

/** A row and all rows below it. */
const rowsFrom = (layout: Layout, row: number): number[] =>
  Array.from({ length: layout.subtreeEnd(row) - row }, (_, i) => row + i)

const isRecord = (layout: Layout, row: number): boolean => ['record', 'message'].includes(layout.shape(row).role)

function chooseValue(layout: Layout, rows: readonly number[], skipsNumbers = false): number | undefined {
  const values = rows.filter((row) => isTyped(rowEditKind(layout, row)))
  // A record's numbers come before its key, and are filled in already.
  const candidates = skipsNumbers ? values : values.slice(0, MAX_VALUES_TO_TEXT)
  const isText = (row: number): boolean => ['text', 'bytes'].includes(contentLabel(layout.shape(row)))
  const first = candidates.find(isText) ?? values[0]
  // A key or value with a nested format is edited through its fields.
  return first === undefined ? undefined : (chooseValue(layout, rowsFrom(layout, first).slice(1)) ?? first)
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
