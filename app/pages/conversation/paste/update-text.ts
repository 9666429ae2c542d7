/** Update text: writes each frame with its edits as a line of hex. The words around its old bytes become comments. */
import { hexText, isInputProblem, overlaps, type Range, sameBytes, sumOf } from '../../../../codec/index.ts'
import { MAX_HEX_TEXT_BYTES } from '../../../features/paste/accept-input.ts'
import { startPaste } from '../../../features/paste/active-paste.ts'
import { Paste } from '../../../features/paste/paste.ts'
import type { ShownText } from '../../../features/paste/shown-text.ts'
import { navigate, PASTE_HREF } from '../../../routing/router.ts'
import { warn } from '../../../ui/messages.ts'
import { withAsterisks } from '../../../workers/masked-text.ts'
import type { InputResult, PasteItem } from '../../../workers/paste-types.ts'
import { readInWorker } from '../../../workers/run-job.ts'

/** Stands in a comment where bytes were. */
const ELLIPSIS = '…'
const REFUSAL = 'The text stays as it is, because as hex it would give other frames. Use Copy to get the edited bytes.'

/** The text is changed only if it is then read as exactly the edited frames. */
export async function updateText(paste: Paste): Promise<void> {
  const shown = paste.showText()
  const { found } = shown
  if (!found) return
  const frames = found.frames.map(paste.documents.bytesOf)
  if (sumOf(frames, ({ length }) => length) > MAX_HEX_TEXT_BYTES) {
    openAsFile(paste, frames)
    return
  }
  const input = writeFramesAsHex(shown, found)
  for (const form of [undefined, 'hex'] as const) {
    const read = await readInWorker(input, form, { signal: new AbortController().signal })
    // A later edit would be lost.
    if (paste.showText() !== shown) return
    const isExact =
      read.frames.length === frames.length && read.frames.every(({ bytes }, i) => sameBytes(bytes, frames[i]!))
    if (!isExact) continue
    paste.change({ input, inserted: { start: 0, end: input.length }, form: form ?? null, part: null })
    return
  }
  warn(REFUSAL)
}

/** A file has no words, so a text stays behind as a document of its own. */
function openAsFile(paste: Paste, frames: readonly Uint8Array[]): void {
  const input = new File(
    frames.map((bytes) => new Uint8Array(bytes)),
    'Edited bytes',
  )
  if (paste.state.text === '') paste.change({ input, pasted: 'all', isEdited: true })
  else navigate(PASTE_HREF, { paste: startPaste(input, new Paste(), true) })
}

const isError = ({ kind }: PasteItem): boolean => kind === 'error'

/** Nothing would recognise the part of a secret that a note beside its bytes has. */
function maskFrameLines({ text, masks, move }: ShownText, { items, frames }: InputResult): string {
  const hasSecrets = (item: PasteItem): boolean => item.kind === 'frame' && frames[item.index]!.hasSecrets
  const ranges = items.filter(hasSecrets).flatMap(({ ranges: own }) => own.map(move))
  const lines = ranges.map(({ start, end }) => ({ start, end: `${text}\n`.indexOf('\n', end) }))
  return withAsterisks(
    text,
    masks.filter(({ start, end }) => overlaps(lines, start, end)),
  )
}

function writeFramesAsHex(shown: ShownText, found: InputResult): string {
  const { documents, linesOf } = shown
  const text = maskFrameLines(shown, found)
  const errorLines = new Set<number>()
  for (const [first, last] of found.items.filter(isError).flatMap(({ ranges }) => ranges.map(linesOf)))
    for (let line = first; line <= last; line++) errorLines.add(line - 1)
  const isByte = new Uint8Array(text.length)
  const hexByLine = new Map<number, string[]>()
  for (const item of found.items.filter((one) => !isError(one))) {
    for (const { start, end } of locateBytes(shown, found, item)) isByte.fill(1, start, end)
    const line = item.ranges[0] ? linesOf(item.ranges[0])[0] - 1 : 0
    const hex = found.frames.slice(item.index, item.index + item.count).map((one) => hexText(documents.bytesOf(one)))
    hexByLine.set(line, [...(hexByLine.get(line) ?? []), ...hex])
  }
  let start = 0
  const lines = text.split('\n').flatMap((line, i) => {
    const words = withoutBytes(line, isByte.subarray(start, (start += line.length + 1)))
    // An error message is still explained, so it is no comment.
    const kept = words.trim() === '' ? [] : errorLines.has(i) ? words : words.replace(/^(?!\s*#)/, '# ')
    return [kept, hexByLine.get(i) ?? []].flat()
  })
  return lines.join('\n')
}

/** The characters that hex replaces. Without the place of each byte, several lines can hold notes, so they all stay. */
function locateBytes({ spansOf, move, linesOf }: ShownText, { frames, parsed }: InputResult, item: PasteItem): Range[] {
  const own = frames.slice(item.index, item.index + item.count)
  const spans = own.flatMap((frame) => spansOf(frame))
  if (spans.length > 0) return spans.flatMap((start, i) => (i % 2 === 0 ? { start, end: spans[i + 1]! } : []))
  const described = isInputProblem(parsed) ? undefined : parsed.chunks[own[0]!.chunk]?.range
  return (described ? [described] : item.ranges.filter((range) => new Set(linesOf(range)).size === 1)).map(move)
}

const hasWords = (text: string): boolean => /[\p{L}\p{N}]/u.test(text.replace(/\b0x|\\x|\bb(?=['"])|\(byte\)/g, ''))

const DUMP_ADDRESS = /^[\s|]*(?:0x)?\d[\da-f]{3,}[\s:|]*$/i

/** A line with an ellipsis for each run of bytes. Empty if the rest is only syntax, or a dump's address and characters. */
function withoutBytes(line: string, isByte: Uint8Array): string {
  const [first, last] = [isByte.indexOf(1), isByte.lastIndexOf(1)]
  if (first < 0) return line
  // Without the padding of base64.
  const [before, after] = [line.slice(0, first), line.slice(last + 1).replace(/^=+/, '')]
  const notes: string[] = []
  for (let from = isByte.indexOf(0, first); from >= 0 && from < last;) {
    const to = isByte.indexOf(1, from)
    if (hasWords(line.slice(from, to))) notes.push(line.slice(from, to))
    from = isByte.indexOf(0, to)
  }
  const digitCount = isByte.reduce((sum, one) => sum + one, 0)
  const isDumpRow = DUMP_ADDRESS.test(before) && after.replace(/[\s|]/g, '').length <= digitCount / 2
  const isBare =
    notes.length === 0 && (isDumpRow ? showsOnly(after, line.slice(first, last + 1)) : !hasWords(before + after))
  return isBare ? '' : [before, ...notes, after].join(ELLIPSIS)
}

/** Whether a column of characters has no letter or digit but those of the bytes in `hex`. */
function showsOnly(column: string, hex: string): boolean {
  const characters = new Set(hex.match(/[\da-f]{2}/gi)?.map((pair) => String.fromCharCode(Number.parseInt(pair, 16))))
  return (column.match(/[\p{L}\p{N}]/gu) ?? []).every((character) => characters.has(character))
}
