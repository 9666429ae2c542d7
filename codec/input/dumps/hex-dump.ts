/** Reads dumps with addresses as xxd, hexdump, od, tcpdump, Wireshark and hex editors print them, and names the form. */
import { sumOf } from '../../bytes/lists.ts'
import { int32At } from '../../bytes/numbers.ts'
import type { Range } from '../../bytes/range.ts'
import type { InputForm, InputProblem } from '../model/parsed-input.ts'
import { guessLink } from '../proof/dumped-packet.ts'
import { decodesAsRequest, MIN_FRAME_BYTES } from '../proof/proof.ts'
import { directionOf } from '../proof/sides.ts'
import { type FormReader, problemAt, Skips } from '../model/form-reader.ts'
import type { SourceText } from '../model/source-text.ts'
import { areFrames, beginWithFrame, beginWithRequest, hasRequestHeader } from '../proof/whole-frames.ts'
import { addressOf, type StyleHint } from './infer-style.ts'
import { type Block, readBlocks } from './read-blocks.ts'
import { INPUT_FORMS } from '../model/input-forms.ts'

export const readHexDump: FormReader = (source, forced) => {
  const { blocks, skips } = read(source, forced && INPUT_FORMS[forced].cells)
  const [first] = blocks
  if (!first || blocks.every(({ sink }) => sink.length === 0)) {
    if (forced === undefined) return undefined
    const start = source.text.length - source.text.trimStart().length
    const end = start + /^\S*/.exec(source.text.slice(start, start + 60))![0].length
    return problemAt(source, 'not-this-form', { start, end }, { expected: 'address', actual: '', form: forced })
  }
  const broken = blocks.find(({ bad }) => bad !== undefined)
  if (broken?.bad) return badCellIn(source, broken, broken.bad)
  /** A dump at one of these offsets lacks nothing: it begins a stream, or continues an earlier dump. */
  const known = new Set([0])
  const chunks = blocks.map(({ sink, style, heading, first: row, end, trailingTextStart }) => {
    const firstOffset = addressOf(row, style.radix)
    const chunk = {
      ...sink.chunk(directionOf(sink.view(), heading)),
      extent: { start: row.start, end: Math.min(end, trailingTextStart) },
      ...(!known.has(firstOffset) && { firstOffset }),
    }
    known.add(firstOffset + sink.length + sumOf(sink.holes, ({ length = 0 }) => length))
    return chunk
  })
  return { form: forced ?? formOf(first, source.text), chunks, skipped: skips.list() }
}

interface Read {
  readonly blocks: readonly Block[]
  readonly skips: Skips
}

function readAs(source: SourceText, hint: StyleHint | undefined): Read {
  const skips = new Skips(source)
  return { blocks: readBlocks(source, skips, hint), skips }
}

/** What a dump may leave ambiguous: the kind of its cells, their byte order, and the base of the addresses. */
const BYTE_ORDERS: readonly StyleHint[] = [{ little: false }, { little: true }]
const CELLS: readonly StyleHint[] = [{}, ...BYTE_ORDERS, { kind: 'decimal' }, { kind: 'octal' }]
const ALTERNATIVE_STYLES = CELLS.flatMap((cells): StyleHint[] => [
  cells,
  { ...cells, radix: 10 },
  { ...cells, radix: 8 },
]).slice(1)
/** Longer texts are re-read only with the other byte order. */
const MAX_REREAD_LENGTH = 1 << 14

/**
 * Reads the dumps. If another base or byte order gives whole frames and this one does not, the other is used; also if only
 * the other begins with a frame.
 */
function read(source: SourceText, hint: StyleHint | undefined): Read {
  const first = readAs(source, hint)
  const [block] = first.blocks
  if (!block || block.style.unit === 1 || isWhole(first)) return first
  // A dump can begin in the middle of a frame, where a size fits by chance in any order.
  const isMidway = addressOf(block.first, block.style.radix) !== 0
  if (isMidway && hasRequest(first)) return first
  let best = beginsWell(first) || (isMidway && hasResponses(first)) ? first : undefined
  for (const other of source.text.length > MAX_REREAD_LENGTH ? BYTE_ORDERS : ALTERNATIVE_STYLES) {
    const again = readAs(source, { ...other, ...hint })
    if (startOf(again) > startOf(first) || endOf(again) < endOf(first)) continue
    // Another base can close a gap by dropping half of each row.
    if (block.sink.holes.length > 0 && countBytes(again) < countBytes(first) - block.style.unit) continue
    if (isWhole(again) || (isMidway && hasRequest(again))) return again
    if (!best && beginsWell(again)) best = again
  }
  return best ?? first
}

