/** Makes an edit at any path: in plain bytes, in the compressed content of a batch, or in the format of a batch itself. */
import { EncodeError } from '../bytes/encode-error.ts'
import { openCompressed } from '../frame/open-compressed.ts'
import { withRecords } from '../frame/with-records.ts'
import type { Layout } from '../layout/layout.ts'
import type { CompressedField } from '../nested/compressed-field.ts'
import { compressedField } from '../nested/compressed-field.ts'
import { compress } from '../records/decompress.ts'
import { findCompressedRecords } from '../records/find-compressed.ts'
import { loadCodecsIn } from '../records/opened-batches.ts'
import type { Edit } from './edit.ts'
import { nearestRow, spliceEdit } from './edit.ts'
import { editInside } from './edit-inside.ts'
import { followAborts } from './follow/aborts.ts'
import { followEdit, followRecords, hasConsequences, withListPath } from './follow/follow-edit.ts'
import { changeRecordFormat } from './record-format.ts'
import type { Filling } from './versions/change-version.ts'
import type { EditReport } from './versions/nested-version.ts'

/**
 * The new bytes, of the outermost layout if `layout` is of decompressed bytes. A path into a compressed batch continues
 * that of the batch; the content is compressed again. Setting the attributes to another compression, or the magic,
 * rewrites the records if they can be read. Rejects with EncodeError.
 */
export async function applyEdit(original: Layout, edit: Edit): Promise<Uint8Array> {
  return (await editAndReport(original, edit)).bytes
}

export interface EditResult {
  readonly bytes: Uint8Array
  /** The names of the values that were lost, because the edit chose a version or type that cannot hold them. */
  readonly dropped: readonly string[]
  /** The new fields of that version that are not at their defaults. */
  readonly filled?: readonly Filling[]
}

/** Like `applyEdit`, but also says what an edit with `follow` has dropped or made up. */
export async function editAndReport(original: Layout, edit: Edit): Promise<EditResult> {
  if (original.origin) return editAndReport(original.origin.layout, edit)
  const layout = withRecordsAt(original, edit.path)
  checkListIsWhole(layout, edit)
  if (!hasConsequences(edit)) return { bytes: await editAnywhere(layout, edit, spliceEdit), dropped: [] }
  await loadCodecsIn(layout)
  const report: EditReport = { dropped: new Set(), filled: [] }
  const listed = withListPath(layout, edit)
  const bytes = await editAnywhere(layout, listed, (plain, own) => followEdit(plain, own, report))
  const isInsideCompressed = findCompressedRecords(layout, findCompressedAncestor(layout, listed)) !== undefined
  const ordered = isInsideCompressed ? followRecords(layout, listed, bytes) : bytes
  return { bytes: followAborts(layout, listed, ordered), dropped: [...report.dropped], filled: report.filled }
}

/** The last element of a truncated list lacks fields, which a copy would get as defaults and a move would misalign. */
function checkListIsWhole(layout: Layout, { op, path }: Edit): void {
  if (op !== 'insert' && op !== 'move') return
  const list = nearestRow(layout, op === 'move' ? path.replace(/\[\d+\]$/, '') : path)
  const isTruncated =
    list >= 0 && !layout.isWhole(list) && layout.problems.every(({ severity }) => severity !== 'error')
  if (isTruncated) throw new EncodeError(path, 'a whole list', 'one that is truncated')
}

/** Makes an edit in bytes that are not compressed. */
type Splicer = typeof spliceEdit

async function editAnywhere(layout: Layout, edit: Edit, splice: Splicer): Promise<Uint8Array> {
  const ancestor = findCompressedAncestor(layout, edit)
  const holder = ancestor < 0 ? undefined : findCompressedRecords(layout, ancestor)
  if (holder) {
    const inside = editInside(layout, holder, edit, (plain, own) => editDecompressed(plain, own, splice))
    // If the compressed records cannot be read, a field that the layout shows can still be edited.
    return edit.op !== 'set' || layout.row(edit.path) < 0 ? inside : inside.catch(() => spliceEdit(layout, edit))
  }
  const field = ancestor < 0 ? undefined : compressedField(layout, ancestor)
  if (field) return editField(layout, field, edit, splice)
  return (edit.op === 'set' ? await changeRecordFormat(layout, edit) : undefined) ?? splice(layout, edit)
}

/** The layout with the records of the batch that the path leads into, if they are not laid out. */
function withRecordsAt(layout: Layout, path: string): Layout {
  const row = layout.tape.hasLater ? nearestRow(layout, path) : -1
  return row < 0 ? layout : withRecords(layout, layout.start(row))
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
function editDecompressed(layout: Layout, edit: Edit, splice: Splicer): Uint8Array | Promise<Uint8Array> {
  const field = compressedField(layout, findCompressedAncestor(layout, edit))
  return field ? editField(layout, field, edit, splice) : splice(layout, edit)
}

async function editField(layout: Layout, field: CompressedField, edit: Edit, splice: Splicer): Promise<Uint8Array> {
  const inner = await openCompressed(layout, field.row)
  const isPartial = inner.origin?.layout.problems.some(
    ({ code, path }) => code === 'gap' || (code === 'partial-batch' && path === inner.path(0)),
  )
  if (
    isPartial === true ||
    inner.problems.some(({ code }) => code.startsWith('stream-') && code !== 'stream-nonstandard')
  )
    throw new EncodeError(edit.path, `${field.codec} data that can be read to its end`, 'a broken stream')
  const bytes = splice(inner, edit)
  return spliceEdit(layout, {
    op: 'set',
    path: layout.path(field.row),
    value: await compress(field.codec, bytes),
  })
}
