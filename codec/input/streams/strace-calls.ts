/** Parses the lines of strace into system calls with the bytes that they read or wrote. */
import type { Range } from '../../bytes/range.ts'
import { parseTime } from '../packets/packet-times.ts'
import { ByteSink } from '../model/form-reader.ts'
import type { SourceText } from '../model/source-text.ts'
import { quotedExtent, readInner } from '../strings/read-quoted.ts'

const NAMES = '(?:read|write)v?|recv(?:from|msg)?|send(?:to|msg)?|close|connect'
/** With `-f`, a line begins with the thread's id; with `-t`, `-tt`, `-ttt` or `-r`, a time follows. `-y` describes the descriptor. */
const CALL = new RegExp(
  `^[ \\t]{0,20}(?:\\[pid +(?<pid>\\d+)(?:<[^>\\n]*>)?\\] |(?<bare>\\d+)(?:<[^>\\n]*>)? )? {0,20}(?<time>[\\d:.]{8,30} )?(?:\\[[ \\da-f]+\\] )*` +
    `(?:(?<name>${NAMES})\\((?<fd>\\d+)(?<about><.{1,200}?>)?(?=[,) ])|<\\.\\.\\. (?:${NAMES}) resumed>)`,
  'm',
)
/** `-r` prints the seconds since the previous line, whatever call that was. */
const DELTA = /^(?:\[pid +\d+\]|\d+ )? {0,20}(\d{1,6}\.\d+) /
const RESULT = /\) += (-?\d+|\?)[^"]*$/
/** A row that `-e read=FD` and `-e write=FD` print after a call. */
const DUMP_ROW = /^ ?\| [\da-f]{5,} {2}/
const DUMP_CELLS = 49

export const hasCalls = (text: string): boolean => /(?:\(\d+[<,]|resumed>)/.test(text) && CALL.test(text)

/** A buffer as strace shows it: by default only its first 32 bytes. */
export interface ShownBuffer {
  readonly sink: ByteSink
  /** Its real length; Infinity if it is truncated and only the call's result says by how much. */
  readonly length: number
}

export interface Call {
  readonly pid: string
  readonly fd: string
  readonly about: string
  readonly name: string
  /** In microseconds. */
  readonly time: number | undefined
  readonly buffers: ShownBuffer[]
  /** Where its bytes are in the text. */
  readonly ranges: Range[]
  /** The bytes that were transferred; undefined if the line is truncated. */
  readonly result: number | undefined
}

export class CallParser {
  #elapsed = 0
  /** By thread: a call that another thread's line has interrupted. */
  readonly #unfinished = new Map<string, Call>();

  /** The calls in the order in which their data is shown. */
  *parse(source: SourceText, isLast: boolean): Generator<Call> {
    for (const { ranges } of this.#unfinished.values()) ranges.length = 0
    for (let line = 0; line < source.lineCount; line++) {
      const text = source.line(line)
      const delta = DELTA.exec(text)?.[1]
      this.#elapsed += Math.round(Number(delta ?? 0) * 1e6)
      const groups = CALL.exec(text)?.groups
      if (!groups) continue
      const { bare = '', pid = bare, fd = '', about = '', name, time: printed = '' } = groups
      const time = delta === undefined ? parseTime(printed.replace(/(:\d\d) $/, '$1.000 ')) : this.#elapsed
      const call =
        name === undefined
          ? this.#unfinished.get(pid)
          : { pid, fd, about, name, time, buffers: [], ranges: [], result: undefined }
      this.#unfinished.delete(pid)
      if (!call || /MSG_PEEK[^"]*$/.test(text) || !readBuffers(source, line, call)) continue
      if (/<unfinished \.\.\.>\s*$/.test(text)) this.#unfinished.set(pid, call)
      else {
        line = readDump(source, line, call)
        const result = RESULT.exec(text)?.[1]
        yield { ...call, time, result: result === undefined ? undefined : Number(result) || 0 }
      }
    }
    if (isLast) yield* this.#unfinished.values()
  }
}

/** Adds the strings of a line that are data, and not addresses. False if one of them has an invalid escape. */
function readBuffers(source: SourceText, line: number, { buffers, ranges }: Call): boolean {
  const text = source.line(line)
  const offset = source.lineStart(line)
  for (let at = text.indexOf('"'); at >= 0;) {
    const { innerStart, innerEnd, end, closed } = quotedExtent(text, at)
    if (/(?:iov_base=|\{|(?:\(\d+|>), |resumed> ?)$/.test(text.slice(Math.max(0, at - 16), at))) {
      const sink = new ByteSink(source)
      if (readInner(source, offset + innerStart, offset + innerEnd, sink, 'utf8', 'strace') && closed) return false
      const truncated = /^\.{3}(?:, (?:iov_len=)?(\d+)\})?/.exec(text.slice(end, end + 30))
      buffers.push({ sink, length: truncated ? Number(truncated[1] ?? Infinity) : sink.length })
      ranges.push({ start: offset + innerStart, end: offset + innerEnd })
    }
    at = text.indexOf('"', end)
  }
  return true
}

/** Replaces the buffers of a call by the complete dump below it, if there is one. Returns the call's last line. */
function readDump(source: SourceText, line: number, { buffers, ranges }: Call): number {
  const sink = new ByteSink(source)
  for (; line + 1 < source.lineCount; line++) {
    const text = source.line(line + 1)
    if (/^ ?\* \d+ bytes in buffer/.test(text)) continue
    const from = DUMP_ROW.exec(text)?.[0].length
    if (from === undefined) break
    const start = source.lineStart(line + 1) + from
    for (const { 0: digits, index } of text.slice(from, from + DUMP_CELLS).matchAll(/[\da-f]{2}/g))
      sink.pushAt(parseInt(digits, 16), start + index, start + index + 2)
    ranges.push({ start, end: Math.min(start + DUMP_CELLS, source.lineEnd(line + 1)) })
  }
  if (sink.length > 0) buffers.splice(0, buffers.length, { sink, length: sink.length })
  return line
}
