/** Reads a list of numbers that is commented out. Comments have other numbers too, so only a size or a CRC makes it bytes. */
import { int32At } from '../../bytes/numbers.ts'
import { startsValidRecords } from '../../records/valid-records.ts'
import { extentOf } from '../model/claims.ts'
import { type FormReader, Skips } from '../model/form-reader.ts'
import type { InputChunk } from '../model/parsed-input.ts'
import { SourceText } from '../model/source-text.ts'
import { isProven, MIN_FRAME_BYTES } from '../proof/proof.ts'
import { MAX_COMMENTED_LENGTH, withoutComments } from './comments.ts'
import { readNumberLists } from './number-lists.ts'

/** The zeros with which a size or a base offset begins. */
const ZEROS_IN_LIST = /[[{(]\s*(?:(?:\/\/|[#*])\s*)?(?:0(?:x00?)?\s*,\s*){2}/
/** What opens or closes a comment, and the star before each line of a block. */
const COMMENT_MARKS = /^(?:\/[/*]+|[#%;]+|--)|\*\/$|(?<=\n[ \t]*)(?:\*(?!\/)|\/\/)/g

const blank = (text: string): string => text.replace(/[^\n]/g, ' ')

/** Beyond the shortest frame, a few small numbers rarely add up by chance. */
const isConfirmed = ({ bytes }: InputChunk): boolean =>
  bytes.length > MIN_FRAME_BYTES && isProven(bytes) && (int32At(bytes, 0) >= 4 || startsValidRecords(bytes))

export const readCommentedLists: FormReader = (source) => {
  const { text } = source
  if (text.length > MAX_COMMENTED_LENGTH || !ZEROS_IN_LIST.test(text)) return undefined
  // Only the content of the comments is left, at its own offsets.
  let content = ''
  for (const { start, end } of withoutComments(source)?.removed ?? [])
    content += blank(text.slice(content.length, start)) + text.slice(start, end).replace(COMMENT_MARKS, blank)
  const found = content === '' ? undefined : readNumberLists(new SourceText(content, source.tracksSpans))
  const chunks = found && !('problem' in found) ? found.chunks.filter(isConfirmed) : []
  if (chunks.length === 0) return undefined
  const skips = new Skips(source)
  let at = 0
  for (const { start, end } of chunks.map(extentOf)) {
    skips.addTrimmed(at, start, 'code')
    at = end
  }
  skips.addTrimmed(at, text.length, 'code')
  return { form: found!.form!, chunks, skipped: skips.list() }
}
