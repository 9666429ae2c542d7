/** The lines of a text that gave no bytes, and those among them that are what is left of an entry. */
import type { StrayLines } from '../../conversation/stray-lines.ts'
import {
  type InputForm,
  type InputProblem,
  isInputProblem,
  listFormsIn,
  type ParsedInput,
  type SkipReason,
} from '../../input/model/parsed-input.ts'
import { matchAt } from '../../input/strings/literal.ts'
import type { SourceText } from '../../input/model/source-text.ts'
import { listLines } from '../../input/long/strays.ts'
import { skipMarks } from '../../input/unwrap/unwrap.ts'
import { hasTrait, isReadBy } from '../../input/model/input-forms.ts'

/** A row of a dump, or what tcpdump and tshark print above one. */
const PACKET_LINE =
  /^\s*(?:0x)?[\da-f]{4,8}:?\s+[\da-f]{2}|\S [>→] \S.*\d|\b(?:IP6?|ARP|STP|LLDP|MPLS)\b.*\blength|\(\d+ bytes\):?$/

const PACKET_PARTS: readonly SkipReason[] = ['packet-headers', 'no-payload', 'sent-again']
/** `tcpdump -v` prints two. */
const MAX_SUMMARY_LINES = 2

/** The lines of the packets that were read, with their summary lines. They count from 0. */
function findPacketLines(source: SourceText, { skipped }: ParsedInput): Set<number> {
  const lines = new Set<number>()
  for (const { start, end } of skipped.filter(({ why }) => PACKET_PARTS.includes(why))) {
    const first = source.lineAt(start)
    for (let line = first; line <= source.lineAt(end - 1); line++) lines.add(line)
    const top = Math.max(0, first - MAX_SUMMARY_LINES)
    for (let line = first - 1; line >= top && PACKET_LINE.test(source.line(line)); line--) lines.add(line)
  }
  return lines
}

export const countSkippedLines = (source: SourceText, input: ParsedInput | InputProblem): number =>
  listSkippedLines(source, input).length

const COMMENT_MARK = /(?:#|\/\/)[ \t]*(?=\S)/y
/** The end of an Erlang or Elixir binary, such as `>>.`, looks like a quoted line. */
const BINARY_END = /^\s*>>[.,;)\]}]+\s*$/

/** The lines, from 0, that are not blank and consist of skipped parts only. Repeats and dumped packets do not count. */
export function listSkippedLines(source: SourceText, input: ParsedInput | InputProblem): number[] {
  const { text } = source
  const skipped =
    isInputProblem(input) || input.understood
      ? [{ start: 0, end: text.length }]
      : input.skipped.filter(({ why }) => why !== 'repeat')
  const isCapture = !isInputProblem(input) && input.capture !== undefined
  const packetLines = isInputProblem(input) ? undefined : findPacketLines(source, input)
  const isOfPacket = (line: number): boolean =>
    packetLines?.has(line) === true || (isCapture && PACKET_LINE.test(source.line(line)))
  const lines: number[] = []
  for (let line = 0, next = 0; next < skipped.length && line < source.lineCount; line++) {
    const end = source.lineEnd(line)
    let at = skipMarks(text, source.lineStart(line), end)
    if (at === end) continue
    // In a text of nothing but comments, their marks are removed as a wrapping, and are in no skipped part.
    at += matchAt(COMMENT_MARK, text, at)?.[0].length ?? 0
    for (; next < skipped.length && skipped[next]!.start <= at; next++) {
      at = skipMarks(text, Math.max(at, skipped[next]!.end), end)
      if (at >= end) break
    }
    if (at >= end && !isOfPacket(line) && !BINARY_END.test(source.line(line))) lines.push(line)
  }
  return lines
}

/** Undefined if it has none. `skippedLines` are those of `listSkippedLines`. */
export function countStrays(
  source: SourceText,
  { strays = [] }: ParsedInput | InputProblem,
  skippedLines: readonly number[],
  linesBefore = 0,
): StrayLines | undefined {
  const lines = listLines(source, strays)
  if (lines.length === 0) return undefined
  const skipped = new Set(skippedLines)
  const withoutFrame = lines.filter((line) => skipped.has(line)).length
  return { lines: lines.length, withoutFrame, firstLine: linesBefore + lines[0]! + 1 }
}

/** Property names from the start, middle and end of an entry. */
const ENTRY_PART =
  /"(?:dir":\s*"re|(?:hex|problems|requestHeader|totalTimeMs)"\s*:|type"\s*:\s*"RE(?:QUEST|SPONSE))|Completed request:\s*\{/

/** The skipped lines of JSON Lines or of a request log that are not noise but what is left of an entry. They count from 1. */
export function findDamagedLines(text: string, input: ParsedInput | InputProblem): number[] {
  if (isInputProblem(input)) return []
  const forms = listFormsIn(input)
  const hasJson = forms.some((form) => hasTrait(form, 'json') && hasTrait(form, 'entries'))
  const isUnclosed = (part: string): boolean =>
    input.form === 'frame-lines' && part.startsWith('{') && !/\},?$/.test(part)
  return input.skipped.flatMap(({ start, end, line, why }) => {
    if (why === 'damaged-record') return line
    const parts = hasJson && why === 'prose' ? text.slice(start, end).split('\n') : []
    return parts.flatMap((part, i) => (ENTRY_PART.test(part) || isUnclosed(part.trim()) ? [line + i] : []))
  })
}

export const formatDamagedLine = (line: number, form?: InputForm): string =>
  isReadBy(form, 'tool')
    ? `The record at line ${String(line)} is truncated or malformed, and is left out.`
    : `Line ${String(line)} is truncated or malformed JSON, so its frames are missing.`
