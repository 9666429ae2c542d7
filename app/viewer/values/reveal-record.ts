/** Selects the value of a record of the table in its frame, and opens its batch if that is compressed or large. */
import { isCompressed } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { selectionStore } from '../../document/selection.ts'
import { layoutWith } from '../../document/shown-bytes.ts'
import type { RecordPosition } from '../../workers/conversation/record-list.ts'

let latest: RecordPosition | undefined

export async function revealRecord(document: ByteDocument, record: RecordPosition): Promise<void> {
  latest = record
  const { layout, opened } = document.store.getState()
  const line = layout.lineage(Math.max(0, layout.at(record.batchStart)))
  const batch = line.find((row) => ['batch', 'message'].includes(layout.shape(row).role))
  if (batch === undefined) return
  if (record.index < 0) {
    selectionStore.getState().select(document.id, layout.path(batch), 'link')
    return
  }
  const holder = isCompressed(layout, batch) ? layout.path(layout.subtreeEnd(batch) - 1) : undefined
  if (holder !== undefined && !opened.some((row) => row.path === holder && row.layout)) await document.open(holder)
  const inner = layout.shape(batch).role === 'batch' ? 'records' : holder && 'message'
  const path = layout.path(batch) + (inner ? `.${inner}[${record.index}]` : '')
  const payload = `${path}.value.payload`
  const hasPayload = layoutWith(document.store.getState(), payload).row(payload) >= 0
  if (latest === record) selectionStore.getState().select(document.id, hasPayload ? payload : `${path}.value`, 'link')
}
