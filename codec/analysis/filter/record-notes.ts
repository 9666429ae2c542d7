/** Counts what a list or a search of records could not read, and says so. */
import { visibleText } from '../../bytes/visible-text.ts'
import { describeProblem } from '../../layout/format-problem.ts'
import type { RecordPart } from '../../nested/values/types.ts'
import type { Caveat, CaveatCounts } from '../../conversation/coverage.ts'
import type { TopicIndex } from '../facts/topic-index.ts'
import type { Filter } from './filter.ts'
import type { DecodedPart, ListedRecord } from '../records/listed-record.ts'

const MAX_NAMED = 5
const MAX_IDS = 1000

const nameSome = (names: readonly (string | number)[]): string =>
  visibleText(names.slice(0, MAX_NAMED).join(', ')) +
  (names.length > MAX_NAMED ? ` and ${names.length - MAX_NAMED} more` : '')

export const describePartProblem = (part: RecordPart, { problem }: DecodedPart): string | undefined =>
  problem && `The ${part} ${describeProblem(problem)}.`

/** Says once that an output has masked a record, or that a filter could not search one. */
class MaskNote {
  isShown = false
  #isMissed = false

  addShown(record: ListedRecord): void {
    this.isShown ||= record.isMasked
  }

  /** For a record that does not match. */
  addMissed(record: ListedRecord): void {
    this.#isMissed ||= record.isSearchMasked
  }

  /** `advice` names the way to the real bytes. Empty if nothing was masked. */
  format(advice: string): string[] {
    return this.isShown || this.#isMissed ? [describeMaskedRecords(advice, this.#isMissed)] : []
  }
}

export const describeMaskedRecords = (advice: string, isMissed = false): string =>
  `Secrets in records are masked${isMissed ? ', so the filter could not search them' : ''}. ${advice}`

/** For a program that uses the library. */
export const SECRETS_OPTION_ADVICE = 'Set showSecrets for the real bytes.'

export class RecordNotes {
  readonly masks = new MaskNote()
  readonly missingSchemaIds = new Set<string | number>()
  /** For `measureCoverage`. */
  readonly counts: CaveatCounts = {}
  #misfits = 0
  #firstMisfit = ''

  readonly addFault = (fault: Caveat): void => {
    this.counts[fault] = (this.counts[fault] ?? 0) + 1
  }

  /** Counts the problems of a record whose key and value were searched or shown. */
  addDecoded(record: ListedRecord): void {
    if (!record.isLiteral('key')) this.#addPart(record, 'key', record.key)
    if (!record.isLiteral('value')) this.#addPart(record, 'value', record.value)
  }

  /** For a record that does not match: only a part that was searched can have hidden a match. */
  addMissed(record: ListedRecord): void {
    this.masks.addMissed(record)
    if (record.hasDecoded('key')) this.#addPart(record, 'key', record.key)
    if (record.hasDecoded('value')) this.#addPart(record, 'value', record.value)
  }

  #addPart({ offset }: ListedRecord, part: RecordPart, decoded: DecodedPart | null): void {
    if (decoded?.match === 'fits') this.addFault('guessed-schema')
    if (!decoded?.problem) return
    if (decoded.problem.code === 'schema-missing') {
      if (this.missingSchemaIds.size < MAX_IDS) this.missingSchemaIds.add(decoded.problem.actual)
    } else if (this.#misfits++ === 0)
      this.#firstMisfit = `${offset === null ? '' : `, at offset ${offset}`}: ${describePartProblem(part, decoded)!}`
  }

  /** Sentences on keys and values. Without `schemaAdvice`, missing schemas are left out. */
  format(schemaAdvice?: string): string[] {
    const ids = [...this.missingSchemaIds]
    return [
      ids.length > 0 &&
        schemaAdvice !== undefined &&
        `No schema for id ${nameSome(ids)}: these keys and values stay bytes. ${schemaAdvice}`,
      this.#misfits > 0 &&
        `Keys and values with a problem: ${this.#misfits}. The first${visibleText(this.#firstMisfit)}`,
    ].filter((sentence) => sentence !== false)
  }
}

/** A warning about topic ids without a name; empty if there are none. */
export const describeUnnamedTopics = (ids: readonly string[], advice = ''): string[] =>
  ids.length === 0
    ? []
    : [
        `Topic ids without a name: ${nameSome(ids)}. No earlier Metadata response names them, so topic: finds them only by id. ${advice}`.trimEnd(),
      ]

/** A warning if the frames that `saved` has learned lack names that `all` knows; otherwise empty. */
export function describeLostTopicNames(all: TopicIndex, saved: TopicIndex): string[] {
  const names = [...saved.unnamed].flatMap((id) => all.names.get(id) ?? [])
  return names.length === 0
    ? []
    : [
        `The saved frames lose topic names: they have only the ids of ${nameSome(names)}. Add "|| Metadata" to the filter to keep the names.`,
      ]
}

/** A hint for a search that found no exchange; empty if the filter has no bare word. */
export const describeBareWord = ({ terms }: Filter): string[] =>
  terms
    .flatMap(({ word }) => word ?? [])
    .slice(0, 1)
    .map(visibleText)
    .map((word) => `A bare word searches names only. To search records, write "${word}" in quotes, or key:${word}.`)
