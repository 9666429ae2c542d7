/** Reads what Wireshark's "Follow TCP Stream" prints as hex dump or raw: the second direction is indented. */
import type { InputChunk, InputDirection, InputForm } from '../model/parsed-input.ts'
import { clientByPorts } from '../../net/segment.ts'
import { ByteSink, type FormReader, problemAt, Skips } from '../model/form-reader.ts'
import { endOfHex, skipSpace, type SourceText } from '../model/source-text.ts'
import { cellsShown } from '../dumps/infer-style.ts'
import { type DumpRow, rowAfter } from '../dumps/row.ts'
import { bytesIn, readRow, type DumpStyle } from '../dumps/style.ts'

const ROW: DumpStyle = { kind: 'hex', width: 2, unit: 1, little: false, radix: 16 }
const HEADER = /^Follow: (?:tcp|tls|ssl|sctp),(hex|raw)/m
const FLUSH_ROW = /^0{7,8}:? /m
const INDENTED_ROW = /^(?:\t| {4})0{7,8}:? /m
/** Any row as Wireshark writes it. The groups are its indentation and its offset. */
const STREAM_ROW = /^(\t| {4})?([\dA-F]{8}) {2}[\da-f]{2} /gm
const INDENTED_STREAM_ROW = /^(?:\t| {4})[\dA-F]{8} {2}[\da-f]{2} /m
const HEADER_LINE = /^(?:=+|Follow: .*|Filter: .*|Node [01]: .*)$/

/** Turns of a conversation: a new one begins when the other side sends something. */
export class ConversationTurns {
  readonly #turns: { readonly side: 0 | 1; readonly sink: ByteSink; readonly firstOffset: number }[] = []

  constructor(readonly source: SourceText) {}

  /** Where the bytes of a side are added now. `firstOffset` is for the first row of a side. */
  of(side: 0 | 1, firstOffset = 0): ByteSink {
    const last = this.#turns.at(-1)
    if (last?.side === side) return last.sink
    const sink = new ByteSink(this.source)
    this.#turns.push({ side, sink, firstOffset })
    return sink
  }

  chunks(ports: readonly (number | undefined)[]): InputChunk[] {
    const [first, second] = ports
    const client = first === undefined || second === undefined ? undefined : clientByPorts(first, second)
    const sides: InputDirection[] =
      client === undefined ? [0, 1] : client === 0 ? ['client', 'server'] : ['server', 'client']
    return this.#turns
      .filter(({ sink }) => sink.length > 0)
      .map(({ side, sink, firstOffset }) => ({ ...sink.chunk(sides[side]), ...(firstOffset > 0 && { firstOffset }) }))
  }
}

export const readFollowStream: FormReader = (source, forced) => {
  const form = forced ?? formOf(source.text)
  if (form === undefined) return undefined
  const skips = new Skips(source)
  const ports: (number | undefined)[] = []
  const turns = new ConversationTurns(source)
  const consume = form === 'follow-hex' ? dumpRows(source, turns) : rawLines(source, turns)
  for (let line = 0; line < source.lineCount; line++) {
    if (consume(line)) continue
    const words = source.line(line).trim()
    const node = /^Node ([01]): \S*:(\d{1,5})$/.exec(words)
    if (node) ports[Number(node[1])] = Number(node[2])
    skips.addLine(line, HEADER_LINE.test(words) ? 'stream-header' : 'prose')
  }
  consume(undefined)
  const chunks = turns.chunks(ports)
  if (chunks.length > 0) return { form, chunks, skipped: skips.list() }
  if (forced === undefined) return undefined
  return problemAt(source, 'not-this-form', { start: 0, end: 0 }, { expected: 'stream', actual: '', form })
}

function formOf(text: string): InputForm | undefined {
  const header = HEADER.exec(text)?.[1]
  if (header !== undefined) return header === 'hex' ? 'follow-hex' : 'follow-raw'
  const hasBothStarts = FLUSH_ROW.test(text) && INDENTED_ROW.test(text)
  return hasBothStarts || (INDENTED_STREAM_ROW.test(text) && countsSidesApart(text)) ? 'follow-hex' : undefined
}

/** Whether an offset falls back where the indentation changes. In one dump that is pasted unevenly, it rises. */
function countsSidesApart(text: string): boolean {
  let above: { readonly isIndented: boolean; readonly offset: number } | undefined
  for (const [, indentation, digits] of text.matchAll(STREAM_ROW)) {
    const row = { isIndented: indentation !== undefined, offset: parseInt(digits!, 16) }
    if (above && above.isIndented !== row.isIndented && row.offset <= above.offset) return true
    above = row
  }
  return false
}

/** Reads a line; called with undefined after the last one. Returns false where the line holds no bytes. */
type LineConsumer = (line: number | undefined) => boolean

function dumpRows(source: SourceText, turns: ConversationTurns): LineConsumer {
  const { text } = source
  const open: ({ readonly row: DumpRow; readonly sink: ByteSink } | undefined)[] = [undefined, undefined]
  const emitRow = (side: number, next?: DumpRow): void => {
    const last = open[side]
    if (!last) return
    const byteCount = bytesIn(text, last.row, ROW)
    const distance = next ? parseInt(next.digits, 16) - parseInt(last.row.digits, 16) : 0
    const count =
      distance > 0 && distance <= byteCount ? distance : cellsShown(text, last.row, ROW) || Math.min(byteCount, 16)
    readRow(text, last.row, ROW, count, (byte, _, start, end) => last.sink.pushAt(byte, start, end))
    if (distance > count) last.sink.hole(distance - count)
    open[side] = undefined
  }
  return (line) => {
    if (line === undefined) {
      emitRow(0)
      emitRow(1)
      return true
    }
    const row = rowAfter(source, line, 0)
    if (!row || bytesIn(text, row, ROW) === 0) return false
    const side = row.start > source.lineStart(line) ? 1 : 0
    const firstOffset = open[side] ? 0 : parseInt(row.digits, 16)
    emitRow(side, row)
    open[side] = { row, sink: turns.of(side, firstOffset) }
    return true
  }
}

function rawLines(source: SourceText, turns: ConversationTurns): LineConsumer {
  const { text } = source
  return (line) => {
    if (line === undefined) return true
    const start = source.lineStart(line)
    const end = source.lineEnd(line)
    const from = skipSpace(text, start, end)
    const to = endOfHex(text, from, end)
    if (to === from || (to - from) % 2 !== 0 || skipSpace(text, to, end) < end) return false
    turns.of(from > start ? 1 : 0).pushHex(text, from, to)
    return true
  }
}
