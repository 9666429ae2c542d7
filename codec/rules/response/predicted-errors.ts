/** The errors that the verdict predicts for a request, and which of its elements get them. */
import type { Layout } from '../../layout/layout.ts'
import type { Field } from '../field.ts'
import { VERSION_CODES } from '../frame-rules.ts'
import { type Reaction, resolveReaction } from '../reaction.ts'
import type { BrokerRule } from '../rule.ts'
import { judgeLayout } from '../verdict.ts'
import { checkFields } from '../violations.ts'

export interface Prediction {
  readonly error: string
  /** Of two, a broker reports the lower. */
  readonly rank: number
}

export class PredictedErrors {
  /** What brokers do with the request. Undefined if they accept it, or only refuse its version. */
  readonly reaction: Reaction | undefined
  /** By the row of the field that breaks a rule. */
  readonly #at = new Map<number, Prediction>()
  /** By that row and each row around it. */
  readonly #within = new Map<number, Prediction>()

  constructor(
    private readonly request: Layout,
    decompressed: readonly Layout[],
  ) {
    const { violations, malformed } = judgeLayout(request, decompressed)
    if (violations.some(({ code, reaction }) => reaction && VERSION_CODES.includes(code))) return
    const ofProblem = malformed?.reaction.kind === 'tolerated' ? undefined : malformed
    const reactions = [...violations.map((one) => one.reaction), ...violations.map((one) => one.byDefault?.reaction)]
    this.reaction = ofProblem?.reaction ?? reactions.find(Boolean)
    if (ofProblem)
      this.#add(request.row(ofProblem.problem.path.replace(/(?<=\.Records)\..*/, '')), ofProblem.reaction, -1)
    const breaches: [BrokerRule, Field][] = []
    const rules = [...checkFields(request, decompressed, (...breach) => breaches.push(breach)).keys()]
    // A limit comes after the rules that hold for every broker.
    const rankOf = (rule: BrokerRule): number => rules.indexOf(rule) + (rule.setting === undefined ? 0 : rules.length)
    for (const [rule, { row }] of breaches) this.#add(row, resolveReaction(request, rule), rankOf(rule))
  }

  #add(row: number, reaction: Reaction | undefined, rank: number): void {
    if (reaction?.error === undefined || row < 0) return
    const prediction = { error: reaction.error, rank }
    this.#at.set(row, findFirst([this.#at.get(row), prediction])!)
    for (const outer of this.request.lineage(row))
      this.#within.set(outer, findFirst([this.#within.get(outer), prediction])!)
  }

  /** For structs of the request: a mistake inside them or in the structs around them, but not in a sibling. */
  find(structs: readonly Field[]): Prediction | undefined {
    const { request } = this
    if (this.#within.size === 0) return undefined
    const listAround = (row: number): number[] => request.lineage(row).filter((outer) => request.shape(outer).struct)
    return findFirst(
      structs.flatMap(({ row }) => [
        this.#within.get(row),
        ...listAround(row).map((outer) => this.findOutsideElements(outer)),
      ]),
    )
  }

  /** For the row of a struct: a mistake that is in none of the elements of its arrays. */
  findOutsideElements(row: number): Prediction | undefined {
    const { request } = this
    const isArray = (child: number): boolean => request.shape(child).field?.type.kind === 'array'
    return findFirst(request.children(row).map((child) => (isArray(child) ? this.#at : this.#within).get(child)))
  }
}

export const findFirst = <T extends Pick<Prediction, 'rank'>>(all: readonly (T | undefined)[]): T | undefined =>
  all.reduce((first, one) => (one && (!first || one.rank < first.rank) ? one : first), undefined)
