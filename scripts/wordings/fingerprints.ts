/** Turns the clients' wordings into the source of `codec/explain/wordings.ts`. */
import { CLIENTS } from '../../codec/input/prose/clients.ts'
import { hashName, hashWords, splitWords } from '../../codec/explain/words.ts'
import type { Wording } from './client-wordings.mjs'

/** Logs cut long messages, and brokers append to them. So the first words of one count too. */
const OPENING_WORDS = 9
/** The class of error 7, which the client throws far more often for a limit of its own. */
const CLIENT_TIMEOUT = '.TimeoutException'

/** Fingerprints that stand for one code only, each with a bit for every client that has it. */
class Fingerprints {
  readonly #entries = new Map<string, { codes: Set<number>; clients: number }>()

  add(key: string, { code, client }: Wording): void {
    const entry = this.#entries.getOrInsert(key, { codes: new Set(), clients: 0 })
    entry.codes.add(code)
    entry.clients |= 1 << CLIENTS.indexOf(client)
  }

  format(): string {
    return [...this.#entries]
      .filter(([, { codes }]) => codes.size === 1)
      .map(([key, { codes, clients }]) => `${[...codes][0]} ${clients} ${key}`)
      .sort((a, b) => parseInt(a) - parseInt(b) || (a < b ? -1 : 1))
      .join('\n')
  }
}

export function formatFingerprints(wordings: readonly Wording[]): string {
  const [sentences, names] = [new Fingerprints(), new Fingerprints()]
  for (const wording of wordings) {
    const { hashes } = splitWords(wording.text)
    for (const count of [hashes.length, Math.min(OPENING_WORDS, hashes.length)])
      sentences.add([hashWords(hashes, 0, 2), count, hashWords(hashes, 0, count)].map(base36).join(' '), wording)
    for (const name of wording.names)
      if (!name.endsWith(CLIENT_TIMEOUT)) names.add(base36(hashName(name.replace(/.*\./, ''))), wording)
  }
  return `/** Written by scripts/wordings/import.mjs from the real clients. Do not edit. Each line starts with a code and a bit for each of \`CLIENTS\`. */

/** In base 36: the hash of the first two words, the number of words, and the hash of all. */
export const SENTENCES = \`${sentences.format()}\`

/** In base 36: the hash of a constant or class. */
export const NAMES = \`${names.format()}\`
`
}

const base36 = (value: number): string => value.toString(36)
