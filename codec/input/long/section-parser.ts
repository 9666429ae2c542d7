/** Parses consecutive sections of one long text. Frames, connections and times continue from section to section. */
import { concat } from '../../bytes/byte-arrays.ts'
import { int32At } from '../../bytes/numbers.ts'
import type { Range } from '../../bytes/range.ts'
import { findEndOfMessages, isOfKafkaPython, QuotedResponses } from '../logs/repeated-messages.ts'
import { extentOf, sumLengths } from '../model/claims.ts'
import { readBlocks } from '../dumps/read-blocks.ts'
import { hasNoBytes, isLog, isLongLog, readLongLog } from './long-log.ts'
import { Clock } from '../packets/packet-times.ts'
import { headsView, PacketJoiner } from '../packets/strip.ts'
import { parseLaterSection, parseSource } from '../parse-input.ts'
import {
  type InputChunk,
  type InputForm,
  type InputProblem,
  isInputProblem,
  type ParsedInput,
} from '../model/parsed-input.ts'
import { Skips } from '../model/form-reader.ts'
import { mayLackItsEnd } from '../proof/proof.ts'
import { SourceText } from '../model/source-text.ts'
import { maskStrays, Strays } from './strays.ts'
import { StraceReader } from '../streams/strace.ts'
import { RecordContext } from '../tools/record-context.ts'
import { findOpenRecord } from '../tools/tool-output.ts'
import { readUnwrapped } from '../unwrap/unwrap.ts'
import { endOfFrames, hasRequestHeader } from '../proof/whole-frames.ts'
import { hasTrait, isReadBy } from '../model/input-forms.ts'

type Parsed = ParsedInput | InputProblem

/** How many characters at the end of a section are searched first for a dump. */
const TAIL_LENGTH = 1 << 14
/** The rows of a long dump that are left to the next section, which infers the style from them. */
const MIN_ROWS = 8

interface SectionOptions {
  /** The form that the user chose. */
  readonly chosen: InputForm | undefined
  /** Whether the user said what the bytes are. They need not look like frames then. */
  readonly hasSpec: boolean
  /** The usual length of a section. */
  readonly length: number
}

export class SectionParser {
  /** Set once a section has shown that the text is a long log. */
  #strays: Strays | undefined
  #form: InputForm | undefined
  #isToolOutput = false
  #strace: StraceReader | undefined
  #packets: PacketJoiner | undefined
  readonly #clock = new Clock()
  readonly #records = new RecordContext()
  readonly #quotations = new QuotedResponses()
  /** Whether the section ends inside a dump. `#carried` is the incomplete frame from the previous section. */
  #endsInDump = false
  #carried: Uint8Array | undefined

  constructor(
    readonly recognise: (source: SourceText, form: InputForm | undefined) => Parsed,
    readonly options: SectionOptions,
  ) {}

  /** Whether any section so far had something to read. */
  get hasForm(): boolean {
    return this.#form !== undefined
  }

  /**
   * How many characters of these whole lines can form a section. It must end between two dumps, or well inside a long
   * one. `sectionLength` is given if the lines are only a sample.
   */
  trim(text: string, sectionLength?: number): number {
    this.#endsInDump = false
    const openRecord = findOpenRecord(text, sectionLength)
    if (openRecord !== undefined) return openRecord
    // A sample does not show which messages are open.
    if (isOfKafkaPython(text)) return sectionLength === undefined ? findEndOfMessages(text) : 0
    if (this.#form && !isReadBy(this.#form, 'dump')) return text.length
    for (let length = TAIL_LENGTH; ; length *= 8) {
      const from = length < text.length ? text.lastIndexOf('\n', text.length - length) + 1 : 0
      const tail = new SourceText(text.slice(from))
      const blocks = readBlocks(tail, new Skips(tail))
      // A view stays with its packet. Where every dump has such a heading, none is a view.
      const packet = blocks.findLastIndex(({ heading }) => !headsView(heading))
      const [last, before] = [blocks.at(-1), packet < 0 ? blocks.at(-2) : blocks[packet - 1]]
      if (!last) return text.length
      if (before) return from + tail.lineStart(tail.lineAt(before.end) + 1)
      if (from > 0) continue
      // A gap between two sections would be lost.
      if (last.sink.holes.length > 0 && tail.lineAt(last.end) + MIN_ROWS >= tail.lineCount) return 0
      let line = tail.lineAt(last.end) - MIN_ROWS
      if (line + 2 * MIN_ROWS < tail.lineCount) return text.length
      // A star stands for rows like the one before it.
      while (line > 0 && [-1, 0, 1].some((step) => tail.line(line + step).trim() === '*')) line--
      this.#endsInDump = true
      return line > last.first.line + MIN_ROWS ? tail.lineStart(line) : 0
    }
  }

  /** Undefined if a section other than the last cannot be read without what follows. */
  parse(source: SourceText, isLast: boolean): Parsed | undefined {
    const strace = this.#strace
    if (strace) return { ...readUnwrapped(source, (lines) => strace.read(lines, isLast)), alternatives: [] }
    const form = this.#form
    const isLogSection = !isLast && !this.#isShort(source) && isLog(source.text)
    if (isLogSection || isLongLog(source.text)) this.#strays ??= new Strays()
    const input = this.#read(source)
    if (form === undefined && isLast) return input
    if (form === undefined && (hasNoBytes(input) || isInputProblem(input)) && isLogSection) return input
    if (isInputProblem(input)) {
      if (form === undefined) return undefined
      return hasNoBytes(input) ? this.#join(asProse(source, form, input.strays), source, isLast) : input
    }
    if (input.form === 'strace') this.#strace = new StraceReader()
    const joined = this.#strace ? this.parse(source, isLast) : this.#join(input, source, isLast)
    if (joined && !form) {
      this.#form = input.form
      const records = input.chunks.filter(({ printed }) => printed?.part === 'value')
      this.#isToolOutput = 2 * sumLengths(records.map(extentOf)) > source.text.length - sumLengths(prefixesOf(input))
    }
    return joined && !isInputProblem(joined) ? this.#quotations.dropFrom(source, joined) : joined
  }

  /** As the last section can be, or one from an idle pipe. */
  #isShort({ text }: SourceText): boolean {
    return 2 * text.length < this.options.length
  }

