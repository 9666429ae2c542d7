/** Finds the names of APIs in text: in log lines without bytes, and in the labels and identifiers beside bytes. */
import type { Range } from '../../bytes/range.ts'
import { type ApiInfo, getApi, listKnownApis } from '../../catalog/apis.ts'
import type { Side } from '../../frame/header.ts'
import { isWordPart } from '../model/source-text.ts'
import { perCatalog } from '../../catalog/own-catalog.ts'

/** An API that a text names, with the side and version that follow the name. */
export interface ApiMention extends Range {
  readonly api: ApiInfo
  readonly side?: Side
  readonly version?: number
  readonly isBody?: true
}

/** A word of prose, or a part of an identifier in any style: `deleteGroups`, `DELETE_GROUPS`, `APIVersionsV3`. */
const WORD = /[A-Z]+(?![a-z])|[A-Z]?[a-z]+|\d+/g
/** As in DescribeShareGroupOffsets, with room for longer names. */
const MAX_NAME_WORDS = 6

interface Word extends Range {
  /** In lower case. */
  readonly text: string
}

const SIDE_WORDS = new Map<string, Side>([
  ['request', 'request'],
  ['req', 'request'],
  ['response', 'response'],
  ['resp', 'response'],
  ['res', 'response'],
  ['reply', 'response'],
])

/** Each name in lower case, also in the singular that older clients use, and also joined with a side. */
const listNames = perCatalog(
  (): ReadonlyMap<string, Pick<ApiMention, 'api' | 'side'>> =>
    new Map(
      listKnownApis().flatMap((api) => {
        const name = api.name.toLowerCase()
        return (name.endsWith('s') ? [name.slice(0, -1), name] : [name]).flatMap((one) => [
          [one, { api }] as const,
          ...Array.from(SIDE_WORDS, ([word, side]) => [one + word, { api, side }] as const),
        ])
      }),
    ),
)

/** All names in order. Of several that overlap, the first and longest counts: OffsetFetch is no Fetch. */
export function findApiNames(text: string): ApiMention[] {
  const words = Array.from(text.matchAll(WORD), ({ 0: word, index }): Word => {
    return { text: word.toLowerCase(), start: index, end: index + word.length }
  })
  const mentions: ApiMention[] = []
  for (let at = 0; at < words.length; at++) {
    let [joined, last] = ['', at]
    let named: Pick<ApiMention, 'api' | 'side'> | undefined
    for (
      let i = at;
      i < at + MAX_NAME_WORDS && words[i] && (i === at || areJoined(text, words[i - 1]!, words[i]!));
      i++
    ) {
      const longer = listNames().get((joined += words[i]!.text))
      if (longer) [named, last] = [longer, i]
    }
    if (!named) continue
    const following = words.slice(last + 1, last + 5)
    const version = findVersion(following, words[last]!.end)
    const side = named.side ?? (version === undefined ? undefined : findSideAfterVersion(text, following))
    mentions.push({
      ...named,
      ...(side && { side }),
      start: words[at]!.start,
      end: words[last]!.end,
      ...(version !== undefined && { version }),
      ...(version !== undefined && namesBody(text, following) && { isBody: true }),
    })
    at = last
  }
  return mentions
}

const areJoined = (text: string, word: Word, next: Word): boolean =>
  ['', '_', '-', ' '].includes(text.slice(word.end, next.start))

/** Between a name and its version: a space and a bracket. */
const MAX_GAP = 2

/** The version in `v3`, `(version=3` or `(key: 12, version: 3`. */
function findVersion(following: readonly Word[], nameEnd: number): number | undefined {
  const [label, number] = following.slice(following[0]?.text === 'key' ? 2 : 0)
  if (!label || !number || following[0]!.start - nameEnd > MAX_GAP || number.start - label.end > MAX_GAP)
    return undefined
  const version = ['v', 'version'].includes(label.text) ? Number(number.text) : NaN
  return version < 1000 ? version : undefined
}

/** As in `fetchV12Response`. In a sentence, "my Fetch v12 request" stands above its response as often. */
function findSideAfterVersion(text: string, [, number, word]: readonly Word[]): Side | undefined {
  if (!number || !word || !areJoined(text, number, word)) return undefined
  const side = SIDE_WORDS.get(word.text)
  return side === 'request' && text[number.end] === ' ' ? undefined : side
}

/** As in `fetchResponseV12Body`. */
const namesBody = (text: string, [, number, word]: readonly Word[]): boolean =>
  word?.text === 'body' && areJoined(text, number!, word)

const MAX_SEARCHED_LENGTH = 1 << 16
const MAX_MENTIONS = 4

/** The first APIs that a log names: `Heartbeat v3`. A plain word such as "Fetch" needs a version, or "request" beside it. */
export function findApiMentions(text: string): string[] {
  const found = new Set<string>()
  for (const { api, side, version, start, end } of findApiNames(text.slice(0, MAX_SEARCHED_LENGTH))) {
    const isProperName = text[start] === api.name[0] && !isWordPart(text.charCodeAt(start - 1))
    const around = text.slice(Math.max(0, start - 12), end + 12)
    const isMessage =
      (side ?? version) !== undefined || (!isWordPart(text.charCodeAt(end)) && MESSAGE_WORD.test(around))
    if (isProperName && isMessage) found.add(version === undefined ? api.name : `${api.name} v${version}`)
  }
  return [...found].slice(0, MAX_MENTIONS)
}

const MESSAGE_WORD = /request|response|sending|api_?key/i

/** What brokers log before they close the connection: since 4.0, and before. */
const REJECTION =
  /api\s+with\s+key\s+(\d{1,5})\s+(?:\(\w*\)\s+)?and\s+unsupported\s+version\s+(-?\d{1,5})|request api key (\w{1,60}) with version (\d{1,5}) which is not enabled/g

export interface RejectedVersion extends Range {
  /** The API's name, or `API 1234` for one that the catalog lacks. */
  readonly name: string
  readonly version: string
}

export const findRejectedVersions = (text: string): RejectedVersion[] =>
  Array.from(text.matchAll(REJECTION), ({ 0: all, 1: key, 2: version, 3: name = '', 4: older = '', index }) => {
    const api = getApi(key === undefined ? name.replaceAll('_', '') : Number(key))
    return { name: api?.name ?? `API ${key ?? name}`, version: version ?? older, start: index, end: index + all.length }
  })
