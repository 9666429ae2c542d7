/**
 * Finds the frames of which a JSON text has only a part. What is written of one would pass for whole: its fields with
 * defaults and a new size, the two sides of a gap as neighbours, or its start with the bytes of the next frame.
 */
import { formatQuantity, hexDigits, InputError, int32At, type Layout } from '../../codec/index.ts'
import type { BodyDocument, LoggedDocument } from './documents.ts'
import { isObject, type JsonObject } from './json-object.ts'
import { decodeHex, isHexEdited } from './recorded-hex.ts'
import { decodeLogged } from './rewrite-frame.ts'

const SIZE_BYTES = 4

/** One of a layout, or of the JSON. */
interface AnyProblem {
  readonly code?: unknown
  readonly severity?: unknown
}

export const ENDS_EARLY = 'it ends before its last field'

/** `cause` is a clause. */
export const refuseTruncated = (label: string, cause: string): InputError =>
  new InputError(
    `${label} is truncated: ${cause}. Get all its bytes, or leave it out: for a capture, with "wirescope frames --filter=-incomplete".`,
  )

function describeGap(at: unknown, length: unknown): string {
  const count = typeof length === 'number' && length > 0 ? formatQuantity(length, 'byte') : 'bytes'
  return `the input lacks ${count}${typeof at === 'number' ? ` at 0x${hexDigits(at)}` : ''}`
}

/** No proper prefix of a message is a message. So a whole one only has a wrong size, and is the user's own test. */
function endsEarly(problems: readonly AnyProblem[], hasBody: boolean): boolean {
  const open = problems.filter(({ severity }) => severity === 'incomplete')
  return open.some(({ code }) => code !== 'size-mismatch' || !hasBody)
}

export const isCut = (layout: Layout): boolean => endsEarly(layout.problems, layout.row('body') >= 0)

const hasAllOfSize = (bytes: Uint8Array): boolean => int32At(bytes, 0) <= bytes.length - SIZE_BYTES

/** The first gap that the `problems` of a frame name, as a clause. */
export function findGap({ problems = [] }: BodyDocument): string | undefined {
  const gap = problems.find(({ code }) => code === 'gap' || code === 'left-out')
  return gap && describeGap(gap.start, gap.expected)
}

/** Why the `body` of a frame cannot be all of it, as a clause. It can be there although the frame is truncated. */
export function findMissingInDecoded(document: BodyDocument): string | undefined {
  const { problems = [], body, hex } = document
  const gap = findGap(document)
  if (gap !== undefined) return gap
  if (problems.some(({ expected }) => expected === 'its start')) return 'the input lacks its start'
  // In a whole frame, only a batch can end early.
  const mayBeCut = body === null || problems.some(({ path }) => path === 'size')
  if (mayBeCut && endsEarly(problems, true)) return ENDS_EARLY
  // The problems can be deleted. Whoever has shortened `hex` still has the whole frame in `body`.
  const hasRightHex = hex !== undefined && Number.parseInt(hex.slice(0, 8), 16) === hex.length / 2 - SIZE_BYTES
  const layout = hasRightHex || isHexEdited(document) ? undefined : decodeHex(document)
  return layout && isCut(layout) ? ENDS_EARLY : undefined
}

/** The same for a line of `frames`, which has the bytes on both sides of its gaps. */
export function findMissingInListed(
  frame: LoggedDocument,
  { complete, gaps, confidence }: JsonObject,
): string | undefined {
  const [gap] = Array.isArray(gaps) ? (gaps as unknown[]).filter(isObject) : []
  if (gap) return describeGap(gap.at, gap.length)
  const isMarked = complete === false
  if (frame.isMessage === false) return isMarked ? 'the input lacks its end' : undefined
  if (!isMarked && frame.lacksSize !== true && hasAllOfSize(frame.bytes)) return undefined
  if (frame.lacksSchema === true)
    return isMarked || frame.lacksSize !== true ? 'it is shorter than its size' : undefined
  const layout = decodeLogged(frame)
  // A list calls a pasted frame complete, whatever its size says. Read as another API, it need not lack its end.
  const hasDoubtfulEnd = isMarked || (confidence === 'could be' && frame.lacksSize !== true)
  if (!hasDoubtfulEnd) return isCut(layout) ? ENDS_EARLY : undefined
  const hasOnlyWrongSize = !isCut(layout) && layout.problems.every(({ path }) => path === 'size')
  return hasOnlyWrongSize ? undefined : ENDS_EARLY
}
