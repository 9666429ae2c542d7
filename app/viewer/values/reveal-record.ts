/** Selects the value of a record of the table in its frame, and opens its batch if that is compressed or large. */
import { isCompressed } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { selectionStore } from '../../document/selection.ts'
import { layoutWith } from '../../document/shown-bytes.ts'
import type { RecordLocation } from '../../workers/conversation/record-list.ts'

let latest: RecordLocation | undefined

export async function revealRecord(document: ByteDocument, place: RecordLocation): Promise<void> {
  latest = place
  const { layout, opened } = document.store.getState()
  const line = layout.lineage(Math.max(0, layout.at(place.batchStart)))
  const batch = line.find((row) => ['batch', 'message'].includes(layout.shape(row).role))
  if (batch === undefined) return
  if (place.index < 0) {
    selectionStore.getState().select(document.id, layout.path(batch), 'link')
    return
  }
  const holder = isCompressed(layout, batch) ? layout.path(layout.subtreeEnd(batch) - 1) : undefined
  if (holder !== undefined && !opened.some((row) => row.path === holder && row.layout)) await document.open(holder)
  const inner = layout.shape(batch).role === 'batch' ? 'records' : holder && 'message'
  const path = layout.path(batch) + (inner ? `.${inner}[${place.index}]` : '')
  const payload = `${path}.value.payload`
  const hasPayload = layoutWith(document.store.getState(), payload).row(payload) >= 0
  if (latest === place) selectionStore.getState().select(document.id, hasPayload ? payload : `${path}.value`, 'link')
}
