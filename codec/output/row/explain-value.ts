/** What the value of a row means: a name and sentences. Nothing if that only repeats the value. */
import type { Layout } from '../../layout/layout.ts'
import { meaningOf } from './meaning.ts'
import { meaningsOf, valueMeaningOf } from './value-meaning.ts'

export interface ValueExplanation {
  /** `NOT_LEADER_OR_FOLLOWER`, `30 s`, `offset 12`. */
  readonly name: string
  /** Its description; empty without one. */
  readonly about: string
}

/** The name and description of a row's value, or undefined. */
export function explainValue(layout: Layout, row: number): ValueExplanation | undefined {
  const entry = valueMeaningOf(layout, row)
  if (entry?.quiet === true) return undefined
  const name = meaningOf(layout, row) ?? entry?.name
  if (name === undefined) return undefined
  const sentences = entry?.about === undefined ? [] : [entry.about]
  if (entry !== undefined && meaningsOf(layout, row)?.table === 'errors')
    sentences.push(entry.retriable === true ? 'Retriable.' : 'Not retriable.')
  return { name, about: sentences.join(' ') }
}
