/** Reads a printed list of API versions as the ApiVersions response that it came from. */
import type { Range } from '../../bytes/range.ts'
import { API } from '../../catalog/api-keys.ts'
import { encodeFrame } from '../../frame/encode-frame.ts'
import { UNPRINTED_CORRELATION_ID } from '../../frame/header.ts'
import { type FormReader, Skips } from '../model/form-reader.ts'
import type { InputChunk } from '../model/parsed-input.ts'
import type { SourceText } from '../model/source-text.ts'

/** Tools print names of their own, such as `GroupCoordinator` and `(null)`, so only the number counts. */
const ENTRY = new RegExp(
  [
    // kafka-broker-api-versions.sh: `Fetch(1): 0 to 11 [usable: 10]`, `Heartbeat(12): 0`, `Vote(52): UNSUPPORTED`
    /\b[A-Z]\w{2,60}\((?<key>\d{1,5})\): (?:(?<min>\d{1,4})(?: to (?<max>\d{1,4}))?\b(?: \[[\w :]{1,60}\])?|UNSUPPORTED\b)/,
    // librdkafka: `ApiKey Fetch (1) Versions 0..13`
    /\bApiKey \S{1,60} \((?<rdKey>\d{1,5})\) Versions (?<rdMin>\d{1,4})\.\.(?<rdMax>\d{1,4})\b/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
)
const HAS_ENTRY = /\d\): (?:\d|UNSUPPORTED)|\) Versions \d/
/** A line that only looks like an entry can occur once. */
const MIN_ENTRIES = 2
/** In a log where the lists are a smaller part of the lines, they are not what the text is about. */
const MIN_SHARE_OF_LINES = 0.2
const MAX_API_KEY = 0x7fff

interface VersionList extends Range {
  readonly apiKeys: { readonly apiKey: number; readonly minVersion: number; readonly maxVersion: number }[]
}

export const readVersionList: FormReader = (source, forced) => {
  if (!HAS_ENTRY.test(source.text)) return undefined
  const entries = [...source.text.matchAll(ENTRY)]
  const isMainContent = entries.length >= Math.max(MIN_ENTRIES, MIN_SHARE_OF_LINES * source.lineCount)
  const lists = forced !== undefined || isMainContent ? groupEntries(entries) : []
  if (lists.length === 0) return undefined
  const skips = new Skips(source)
  let from = 0
  for (const { start, end } of lists) {
    skips.addTrimmed(from, start, 'prose')
    from = end
  }
  skips.addTrimmed(from, source.text.length, 'prose')
  return { form: 'version-list', chunks: lists.map((list) => toChunk(source, list)), skipped: skips.list() }
}

/** A key that occurs again starts the list of the next broker or connection. */
function groupEntries(entries: readonly RegExpExecArray[]): VersionList[] {
  const lists: { start: number; end: number; apiKeys: VersionList['apiKeys'] }[] = []
  const seen = new Set<number>()
  for (const { 0: all, groups = {}, index } of entries) {
    const apiKey = Number(groups.key ?? groups.rdKey)
    if (apiKey > MAX_API_KEY) continue
    if (lists.length === 0 || seen.has(apiKey)) {
      lists.push({ start: index, end: index, apiKeys: [] })
      seen.clear()
    }
    seen.add(apiKey)
    const list = lists.at(-1)!
    list.end = index + all.length
    const min = groups.min ?? groups.rdMin
    if (min !== undefined)
      list.apiKeys.push({ apiKey, minVersion: Number(min), maxVersion: Number(groups.max ?? groups.rdMax ?? min) })
  }
  return lists.filter(({ apiKeys }) => apiKeys.length > 0)
}

/** The body of version 0 has nothing but the list and an error code, so only the correlation id needs a stand-in. */
function toChunk({ tracksSpans }: SourceText, { apiKeys, start, end }: VersionList): InputChunk {
  const frame = { side: 'response', apiKey: API.ApiVersions, version: 0 } as const
  const header = { correlationId: UNPRINTED_CORRELATION_ID }
  const extent = { start, end }
  const bytes = encodeFrame({ ...frame, header, body: { errorCode: 0, apiKeys } })
  return { bytes, holes: [], direction: 'server', frame, extent, ...(tracksSpans && { range: extent }) }
}
