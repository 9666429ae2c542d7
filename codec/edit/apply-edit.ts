/** Makes an edit at any path: in plain bytes, in the compressed content of a batch, or in the format of a batch itself. */
import { EncodeError } from '../bytes/encode-error.ts'
import { openCompressed } from '../frame/open-compressed.ts'
import { withRecords } from '../frame/with-records.ts'
import type { Layout } from '../layout/layout.ts'
import type { CompressedField } from '../nested/compressed-field.ts'
import { compressedField } from '../nested/compressed-field.ts'
import { compress } from '../records/decompress.ts'
import { findCompressedRecords } from '../records/find-compressed.ts'
import type { Edit } from './edit.ts'
import { spliceEdit } from './edit.ts'
import { editInside } from './edit-inside.ts'
import { changeRecordFormat } from './record-format.ts'

/**
 * The new bytes, of the outermost layout if `layout` is of decompressed bytes. A path into a compressed batch continues
 * that of the batch; the content is compressed again. Setting the attributes to another compression, or the magic,
 * rewrites the records if they can be read. Rejects with EncodeError.
 */
export async function applyEdit(original: Layout, edit: Edit): Promise<Uint8Array> {
  if (original.origin) return applyEdit(original.origin.layout, edit)
  const layout = withRecordsAt(original, edit.path)
  const ancestor = findCompressedAncestor(layout, edit)
  const holder = ancestor < 0 ? undefined : findCompressedRecords(layout, ancestor)
  if (holder) {
    const inside = editInside(layout, holder, edit, editDecompressed)
    // If the compressed records cannot be read, a field that the layout shows can still be edited.
    return edit.op !== 'set' || layout.row(edit.path) < 0 ? inside : inside.catch(() => spliceEdit(layout, edit))
  }
  const field = ancestor < 0 ? undefined : compressedField(layout, ancestor)
  if (field) return editField(layout, field, edit)
  return (edit.op === 'set' ? await changeRecordFormat(layout, edit) : undefined) ?? spliceEdit(layout, edit)
}

/** The layout with the records of the batch that the path leads into, if they are not laid out. */
function withRecordsAt(layout: Layout, path: string): Layout {
  const row = layout.tape.hasLater ? nearestRow(layout, path) : -1
  return row < 0 ? layout : withRecords(layout, layout.start(row))
}

/** The row of the path, or of the longest part of it that has one; -1 without any. */
function nearestRow(layout: Layout, whole: string): number {
  for (let path = whole; ;) {
    const row = layout.row(path)
    const shorter = path.replace(/(?:\.[^.[\]]+|\[\d+\])$/, '')
    if (row >= 0 || shorter === path) return row
    path = shorter
  }
}

/**
 * The row whose compressed content holds the edited node; -1 for a node that the layout shows, or that does not exist.
 */
function findCompressedAncestor(layout: Layout, edit: Edit): number {
  const row = layout.row(edit.path)
  // A new record of a compressed batch can only be inside it; the max timestamp follows from the content.
  if (row >= 0) return edit.op === 'insert' ? row : movesTimestamps(layout, row) ? layout.parent(row) : -1
  return nearestRow(layout, edit.path)
}

/** Whether the row is the base timestamp of a batch, on which its max timestamp depends. */
const movesTimestamps = (layout: Layout, row: number): boolean => layout.shape(row).words === 'batch.baseTimestamp'

/** A value in a compressed batch can be compressed itself. */
function editDecompressed(layout: Layout, edit: Edit): Uint8Array | Promise<Uint8Array> {
  const field = compressedField(layout, findCompressedAncestor(layout, edit))
  return field ? editField(layout, field, edit) : spliceEdit(layout, edit)
}

async function editField(layout: Layout, field: CompressedField, edit: Edit): Promise<Uint8Array> {
  const inner = await openCompressed(layout, field.row)
  const isPartial = inner.origin?.layout.problems.some(
    ({ code, path }) => code === 'partial-batch' && path === inner.path(0),
  )
  if (
    isPartial === true ||
    inner.problems.some(({ code }) => code.startsWith('stream-') && code !== 'stream-nonstandard')
  )
    throw new EncodeError(edit.path, `${field.codec} data that can be read to its end`, 'a broken stream')
  const bytes = spliceEdit(inner, edit)
  return spliceEdit(layout, {
    op: 'set',
    path: layout.path(field.row),
    value: await compress(field.codec, bytes),
  })
}