  #read(section: SourceText): Parsed {
    const { chosen, hasSpec } = this.options
    const form = this.#form
    const forced = chosen ?? (this.#carried && form)
    const parse = (source: SourceText): Parsed =>
      form && hasTrait(form, 'entries') && !chosen
        ? parseLaterSection(source, { form, isToolOutput: this.#isToolOutput })
        : this.recognise(source, forced)
    if (!this.#strays || forced || hasSpec) return parse(section)
    return readLongLog(section, this.#strays, (source) => {
      const input = parse(source)
      // A line of JSON is a value where it is all that was pasted. Here it is one more entry of the log.
      return input.form === 'binary' && this.#isShort(source) ? parseSource(source) : input
    })
  }

  #join(input: ParsedInput, source: SourceText, isLast: boolean): ParsedInput | undefined {
    const { form, chunks, capture } = input
    if (isReadBy(form, 'tool')) return this.#records.apply(input, source.text)
    if (capture ?? this.#packets) return this.#endsInDump && !isLast ? undefined : this.#joinPackets(input, isLast)
    // Connections and unnamed sides are numbered within a section.
    const isNumbered = chunks.some(({ connection, direction }) => connection ?? typeof direction === 'number')
    if (isReadBy(form, 'dump') && !isNumbered) return this.#joinDump(input, isLast)
    if (isLast || hasTrait(form, 'entries') || (this.#form && chunks.length === 0)) return input
    const { bytes, printed, frame } = chunks.at(-1) ?? {}
    if (printed ?? frame) return input
    if (!bytes || !hasTrait(form, 'line') || isNumbered) return undefined
    let at = 0
    while (at + 4 <= bytes.length && int32At(bytes, at) >= 0) at += 4 + int32At(bytes, at)
    return at === bytes.length || (this.#strays && hasEndedInLog(source, chunks.at(-1)!)) ? input : undefined
  }

  #joinPackets(input: ParsedInput, isLast: boolean): ParsedInput {
    const packets = input.capture ?? []
    const times = this.#clock.elapsed(packets.map(({ printedTime }) => printedTime))
    const capture = packets.map((packet, i) => ({ ...packet, time: times[i] }))
    const { chunks } = (this.#packets ??= new PacketJoiner()).join(capture, isLast)
    return input.capture || input.chunks.length === 0
      ? { ...input, capture, chunks }
      : { ...input, chunks: [...chunks, ...input.chunks] }
  }

  #joinDump(input: ParsedInput, isLast: boolean): ParsedInput | undefined {
    const chunks = [...input.chunks]
    const carried = this.#carried
    if (carried) {
      const {
        bytes,
        holes,
        firstOffset: _,
        ...context
      }: InputChunk = chunks[0] ?? { bytes: new Uint8Array(0), holes: [] }
      chunks[0] = {
        ...context,
        bytes: concat([carried, bytes]),
        holes: holes.map((hole) => ({ ...hole, at: hole.at + carried.length })),
      }
    }
    const last = this.#endsInDump && !isLast ? chunks.pop() : undefined
    const end = last ? endOfFrames(last.bytes) : 0
    // Without its first rows, a dump can begin with any number, and that can fit as a size.
    const mayLackStart =
      last?.firstOffset !== undefined && !hasRequestHeader(last.bytes, 4) && !startsWithFrames(last.bytes)
    if (last && (end === 0 || last.holes.length > 0 || mayLackStart)) return undefined
    this.#carried = last?.bytes.slice(end)
    return { ...input, chunks: last ? [...chunks, { ...last, bytes: last.bytes.subarray(0, end) }] : chunks }
  }
}

/** So many sizes do not lead to each other by chance. */
const MIN_CHAINED_FRAMES = 16

function startsWithFrames(bytes: Uint8Array): boolean {
  let [at, count] = [0, 0]
  for (; count < MIN_CHAINED_FRAMES && int32At(bytes, at) >= 4; count++) at += 4 + int32At(bytes, at)
  return count === MIN_CHAINED_FRAMES
}

/** Whether the next section cannot continue these bytes: half a section of a log follows them, or they are a value in one line. */
function hasEndedInLog(source: SourceText, chunk: InputChunk): boolean {
  const { start, end } = extentOf(chunk)
  const isLoneValue = source.lineAt(start) === source.lineAt(end) && !mayLackItsEnd(chunk.bytes)
  return 2 * end < source.text.length || isLoneValue
}

const prefixesOf = ({ skipped }: ParsedInput): Range[] => skipped.filter(({ why }) => why === 'line-prefix')

export function asProse(source: SourceText, form: InputForm, strays: readonly Range[] = []): ParsedInput {
  const { text } = source
  const all = { start: 0, end: text.length, line: 1, column: 1, text: text.slice(0, 400), why: 'prose' } as const
  return { form, chunks: [], skipped: maskStrays(source, [all], strays), strays, alternatives: [] }
}
