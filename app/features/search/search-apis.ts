/** Finds APIs by name, by the initials of a name, by the beginnings of its words, or by key; best first. */
import type { ApiInfo } from '../../../codec/index.ts'

/** An API that matches the query. */
export interface ApiMatch {
  readonly api: ApiInfo
  /** The indexes of the letters in the API's name that match. */
  readonly letters: readonly number[]
  /** 0 is an exact match of name or key; higher is worse. */
  readonly rank: number
}

/** `Fetch v12 response`, as the site writes it, becomes `Fetch response v12`. */
export const withVersionLast = (query: string): string => query.replace(/\b(v\d+)\s+(request|response)\b/gi, '$2 $1')

/** The APIs that match `query`, best first. An empty query gives all APIs, sorted by key. */
export function searchApis(query: string, apis: readonly ApiInfo[]): ApiMatch[] {
  const wanted = query
    .trim()
    .toLowerCase()
    .replace(/[\s_-]+/g, '')
  const byKey = [...apis].sort((a, b) => a.apiKey - b.apiKey)
  if (wanted === '') return byKey.map((api) => ({ api, letters: [], rank: 0 }))
  const found: ApiMatch[] = []
  for (const api of byKey) {
    const match = /^\d+$/.test(wanted)
      ? matchKey(wanted, api)
      : (matchName(wanted, api.name) ?? matchInAnyOrder(query, api.name))
    if (match) found.push({ api, ...match })
  }
  return found.sort((a, b) => a.rank - b.rank)
}

interface NameMatch {
  readonly rank: number
  readonly letters: readonly number[]
}

function matchKey(digits: string, api: ApiInfo): NameMatch | null {
  const key = String(api.apiKey)
  if (key === String(Number(digits))) return { rank: 0, letters: [] }
  return key.startsWith(digits) ? { rank: 1, letters: [] } : null
}

/** Matches the query's words against the words of the name, in any order: `commit offset` finds OffsetCommit. */
function matchInAnyOrder(query: string, name: string): NameMatch | null {
  const words = query
    .trim()
    .toLowerCase()
    .split(/[\s_-]+/)
    .filter((word, i) => i === 0 || !/^(?:an?|the)$/.test(word))
  const found = words.map((word) => matchName(word, name)).filter((match) => match !== null && match.rank < 6)
  return found.length === words.length ? { rank: 5, letters: found.flatMap((match) => match?.letters ?? []) } : null
}

/**
 * Matches a lower-case query without separators against a name. The rank is 0 for the whole name, 1 for a prefix, 2 or
 * 3 for consecutive initials, 4 or 5 for the beginnings of words, and 6 for any substring. Null if nothing matches.
 */
export function matchName(wanted: string, name: string): NameMatch | null {
  const positions = Array.from(name.matchAll(/[^\s_-]/g), ({ index }) => index)
  const match = matchLetters(wanted, name.replace(/[\s_-]/g, ''))
  return match && { ...match, letters: match.letters.map((at) => positions[at]!) }
}

function matchLetters(wanted: string, name: string): NameMatch | null {
  const lower = name.toLowerCase()
  const indexesFrom = (start: number): number[] => Array.from(wanted, (_, i) => start + i)
  if (lower === wanted) return { rank: 0, letters: indexesFrom(0) }
  if (lower.startsWith(wanted)) return { rank: 1, letters: indexesFrom(0) }
  const starts = wordStarts(name)
  const initials = starts.map((at) => lower[at]).join('')
  const run = initials.indexOf(wanted)
  if (wanted.length > 1 && run >= 0) return { rank: run === 0 ? 2 : 3, letters: starts.slice(run, run + wanted.length) }
  const words = matchWordPrefixes(wanted, lower, starts)
  if (words) return { rank: 4 + (words[0] === 0 ? 0 : 1), letters: words }
  const part = lower.indexOf(wanted)
  if (part >= 0) return { rank: 6, letters: indexesFrom(part) }
  return null
}

/** Where the words of a CamelCase name begin. */
function wordStarts(name: string): number[] {
  return Array.from(name.matchAll(/[A-Z](?=[a-z])|(?<![A-Z])[A-Z]/g), (match) => match.index)
}

/**
 * Splits `wanted` into beginnings of the name's words, in order ("desctop" is Desc and Top), and returns the letters'
 * indexes.
 */
function matchWordPrefixes(wanted: string, lower: string, starts: readonly number[]): number[] | null {
  const matchFrom = (from: number, word: number): number[] | null => {
    if (from === wanted.length) return []
    for (let at = word; at < starts.length; at++) {
      const start = starts[at] ?? 0
      const end = starts[at + 1] ?? lower.length
      let matched = 0
      while (
        start + matched < end &&
        from + matched < wanted.length &&
        lower[start + matched] === wanted[from + matched]
      )
        matched++
      for (let length = matched; length > 0; length--) {
        const rest = matchFrom(from + length, at + 1)
        if (rest) return [...Array.from({ length }, (_, i) => start + i), ...rest]
      }
    }
    return null
  }
  return matchFrom(0, 0)
}
