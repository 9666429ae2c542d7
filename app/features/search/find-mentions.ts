/**
 * Finds the names inside a question. It knows no phrasings: it looks up each run of words among the site's names, and
 * asks whether the question marks that run as a name.
 *
 *   what does MaxWaitMs mean         written as code
 *   what is in a fetch response      beside a word for its kind
 *   why do I get error 27            a number, which counts only beside such a word
 *   what is a tombstone?             all that the question is about
 *   why does a fetch wait            an ordinary word, which is left to the text
 */
import { listApis, SIDES, type Side } from '../../../codec/index.ts'
import { GLOSSARY } from '../../text/reference/glossary.ts'
import { listDescribedSettings } from '../../text/reference/settings.ts'
import { WIRE_TYPES } from '../../text/reference/wire-types.ts'
import { CONCEPTS } from './concepts.ts'
import { RECORD_CONCEPTS } from './record-concepts.ts'
import { withVersionLast } from './search-apis.ts'
import type { SearchIndex } from './search-index.ts'
import type { SearchMatch } from './search-match.ts'
import { CONTRACTION, isStopWord, VAGUE_WORDS } from './stop-words.ts'

interface Named {
  readonly kind: SearchMatch['kind']
  /** As its match shows it. */
  readonly name: string
}

export interface Mention extends Named {
  /** Whether the question marks it as a name. Otherwise its words may be ordinary ones. */
  readonly isMarked: boolean
  readonly side?: Side | undefined
  /** For an API: the latest version that the question names. Its pages say what it changed. */
  readonly version?: number | undefined
}

interface Spelling extends Named {
  /** The name itself, or another one for the same thing, such as an error's exception. */
  readonly written: string
  readonly side?: Side
  /** A concept or a word of the glossary. The text explains it in the context of the question. */
  readonly isTerm?: true
}

interface Word {
  readonly text: string
  /** In lower case and without separators. */
  readonly key: string
  readonly isQuoted: boolean
  readonly startsSentence: boolean
}

/** Neighbouring words that may spell a name. */
interface Run {
  readonly words: readonly Word[]
  readonly before: Word | undefined
  readonly after: Word | undefined
  readonly question: readonly Word[]
}

/** Stack traces are pasted into the search too. */
const MAX_QUESTION_LENGTH = 1000
const MAX_NAME_WORDS = 8

