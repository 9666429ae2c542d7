/** The evidence of a finding: up to four steps, each with a title, one sentence and the fields or connection events that prove it. */
import { getApi } from '../../catalog/apis.ts'
import type { FrameIndex, Micros } from '../../conversation/units.ts'
import { messageOf } from '../../frame/header.ts'
import { resolveMessage } from '../../schema/resolve.ts'
import type { FieldSchema, ResolvedField } from '../../schema/types.ts'
import { inRange } from '../../schema/versions.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import { fieldPath, type FieldRef } from '../model/observed.ts'
import type { Session } from '../model/parties.ts'

interface FrameProof {
  readonly frame: FrameIndex
  readonly paths: readonly string[]
}

interface EventProof {
  readonly session: Session
  readonly event: 'open' | 'close'
}

interface TimeProof {
  readonly frame: FrameIndex
}

type Proof = FrameProof | TimeProof | FieldRef | EventProof

/** What does not apply is false or undefined, and is left out. */
type Optional<Item> = Item | false | undefined

/** A step as a rule gives it. Steps are sorted by time, so its text must not depend on the order in which they are given. */
export interface Claim {
  /** A few words, without a full stop. */
  readonly title: string
  readonly text: string
  readonly proofs: readonly Optional<Proof>[]
}

export type Claims = readonly Optional<Claim>[]

export const step = (title: string, text: string, ...proofs: readonly Optional<Proof>[]): Claim => ({
  title,
  text,
  proofs,
})

/** Without a path, it is the frame itself that proves something. A frame of -1 is left out. */
export const inFrame = (frame: number, ...paths: readonly Optional<string>[]): Proof => ({
  frame,
  paths: paths.filter((path) => typeof path === 'string'),
})

/** A frame that proves something by its time alone, and so by none of its fields. */
export const byTime = (frame: number): Proof => ({ frame })

/** The attempt to open a connection, whether it succeeded or not. */
export const openingOf = (session: Session): Proof => ({ session, event: 'open' })

/** It is left out if the connection has not closed. */
export const closeOf = (session: Session): Proof => ({ session, event: 'close' })

/** The first and the last of a series. */
export const endsOf = <Item>(items: readonly Item[]): Item[] =>
  items.length > 2 ? [items[0]!, items.at(-1)!] : [...items]

export interface ConnectionEvent {
  readonly connection: number
  readonly kind: 'opened' | 'refused' | 'unanswered' | 'closed' | 'reset'
  /** The side that acted, or failed to. */
  readonly by: 'client' | 'broker'
  readonly time: Micros
}

export interface EvidenceStep {
  readonly title: string
  readonly text: string
  /** Each frame once, with the paths of its fields. */
  readonly frames: readonly FrameProof[]
  readonly events: readonly ConnectionEvent[]
}

export const MAX_STEPS = 4
const MAX_PROOFS = 8

/** Live traffic drops its oldest frames, and with them the steps that have no other proof. */
export function resolveEvidence(list: FrameList, claims: Claims): EvidenceStep[] {
  return claims
    .flatMap((claim) => (claim ? resolveStep(list, claim) : []))
    .filter(({ frames, events }) => frames.length + events.length > 0)
    .slice(0, MAX_STEPS)
}

/** One step with the proofs of several, under the title of the last. */
export function joinSteps(steps: readonly EvidenceStep[], text: string): EvidenceStep {
  const byFrame = Map.groupBy(
    steps.flatMap(({ frames }) => frames),
    ({ frame }) => frame,
  )
  const frames = [...byFrame].map(([frame, all]) => ({ frame, paths: [...new Set(all.flatMap(({ paths }) => paths))] }))
  return { title: steps.at(-1)!.title, text, frames, events: steps.flatMap(({ events }) => events) }
}

/** The times of a step's proofs. */
export const timesOfStep = (list: FrameList, { frames, events }: EvidenceStep): number[] => [
  ...frames.map(({ frame }) => list.time(frame)),
  ...events.map(({ time }) => time),
]

