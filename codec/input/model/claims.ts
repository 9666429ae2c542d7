/**
 * A reader claims the parts of a text that it uses, and leaves the others to other readers:
 *
 *     Sending ... RequestHeader(apiKey=METADATA, ...)    claimed by the reader of logs
 *     Our proxy saw this come back:                      not read
 *     0000004500000002...                                claimed by the reader of hex, in the rest
 *
 * A reading's claims are all that it does not list as unread. This file narrows a reading, reads its rest, and merges two.
 */
import type { Range } from '../../bytes/range.ts'
import { applyTextChanges, type ChangedText, PLACEHOLDER } from './changed-text.ts'
import { type Reading, Skips } from './form-reader.ts'
import type { InputChunk, InputSkip, RequestLogEntry, SkipReason } from './parsed-input.ts'
import { skipSpace, type SourceText, trimEnd } from './source-text.ts'

/** A chunk, or an entry of a request log. */
export type Item = InputChunk | RequestLogEntry

const NOWHERE: Range = { start: 0, end: 0 }

export const extentOf = ({ extent = NOWHERE }: Pick<Item, 'extent'>): Range => extent

export const itemsOf = ({ chunks, documents = [] }: Pick<Reading, 'chunks' | 'documents'>): Item[] => [
  ...chunks,
  ...documents,
]

/** Interleaves two lists by their positions. Each keeps its own order, which for a stream is not that of the text. */
export function inTextOrder<T extends Pick<Item, 'extent'>>(first: readonly T[], second: readonly T[]): T[] {
  const merged: T[] = []
  let next = 0
  for (const item of first) {
    while (next < second.length && extentOf(second[next]!).start < extentOf(item).start) merged.push(second[next++]!)
    merged.push(item)
  }
  return merged.concat(second.slice(next))
}

/** The other reasons are for parts of what was read, such as the headers of a packet. */
const UNREAD: readonly SkipReason[] = [
  'prose',
  'code',
  'words-around-a-dump',
  'system-call',
  'line-prefix',
  'line-number',
]

export const isUnread = ({ why }: InputSkip): boolean => UNREAD.includes(why)

export const byStart = (a: Range, b: Range): number => a.start - b.start

export const overlap = (a: Range, b: Range): boolean => a.start < b.end && b.start < a.end

export const sumLengths = (ranges: readonly Range[]): number =>
  ranges.reduce((sum, { start, end }) => sum + end - start, 0)

/** What is left of some ranges without others. Both lists are sorted by their starts, and can overlap themselves. */
export function subtract<T extends Range>(ranges: readonly T[], removed: readonly Range[]): T[] {
  const left: T[] = []
  let first = 0
  for (const range of ranges) {
    while (first < removed.length && removed[first]!.end <= range.start) first++
    let { start } = range
    for (let i = first; i < removed.length && removed[i]!.start < range.end; i++) {
      if (removed[i]!.start > start) left.push({ ...range, start, end: removed[i]!.start })
      start = Math.max(start, removed[i]!.end)
    }
    if (start < range.end) left.push({ ...range, start })
  }
  return left
}

const hasWords = (text: string, { start, end }: Range): boolean => /[\p{L}\p{N}]/u.test(text.slice(start, end))

function claimsOf({ text }: SourceText, { skipped }: Reading): Range[] {
  return subtract([{ start: 0, end: text.length }], skipped.filter(isUnread))
    .filter((range) => hasWords(text, range))
    .map(({ start, end }) => ({ start: skipSpace(text, start, end), end: trimEnd(text, start, end) }))
}

/** Stands for a claim. It is a word in no alphabet of bytes, so nothing is joined across it. */
export const CLAIMED = `${PLACEHOLDER}gone${PLACEHOLDER}`

/** The text without the claims of a reading. */
export const restOf = (source: SourceText, reading: Reading): ChangedText =>
  applyTextChanges(
    source.text,
    claimsOf(source, reading).map((claim) => ({ ...claim, by: CLAIMED })),
  )

/** A reading of a rest, without the items that took the marker of a claim for their content. */
export const withoutClaimed = (rest: SourceText, reading: Reading): Reading =>
  keepOnly(rest, reading, (item) => {
    const { start, end } = extentOf(item)
    // The packets of a connection can have other things between them.
    return (
      ('bytes' in item && item.connection !== undefined && !item.logged) ||
      !rest.text.slice(start, end).includes(CLAIMED)
    )
  })

