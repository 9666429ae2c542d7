/** What the Sequence tab shows beside its diagram: the state after a step, and the subjects that can be followed. */
import {
  type ConversationAnalysis,
  type Followed,
  framesOf,
  type ModelState,
  stateAfter,
  type StateOptions,
} from '../../../codec/index.ts'

export interface Followable extends Followed {
  /** For a finding: what happened. */
  readonly title?: string
}

export interface StepQuery extends Pick<StateOptions, 'partition' | 'range' | 'maxCells'> {
  /** The frame after which the state is computed. */
  readonly frame: number
  /** The first frame of the step's exchange; -1 for a fold or a close. */
  readonly exchange: number
  /** Whether the step is both request and response. */
  readonly isWhole: boolean
  readonly followed: Followed | undefined
}

export interface StepState extends ModelState {
  /** The frame after which this state holds. */
  readonly frame: number
  /** The groups, transactions and partitions that the step concerns. */
  readonly subjects: readonly Followed[]
}

const MAX_STEP_SUBJECTS = 6
/** The limit for each kind of subject. The filter finds the others, and a step then offers them. */
const MAX_FOLLOWABLES = 100

export function stateAt(analysis: ConversationAnalysis, query: StepQuery): StepState {
  const { frame, exchange, isWhole, followed, ...options } = query
  const { list, notes } = analysis
  const frames = exchange < 0 ? [] : isWhole ? [frame, list.partner(frame)].filter((one) => one >= list.first) : [frame]
  return {
    ...stateAfter(notes.model, frames, { ...options, after: frame, followed }),
    frame,
    subjects: exchange < 0 ? [] : subjectsOf(analysis, exchange),
  }
}

function subjectsOf(analysis: ConversationAnalysis, exchange: number): Followed[] {
  const { list, changes, notes } = analysis
  const { groups, transactions, parties } = notes.model
  const { group } = parties.sessionOf(list.connection(exchange)).party
  const names = new Set([...(analysis.factsOf(exchange)?.groups ?? []), ...(group === undefined ? [] : [group])])
  const partitions = new Set<string>()
  for (const frame of framesOf(list, exchange))
    changes.forEachMention(frame, (one) => (typeof one === 'string' ? names.add(one) : partitions.add(one.name)))
  return [
    ...[...names].map((name): Followed => ({
      kind: transactions.all.has(name) && !groups.all.has(name) ? 'transaction' : 'group',
      name,
    })),
    ...[...partitions].map((name): Followed => ({ kind: 'partition', name })),
  ].slice(0, MAX_STEP_SUBJECTS)
}

export function followablesOf({ notes, inspection }: ConversationAnalysis): Followable[] {
  const { groups, transactions, partitions } = notes.model
  const named = (kind: Followed['kind'], names: Iterable<string>): Followable[] =>
    [...new Set(names)]
      // Kafka's own topics come last.
      .sort(
        (a, b) =>
          Number(a.startsWith('__')) - Number(b.startsWith('__')) || a.localeCompare(b, 'en', { numeric: true }),
      )
      .slice(0, MAX_FOLLOWABLES)
      .map((name) => ({ kind, name }))
  const all = [...partitions]
  return [
    ...named('group', [...groups.all.keys(), ...all.flatMap((one) => [...(one.groups?.keys() ?? [])])]),
    ...named('transaction', transactions.all.keys()),
    ...named(
      'partition',
      all.map(({ name }) => name),
    ),
    ...inspection.findings
      .report()
      .slice(0, MAX_FOLLOWABLES)
      .map(({ id, what }): Followable => ({ kind: 'finding', name: id, title: what })),
  ]
}
