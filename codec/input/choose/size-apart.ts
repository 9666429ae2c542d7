/** Joins a frame with its size where the text shows them apart: `The size is "00 00 00 2b", then 0x00, 0x27, ...`. */
import { extentOf } from '../model/claims.ts'
import { MAX_SKIP_TEXT_LENGTH, type Reading, Skips } from '../model/form-reader.ts'
import type { InputSkip } from '../model/parsed-input.ts'
import type { SourceText } from '../model/source-text.ts'
import { areFrames, hasOwnSize, hasRequestHeader } from '../proof/whole-frames.ts'
import { isReadBy } from '../model/input-forms.ts'

/** Four bytes that no more hex follows, as it does a row's address, or a number with a word that says that it is a size. */
const SIZE =
  /(?<!\w)(?<![\da-f]{2}[ ,:-]{1,2})(?:0x)?[\da-f]{2}(?:[ ,:-]{0,2}(?:0x)?[\da-f]{2}){3}(?!\w|[ ,:-]{1,2}(?:0x)?(?:[\da-f]{2}|(?=[a-f]*\d)[\da-f]{4,})(?!\w))|(?<=(?<!\w)(?:size|length|len)["'`]?[ \t]{0,4}(?:is |of |[:=])[ \t]{0,4}["'`]?)(?:0x[\da-f]{1,8}|\d{1,9})(?!\w)/gi

/** Skipped parts in which a size is searched. */
const MAX_SEARCHED_SKIPS = 20

/** The numbers at the start of a skipped part, and at its end if the bytes follow. `index` counts from its start. */
function findSizes({ text }: SourceText, skip: InputSkip, bytesStart: number): { shown: string; index: number }[] {
  const tailStart = text.indexOf('\n', skip.end - MAX_SKIP_TEXT_LENGTH)
  const hasTail = skip.end <= bytesStart && skip.end - skip.start > MAX_SKIP_TEXT_LENGTH && tailStart >= 0
  const sizesIn = (part: string, offset: number) =>
    Array.from(part.matchAll(SIZE), ({ 0: shown, index }) => ({ shown, index: offset + index }))
  return [
    ...sizesIn(skip.text, 0),
    ...(hasTail ? sizesIn(text.slice(tailStart, skip.end), tailStart - skip.start) : []),
  ]
}

function valueOf(shown: string): number {
  if (/^\d{1,7}$/.test(shown) || /^\d{9}$/.test(shown)) return Number(shown)
  return parseInt(shown.replace(/0x|[^\da-f]/gi, ''), 16)
}

const NAMES_REST = /^\d+\W+(?:body|rest|then|followed)/i

/** A program that logs `len=47` has counted the bytes that it prints, whether they have a size or not. */
const isPrintedLength = ({ text }: SourceText, at: number, shown: string): boolean =>
  /^[1-9]\d*$/.test(shown) &&
  /[:=]\W*$/.test(text.slice(Math.max(0, at - 6), at)) &&
  !NAMES_REST.test(text.slice(at, at + 40))

/**
 * Prepends a size found in the skipped text, if it equals the length of the first chunk. Otherwise returns `read`
 * itself.
 */
export function prependSize(source: SourceText, read: Reading): Reading {
  const [first, ...others] = read.chunks
  if (!first || areFrames(first.bytes) || hasOwnSize(first.bytes) || hasRequestHeader(first.bytes, 4)) return read
  for (const skip of read.skipped.slice(0, MAX_SEARCHED_SKIPS)) {
    for (const { shown, index } of findSizes(source, skip, extentOf(first).start)) {
      // A dump ends with the address after its last byte, which equals its length.
      const isClosingAddress =
        index === 0 && /^[\da-f]{8}$/i.test(shown) && skip.start > extentOf(first).start && isReadBy(read.form, 'dump')
      if (
        isClosingAddress ||
        isPrintedLength(source, skip.start + index, shown) ||
        valueOf(shown) !== first.bytes.length
      )
        continue
      const bytes = new Uint8Array(4 + first.bytes.length)
      new DataView(bytes.buffer).setInt32(0, first.bytes.length)
      bytes.set(first.bytes, 4)
      const holes = first.holes.map((hole) => ({ ...hole, at: hole.at + 4 }))
      const skips = new Skips(source)
      for (const { start, end, why } of read.skipped) {
        const size = start === skip.start ? skip.start + index : end
        skips.addTrimmed(start, size, why)
        skips.addTrimmed(size + shown.length, end, why)
      }
      const span = [skip.start + index, skip.start + index + shown.length]
      const spans = first.spans && [span, span, span, span, first.spans].flat()
      const { start, end } = extentOf(first)
      const extent = { start: Math.min(start, span[0]!), end: Math.max(end, span[1]!) }
      const lineStarts = first.lineStarts && {
        ...first.lineStarts,
        indexes: first.lineStarts.indexes.map((at) => at + 4),
      }
      return {
        ...read,
        chunks: [
          {
            ...first,
            bytes,
            holes,
            extent,
            hasSizeFromText: true,
            ...(spans && { spans }),
            ...(lineStarts && { lineStarts }),
          },
          ...others,
        ],
        skipped: skips.list(),
      }
    }
  }
  return read
}
