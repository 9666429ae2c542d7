/** One result of a rule, such as an error of one client, before the log has decided which incident it belongs to. */
import type { Micros } from '../../conversation/units.ts'
import type { FrameFacts } from '../facts/frame-facts.ts'
import type { ClusterModel } from '../model/model.ts'
import type { Session } from '../model/parties.ts'
import type { FindingCode } from './codes.ts'
import type { Occurrence, Position, RuleResult, ScopedFinding } from './finding.ts'
import { Scope } from './scope.ts'

export interface Symptom extends ScopedFinding {
  readonly result: RuleResult
  /** Without those that live traffic has dropped. */
  readonly frames: readonly Position[]
  /** Its number among the symptoms of its code, from 1. */
  number: number
  cause: string | null
}

export interface Traffic {
  readonly model: ClusterModel
  readonly factsOf: (frame: number) => FrameFacts | undefined
}

export const locate = ({ list }: ClusterModel, position: Position): Occurrence =>
  position < 0 ? { connection: ~position, frame: -1 } : { connection: list.connection(position), frame: position }

export const sessionAt = (model: ClusterModel, position: Position): Session =>
  model.parties.sessionOf(locate(model, position).connection)

/** Fills in the defaults. Undefined if none of its frames is left. */
export function toSymptom(
  { model, factsOf }: Traffic,
  code: FindingCode,
  result: RuleResult,
  number = 0,
): Symptom | undefined {
  const { list } = model
  const timeOf = (position: Position): Micros =>
    position < 0 ? (list.connections[~position]!.time ?? 0) : list.time(position)
  const frames =
    list.first === 0 ? result.frames : result.frames.filter((position) => position < 0 || position >= list.first)
  if (frames.length === 0) return undefined
  const session = sessionAt(model, frames[0]!)
  const { severity, outcome, advice, error, client = session.client } = result
  let scope: Scope | undefined
  return {
    result,
    frames,
    number,
    code,
    cause: null,
    severity,
    outcome,
    advice,
    error,
    client,
    session,
    subject: result.subject ?? { kind: 'client', name: client },
    start: result.start ?? frames.reduce((min, position) => Math.min(min, timeOf(position)), Infinity),
    end: result.end ?? frames.reduce((max, position) => Math.max(max, timeOf(position)), -Infinity),
    get scope() {
      return (scope ??= new Scope(model, factsOf, session.party, frames, result.targets))
    },
  }
}
