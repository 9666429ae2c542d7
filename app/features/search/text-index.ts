/** The index of the site's text: its format and its terms, on which the build and the search must agree. */
import MiniSearch, { type AsPlainObject, type Options } from 'minisearch'
import { stemmer } from 'stemmer'
import { UNINDEXED_WORDS } from './stop-words.ts'

/** A part of a page that a URL can name. */
export interface Section {
  readonly href: string
  readonly title: string
  /** The title of its page. */
  readonly page: string
  /** A line for each paragraph, item or table row. */
  readonly text: string
}

export interface TextIndex {
  /** The ids in `terms` are indexes into `sections`. */
  readonly terms: MiniSearch
  readonly sections: readonly Section[]
}

/** A word, or a name of several words: `keyLength`, `request_api_key`, `linger.ms`. */
export const NAME = /[\p{L}\d]+(?:[._-][\p{L}\d]+)*/gu
const WORD_BREAK = /[._-]|(?<=[a-z]{2})(?=[A-Z][a-z])/

/** A name counts as its words, and as one word, so that `apiKey` and `api_key` find each other. */
const splitWords = (text: string): string[] =>
  (text.replace(/['’]s\b/g, '').match(NAME) ?? []).flatMap((name) => {
    const words = name.split(WORD_BREAK)
    if (words.length === 1) return words
    // The parts of 4.0 or 127.0.0.1 mean nothing, and 4.0.0 is 4.0.
    return /^[\d.]+$/.test(name) ? [name.replace(/(?<=\.\d+)\.0$/, '')] : [words.join(''), ...words]
  })

export function stemWord(word: string): string | null {
  if (UNINDEXED_WORDS.has(word.toLowerCase())) return null
  // The stemmer would join a log's compaction with the compact encodings.
  return /^compact(?:ion|ed)/i.test(word) ? 'compaction' : stemmer(word)
}

export const listStems = (text: string): string[] => splitWords(text).flatMap((word) => stemWord(word) ?? [])

const OPTIONS: Options = { fields: ['title', 'page', 'text'], tokenize: listStems, processTerm: (stem) => stem }

export function writeTextIndex(sections: readonly Section[]): string {
  const terms = new MiniSearch(OPTIONS)
  // An anchor often has the usual word for what its heading says in a sentence.
  terms.addAll(sections.map((one, id) => ({ ...one, id, text: `${one.text} ${one.href.split('#')[1] ?? ''}` })))
  return JSON.stringify({ terms, sections })
}

export function readTextIndex(json: string): TextIndex {
  const { terms, sections } = JSON.parse(json) as { terms: AsPlainObject; sections: Section[] }
  return { terms: MiniSearch.loadJS(terms, OPTIONS), sections }
}