/** A negative number, a dotted name or number, or a word. The hyphen of `KIP-848` is no minus. */
const WORD = /(?<![\p{L}\d])[-−]\d+(?![\p{L}\d]|\.\d)|[\p{L}\d_]+(?:\.[\p{L}\d_]+)*/gu
const QUOTES = /["'`“”‘’*]/

/** The words that say what kind of name or number is beside them. */
const KIND_WORDS: readonly (readonly [kind: Named['kind'], words: RegExp])[] = [
  ['error', /^(?:err|errno|errors?|(?:err|error)?codes?|exception)$/],
  ['api', /^(?:apis?|rpc|(?:request)?(?:api)?keys?)$/],
  ['kip', /^kips?$/],
  ['field', /^(?:fields?|flag|parameter)$/],
]
/** These can stand between such a word and its number: `the error code is 27`, `API number 18`. */
const LINKING_WORD = /^(?:is|was|of|number|no|nr|id|value)$/
/** After these, the word for its kind can be further away: `which API has the number 18`. */
const NUMBER_WORD = /^(?:number|nr|id)$/
const CONJUNCTION = /^(?:and|or|vs|versus)$/
/** In a question about these, a key is a record's. */
const KEYED_THING = /^(?:records?|partition(?:s|er)?|messages?)$/
/** What else a number before `error` can belong to: `a version 3 error`. */
const NUMBERED_THING = /^(?:versions?|partition|broker|node|offset|epoch|port|line|kafka)$/
/** Codes and keys that are not the protocol's. */
const OTHER_LABEL = /^(?:exit|http|record|message|partition) (?:code|key)$/

const toKey = (text: string): string => text.replace(/[\s._-]+/g, '').toLowerCase()
const kindOf = (word: Word | undefined): Named['kind'] | undefined =>
  KIND_WORDS.find(([, words]) => words.test(word?.key ?? ''))?.[0]
const countWords = (name: string): number => name.split(/[\s._-]+|(?<=[a-z])(?=[A-Z])/).filter(Boolean).length

/** In the order of the question. */
export function findMentions(question: string, index: SearchIndex): Mention[] {
  const spellings = getSpellings(index)
  const words = splitQuestion(question, spellings)
  const mentions: Mention[] = []
  for (let start = 0; start < words.length; start++) {
    const numbered = findNumbered(words, start, index)
    if (numbered) mentions.push({ ...numbered, isMarked: true })
    for (let end = Math.min(words.length, start + MAX_NAME_WORDS); end > start; end--) {
      const run = { words: words.slice(start, end), before: words[start - 1], after: words[end], question: words }
      const key = run.words.map((word) => word.key).join('')
      const found = spellings.get(key) ?? spellings.get(key.replace(/s$/, ''))
      if (!found || endsInLabel(run)) continue
      mentions.push(chooseMention(found, run))
      start = end - 1
      break
    }
  }
  return mentions
}

function splitQuestion(question: string, spellings: ReadonlyMap<string, unknown>): Word[] {
  // Other dots are those of a path such as `request.maxWaitMs`, or of a sentence without a space behind it.
  const keepsDots = (word: string): boolean =>
    /^v?[\d.]+$/.test(word) || (word === word.toLowerCase() && spellings.has(toKey(word)))
  const text = withVersionLast(question.slice(0, MAX_QUESTION_LENGTH))
    .replace(CONTRACTION, '')
    .replace(/\b(kip|error|code|key)(?=\d)/gi, '$1 ')
    .replace(WORD, (word) => (keepsDots(word) ? word : word.replaceAll('.', ' ')))
  return Array.from(text.matchAll(WORD), ({ 0: word, index: at }) => ({
    text: word,
    key: toKey(word),
    isQuoted: QUOTES.test(text.charAt(at - 1)) && QUOTES.test(text.charAt(at + word.length)),
    startsSentence: /(?:^|[.?!]\s)\W*$/.test(text.slice(0, at)),
  }))
}

const spellingsByIndex = new WeakMap<SearchIndex['fields'], Map<string, Spelling[]>>()

/** The spellings with each key. Of those with the same key, the one that most people mean comes first. */
function getSpellings(index: SearchIndex): Map<string, Spelling[]> {
  const known = spellingsByIndex.get(index.fields) ?? Map.groupBy(listSpellings(index), ({ written }) => toKey(written))
  spellingsByIndex.set(index.fields, known)
  return known
}

function listSpellings({ errors, fields }: SearchIndex): Spelling[] {
  const spell = (kind: Named['kind'], name: string, written = name): Spelling => ({ kind, name, written })
  return [
    ...listApis().flatMap(({ name }) => [
      spell('api', name),
      ...SIDES.map((side) => ({ ...spell('api', name, `${name} ${side}`), side })),
    ]),
    ...errors.flatMap(([, { name, exception, formerly }]) =>
      [name, exception, formerly].flatMap((written) => (written ? spell('error', name, written) : [])),
    ),
    ...[...CONCEPTS, ...RECORD_CONCEPTS].map(({ name }) => ({ ...spell('concept', name), isTerm: true }) as const),
    ...Object.keys(GLOSSARY).map((term) => ({ ...spell('page', term), isTerm: true }) as const),
    ...WIRE_TYPES.map(({ name }) => spell('page', name)),
    ...[...new Set(fields.map(({ name }) => name))].map((name) => spell('field', name)),
    ...listDescribedSettings().map(({ name }) => spell('page', name)),
  ]
}

/** The error, API or KIP that the word at `at` gives the number of. */
function findNumbered(words: readonly Word[], at: number, { errors }: SearchIndex): Named | undefined {
  const number = readNumber(words[at]!.text)
  if (number === undefined) return undefined
  const label = findLabel(words, at)
  const isBeforeError = /^error(?:code)?$/.test(words[at + 1]?.key ?? '') && !NUMBERED_THING.test(label?.key ?? '')
  const kind = kindOf(label) ?? (isBeforeError ? 'error' : undefined)
  if (label && isOtherLabel(label, words)) return undefined
  const names: Partial<Record<Named['kind'], string | undefined>> = {
    error: errors.find(([code]) => code === number)?.[1].name,
    api: listApis().find(({ apiKey }) => apiKey === number)?.name,
    kip: `KIP-${number}`,
  }
  const name = kind && names[kind]
  return kind && name ? { kind, name } : undefined
}

/** The word that says what the number at `at` is. The numbers of a list share one: `errors 6, 7 and 8`. */
function findLabel(words: readonly Word[], at: number): Word | undefined {
  const isNumber = (word: Word | undefined): boolean => readNumber(word?.text ?? '') !== undefined
  const previous = at - (CONJUNCTION.test(words[at - 1]?.key ?? '') ? 2 : 1)
  if (isNumber(words[previous]) && !words[at]!.startsSentence) {
    const label = findLabel(words, previous)
    const next = words[at + 1]
    // In `error 27 and 3 consumers`, the second number counts something.
    const isCount = next && !next.startsSentence && !isNumber(next) && !isStopWord(next.key)
    return isCount && !label?.key.endsWith('s') ? undefined : label
  }
  const isCalledNumber = NUMBER_WORD.test(words[at - 1]?.key ?? '')
  return words
    .slice(isCalledNumber ? 0 : Math.max(0, at - 3), at)
    .findLast(({ key }) => !LINKING_WORD.test(key) && !(isCalledNumber && isStopWord(key)))
}

function isOtherLabel(label: Word, words: readonly Word[]): boolean {
  const before = words[words.indexOf(label) - 1]?.key ?? ''
  if (OTHER_LABEL.test(`${before} ${label.key}`)) return true
  const isBareKey = /^keys?$/.test(label.key) && !/^(?:api|request)$/.test(before)
  return isBareKey && words.some(({ key }) => KEYED_THING.test(key))
}

/** Hex is read as an INT16, as it is on the wire. */
function readNumber(text: string): number | undefined {
  if (/^0x[\da-f]{1,4}$/i.test(text)) return (Number(text) << 16) >> 16
  return /^[-−]?\d+$/.test(text) ? Number(text.replace('−', '-')) : undefined
}

/** In `error code 27` or `Metadata version 12`, the last word only says what the number is. */
function endsInLabel({ words, after }: Run): boolean {
  const last = words.at(-1)!
  const isLabel = kindOf(last) !== undefined || last.key === 'version'
  return isLabel && after !== undefined && readNumber(after.text) !== undefined
}

/** Of the names that a run spells, the one that it most likely means. */
function chooseMention(spellings: readonly Spelling[], run: Run): Mention {
  // `HighWatermark` is the field, `high watermark` the concept, and `the acks field` no setting.
  const rateFit = ({ kind, written }: Spelling): number => 2 * Number(isKindNamed(kind, run)) + rateShape(written, run)
  const mentions = spellings
    .toSorted((a, b) => rateFit(b) - rateFit(a))
    .map((spelling): Mention => {
      const { kind, name, side } = spelling
      const version = kind === 'api' ? findVersion(run.question, name) : undefined
      return { kind, name, side, version, isMarked: version !== undefined || isMarked(spelling, run) }
    })
  return mentions.find((mention) => mention.isMarked) ?? mentions[0]!
}

/** A key is also a record's, so only `API` marks a name as that of an API. */
const isKindNamed = (kind: Named['kind'], { before, after }: Run): boolean =>
  [before, after].some((word) => kindOf(word) === kind && !word!.key.startsWith('key'))

/** How much a run looks like the name of a field or a setting: `MaxBytes` or `max_bytes`, but `group.id`. */
function rateShape(written: string, { words }: Run): number {
  const typed = words.map(({ text }) => text).join(' ')
  const isCode = /[A-Z._]/.test(typed) && !`${typed}${written}`.includes(' ')
  if (!isCode) return 0
  return typed === written ? 1 : Number(!typed.includes('.') && /^[A-Z]/.test(written)) / 2
}

/** Whether the question asks about nothing else. One word is more often an ordinary one, so it must stand alone. */
function isSubject({ words, question }: Run, wordCount: number): boolean {
  const isFiller = ({ key }: Word): boolean => isStopWord(key) || (wordCount > 1 && VAGUE_WORDS.has(key))
  return !words.every(isFiller) && question.every((word) => words.includes(word) || isFiller(word))
}

function isMarked({ kind, written, isTerm }: Spelling, run: Run): boolean {
  const { words } = run
  const first = words[0]!
  const wordCount = countWords(written)
  if (isSubject(run, wordCount)) return true
  // The fields of headers and records are terms here: `correlation_id`, `offsetDelta`.
  if (isTerm) return words.length < wordCount && /^[a-z]+[A-Z_]/.test(first.text)
  const isCode = words.length < wordCount || (first.isQuoted && wordCount === 1)
  const isCapitalised = /^[A-Z]/.test(written) && first.text === written && (kind === 'api' || !first.startsSentence)
  // Two words of a field or a setting, such as `group id`, are often ordinary ones.
  const isLong = wordCount >= (kind === 'api' || kind === 'error' ? 2 : 3)
  return isCode || isCapitalised || isLong || isKindNamed(kind, run)
}

/** The highest of `v12`, `version 8 and 9` or `9 versus 8`, if the API has it. */
function findVersion(words: readonly Word[], api: string): number | undefined {
  const line = words.map(({ text }) => text).join(' ')
  const phrases = line.match(
    /\b(?:v|versions? )\d+(?: (?:and|or|to|vs|versus) \d+)?(?![.\w])|(?<!\S)\d+ (?:vs|versus) \d+(?!\S)/gi,
  )
  if (!phrases) return undefined
  const version = Math.max(...phrases.join().match(/\d+/g)!.map(Number))
  return listApis().some(({ name, versions }) => name === api && version <= versions.hi) ? version : undefined
}