function toSkips(source: SourceText, ranges: readonly Pick<InputSkip, 'start' | 'end' | 'why'>[]): InputSkip[] {
  const skips = new Skips(source)
  for (const range of ranges) if (hasWords(source.text, range)) skips.addTrimmed(range.start, range.end, range.why)
  return skips.list()
}

/** A reading without some of its items. Their text becomes unread, with the brackets and addresses around it. */
export function keepOnly(
  source: SourceText,
  reading: Reading,
  keep: (item: Item) => boolean,
  why: SkipReason = 'prose',
): Reading {
  const all = itemsOf(reading)
  const kept = new Set(all.filter(keep))
  if (kept.size === all.length) return reading
  const items = all.map((item) => ({ ...extentOf(item), isKept: kept.has(item) }))
  items.sort(byStart)
  // A kept item keeps the rest of its lines, unless it shares them.
  const keptLines = items.flatMap(({ start, end, isKept }, i) => {
    if (!isKept) return []
    const [from, to] = [source.lineStart(source.lineAt(start)), source.lineEnd(source.lineAt(end))]
    return { start: (items[i - 1]?.end ?? 0) > from ? start : from, end: (items[i + 1]?.start ?? to) < to ? end : to }
  })
  const dropped = items.filter(({ isKept }) => !isKept)
  const claims = claimsOf(source, reading)
  const untouched = new Set(subtract(claims, dropped).map(({ start, end }) => `${start} ${end}`))
  const touched = claims.filter(({ start, end }) => !untouched.has(`${start} ${end}`))
  const released = subtract(touched, keptLines).map((range) => ({ ...range, why }))
  const documents = reading.documents?.filter((entry) => kept.has(entry)) ?? []
  return {
    form: reading.form,
    chunks: reading.chunks.filter((chunk) => kept.has(chunk)),
    skipped: toSkips(source, [...subtract(reading.skipped, released), ...released].sort(byStart)),
    ...(documents.length > 0 && { documents, document: documents[0] }),
    ...(reading.events && { events: reading.events }),
  }
}

/** Each reader numbers its connections from 0, and so does the timeline of a log. */
const CONNECTION_ID_STEP = 1 << 24

const hasLoggedMessages = ({ chunks, documents }: Reading): boolean =>
  documents !== undefined || chunks.some(({ logged }) => logged)

/** The chunks of a reading with their form, and with connections that `other` does not have. */
function chunksBeside(reading: Reading, other: Reading, isFirst: boolean): InputChunk[] {
  const highest = isFirst ? -1 : other.chunks.reduce((max, { connection }) => Math.max(max, connection?.id ?? -1), -1)
  const shift = highest + 1 + (hasLoggedMessages(other) ? CONNECTION_ID_STEP : 0) * (isFirst ? 1 : 2)
  return reading.chunks.map(({ connection, form = reading.form, ...chunk }) => ({
    ...chunk,
    form,
    ...(connection && { connection: { ...connection, id: connection.id + shift } }),
  }))
}

/** One reading of two whose claims do not overlap. */
export function merge(source: SourceText, first: Reading, second: Reading): Reading {
  if (itemsOf(second).length === 0 && !second.skipped.some(({ why }) => why === 'repeat')) return first
  if (itemsOf(first).length === 0) return second
  const own = second.skipped.filter((skip) => !isUnread(skip) || skip.why === 'line-prefix')
  const unread = subtract(first.skipped.filter(isUnread), [...claimsOf(source, second), ...own].sort(byStart))
  const [firstLength, secondLength] = [first, second].map((reading) => sumLengths(itemsOf(reading).map(extentOf)))
  const documents = inTextOrder(first.documents ?? [], second.documents ?? [])
  const events = first.events ?? second.events
  return {
    form: secondLength! > firstLength! ? second.form : first.form,
    chunks: inTextOrder(chunksBeside(first, second, true), chunksBeside(second, first, false)),
    skipped: [...first.skipped.filter((skip) => !isUnread(skip)), ...own, ...toSkips(source, unread)].sort(byStart),
    ...(documents.length > 0 && { documents, document: documents[0] }),
    ...(events && { events }),
  }
}