/** With a wrong base, a dump begins after or ends before an address that has other digits. */
const startOf = ({ blocks }: Read): number => blocks[0]?.first.start ?? Infinity
const endOf = ({ blocks }: Read): number => blocks.at(-1)?.end ?? 0

const countBytes = ({ blocks }: Read): number => blocks.reduce((sum, { sink }) => sum + sink.length, 0)

/** A size can fit by chance where a gap is closed up, so only a request's header before it counts. */
function beginsWell({ blocks: [first] }: Read): boolean {
  if (!first || first.bad) return false
  const bytes = first.sink.view()
  const gap = first.sink.holes.find(({ at }) => at < bytes.length)
  return gap ? beginWithRequest(bytes.subarray(0, gap.at)) : beginWithFrame(bytes)
}

/** Whether the first dump has a whole frame anywhere that passes a test. `next` is where that frame ends. */
function hasFrame({ blocks: [first] }: Read, test: (bytes: Uint8Array, at: number, next: number) => boolean): boolean {
  const bytes = first && !first.bad ? first.sink.view() : new Uint8Array(0)
  for (let at = 0; at + MIN_FRAME_BYTES <= bytes.length; at++) {
    const next = at + 4 + int32At(bytes, at)
    if (next >= at + MIN_FRAME_BYTES && next <= bytes.length && test(bytes, at, next)) return true
  }
  return false
}

/** Bounds the decodes of one search. */
const MAX_ATTEMPTS = 16

function hasRequest(dumps: Read): boolean {
  let attempts = 0
  const isRequest = (bytes: Uint8Array, at: number, next: number): boolean =>
    hasRequestHeader(bytes, at + 4) &&
    attempts++ < MAX_ATTEMPTS &&
    decodesAsRequest(bytes.subarray(at, next), 'size+header+body')
  return hasFrame(dumps, isRequest)
}

/** By a size that leads to the end, or to the next correlation id. */
const hasResponses = (dumps: Read): boolean =>
  hasFrame(dumps, (bytes, at, next) => next === bytes.length || int32At(bytes, next + 4) === int32At(bytes, at + 4) + 1)

const isWhole = ({ blocks }: Read): boolean =>
  blocks.length > 0 && blocks.every(({ sink, bad }) => bad === undefined && areFrames(sink.view()))

const DIGITS = { hex: 'hex digit', octal: 'base 8', decimal: 'base 10', binary: 'base 2', characters: '' }

function badCellIn(source: SourceText, block: Block, { start, end }: Range): InputProblem {
  const { style } = block
  const details = {
    expected: DIGITS[style.kind],
    actual: source.text.slice(start, end),
    form: formOf(block, source.text),
  }
  return problemAt(source, 'bad-character', { start, end }, details)
}

function formOf({ style, first, heading, sink }: Block, text: string): InputForm {
  const { kind, unit, little, radix } = style
  if (kind === 'binary') return 'xxd-binary'
  if (kind === 'characters') return 'od-characters'
  if (kind === 'decimal') return 'od-decimal'
  if (kind === 'octal') return unit === 1 ? 'od-octal' : 'od-octal-words'
  const isPacket = guessLink(sink.view()) !== undefined || /\bIP6? /.test(heading)
  if (first.prefixed && first.colon && isPacket) return 'tcpdump'
  if (little) return first.colon ? 'xxd-little-endian' : radix === 8 ? 'od-hex-words' : 'hexdump'
  if (first.colon) return first.prefixed ? 'hex-dump' : 'xxd'
  if (first.digits.length === 4 && unit === 1) return 'wireshark'
  if (first.digits.length === 8 && text.startsWith('|', firstBar(text, first.end))) return 'hexdump-C'
  if (first.digits.length < 6 || first.digits.length > 7) return 'hex-dump'
  return unit === 1 ? 'od-hex' : 'od-big-endian'
}

/** Where the line's last word begins, if it is the column that hexdump puts between bars. */
function firstBar(text: string, end: number): number {
  return text[end - 1] === '|' ? text.lastIndexOf('|', end - 2) : end
}