/** Sorts steps by their earliest proofs, which is the order of their first arrows. Without times, the rule's order stays. */
export function inOrderOfTime(list: FrameList, steps: readonly EvidenceStep[]): readonly EvidenceStep[] {
  const startOf = (one: EvidenceStep): number => Math.min(...timesOfStep(list, one))
  return list.hasTimes ? [...steps].sort((a, b) => startOf(a) - startOf(b)) : steps
}

function resolveStep(list: FrameList, { title, text, proofs }: Claim): EvidenceStep {
  const byFrame = new Map<number, Set<string>>()
  const events: ConnectionEvent[] = []
  for (const proof of proofs.slice(0, MAX_PROOFS)) {
    if (!proof) continue
    if ('session' in proof) events.push(...toEvents(proof))
    else if (proof.frame >= list.first) {
      const paths = 'paths' in proof ? [...proof.paths] : []
      if ('field' in proof) paths.push(fieldPath(list, proof))
      byFrame.set(proof.frame, new Set([...(byFrame.get(proof.frame) ?? []), ...paths]))
    }
  }
  const isWhole = (frame: number): boolean => proofs.some((one) => one && 'paths' in one && one.frame === frame)
  const frames = [...byFrame].map(([frame, paths]) => ({
    frame,
    paths: paths.size > 0 || !isWhole(frame) ? [...paths] : identifyingFields(list, frame),
  }))
  return { title, text, frames, events }
}

const SUBJECT_TYPES: readonly (string | undefined)[] = ['topicName', 'groupId', 'transactionalId']

/** The response that ends a rebalance names no group, but its result. */
const GROUP_EPOCHS: readonly string[] = ['GenerationId', 'MemberEpoch']

const namesSubject = ({ entityType, fields }: FieldSchema): boolean =>
  SUBJECT_TYPES.includes(entityType) || fields?.some(namesSubject) === true

/** Such as the transactional id of a Produce request, which is usually null. */
const isOptional = ({ nullable, type, tag }: ResolvedField): boolean => tag >= 0 || (nullable && type.kind === 'string')

/** For a frame that proves something by being there: a request's API, and what it is about. There may be none. */
function identifyingFields(list: FrameList, frame: number): string[] {
  if (list.kind(frame) !== 'message') return ['size']
  const side = list.isResponse(frame) ? 'response' : 'request'
  const id = side === 'response' ? [] : ['header.apiKey']
  const [api, version] = [getApi(list.apiKey(frame)), list.version(frame)]
  if (!api || !inRange(api.versions, version)) return id
  const { fields } = resolveMessage(messageOf(api, side), version)
  const subject = fields.find((field) => namesSubject(field.schema) && !isOptional(field))
  const shown = subject ?? fields.find(({ name }) => GROUP_EPOCHS.includes(name))
  return shown ? [...id, `body.${shown.name}`] : id
}

function toEvents({ session: { connection }, event }: EventProof): ConnectionEvent[] {
  const { index, failure, closed, time = 0 } = connection
  if (event === 'open')
    return [{ connection: index, kind: failure ?? 'opened', by: failure ? 'broker' : 'client', time }]
  return closed
    ? [{ connection: index, kind: closed.reset ? 'reset' : 'closed', by: closed.by, time: closed.time }]
    : []
}

/** Ranks partitions by where these texts first name them. Those that they do not name come last. */
export function rankByMention(texts: readonly string[]): (name: string) => number {
  const words = new Set(
    texts
      .join(' ')
      .match(/[\w.-]+/g)
      ?.map((word) => word.replace(/\.$/, '')),
  )
  const ranks = new Map([...words].map((word, i) => [word, i]))
  return (name) => ranks.get(name) ?? ranks.size
}

/** The text of a finding whose sentences are those of its steps. */
export const sentences = (claims: Claims): string => claims.flatMap((claim) => (claim ? claim.text : [])).join(' ')
