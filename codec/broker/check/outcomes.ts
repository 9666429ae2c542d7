/** The ways in which a check ends early, and the expectations of a single field that throw them. */
import { errorName } from '../../analysis/facts/frame-facts.ts'
import { sameBytes } from '../../bytes/byte-arrays.ts'
import { ERROR } from '../../catalog/api-keys.ts'
import { Field } from '../../rules/field.ts'
import { contentOf, exists, show } from '../../rules/response/breach.ts'
import type { Value } from '../../schema/types.ts'
import type { Exchange, Place } from './types.ts'

export const CODES = {
  ...ERROR,
  INVALID_TOPIC_EXCEPTION: 17,
  INCONSISTENT_GROUP_PROTOCOL: 23,
  INVALID_PARTITIONS: 37,
  INVALID_REPLICATION_FACTOR: 38,
  INVALID_CONFIG: 40,
  INVALID_TXN_STATE: 48,
  INVALID_TRANSACTION_TIMEOUT: 50,
  GROUP_ID_NOT_FOUND: 69,
  MEMBER_ID_REQUIRED: 79,
  UNSUPPORTED_ASSIGNOR: 112,
  MISMATCHED_ENDPOINT_TYPE: 114,
} as const

export interface FaultDetails {
  /** In place of the check's expectation, for a rule that is not its subject. */
  readonly expected?: string | undefined
  readonly at?: Field | Place | undefined
  readonly cause?: string | undefined
  /** Set if no client breaks. */
  readonly isMild?: boolean | undefined
  /** Set if it is beside the check's subject, so that later checks can rely on the check all the same. */
  readonly isSideIssue?: boolean | undefined
  /** Faults with the same key are one mistake, which is reported once. */
  readonly key?: string | undefined
  /** By default, the exchange of the field, or else the last one. */
  readonly exchange?: Exchange | undefined
  /** Set if the response is well-formed, but breaks a rule for all responses. */
  readonly isMismatch?: boolean | undefined
  readonly silence?: 'closed' | 'timeout' | 'unreachable' | undefined
}

/** The broker's mistake. The message says what came. */
export class Fault extends Error {
  constructor(
    actual: string,
    readonly details: FaultDetails = {},
  ) {
    super(actual)
  }

  with(details: FaultDetails): Fault {
    return new Fault(this.message, { ...this.details, ...details })
  }
}

/** This check cannot judge. The message is the reason, as a phrase. */
export class Skip extends Error {}

/** No further check can judge. */
export class Halt extends Skip {}

export function fail(actual: string, details?: FaultDetails): never {
  throw new Fault(actual, details)
}

export function skip(reason: string): never {
  throw new Skip(reason)
}

/** For a cause that the bytes do not prove. */
export const toGuess = (cause: string): string => `Likely: ${cause}`

/** For a request that differs from a passed one in one respect, which `cause` names. */
export const blame =
  (cause: string) =>
  (error: unknown): never => {
    throw error instanceof Fault
      ? error.with({ cause: [error.details.silence ? undefined : error.details.cause, cause].join(' ').trim() })
      : error
  }

/** Wrong values, each with the mistake that gives it; undefined stands for any. The first that fits is reported. */
export type Causes = readonly (readonly [wrong: number | undefined, cause: string])[]

export const findCause = (causes: Causes, value: number): string | undefined =>
  causes.find(([wrong]) => (wrong ?? value) === value)?.[1]

/** The wrong values of an int64 that is written in the wrong way. */
export function explainInt64(wanted: number): Causes {
  const view = new DataView(new ArrayBuffer(8))
  view.setBigInt64(0, BigInt(wanted), true)
  return [
    [Number(view.getBigInt64(0)), 'It is little-endian. Kafka is big-endian.'],
    [wanted * 2 ** 32, 'It is written as an int32, into the first four bytes of an int64.'],
  ]
}

export const served = (subject: string): Causes => [[undefined, `${subject}, but the response has an error.`]]

/** Holds if this version lacks the field. */
export function expectNumber(field: Field, wanted: number, causes: Causes = []): void {
  if (!exists(field) || field.number === wanted) return
  fail(`${field.name} is ${show(field)}, but should be ${wanted}.`, {
    at: field,
    cause: findCause([...causes, ...explainInt64(wanted)], field.number),
  })
}

const MAX_SHOWN_ELEMENTS = 10

/** A field's value, or a value that it should have. */
export function showValue(subject: Field | Value | undefined): string {
  if (subject instanceof Field) {
    const { layout, row, value, elements } = subject
    if (value === null || !['array', 'compactArray'].includes(layout.shape(row).code))
      return typeof value === 'string' ? show(subject) : showValue(value)
    const isPlain = elements.length <= MAX_SHOWN_ELEMENTS && elements.every((one) => one.value !== undefined)
    return isPlain ? `[${elements.map(showValue).join(', ')}]` : `an array of ${elements.length}`
  }
  if (typeof subject === 'string') return `“${subject}”`
  return typeof subject === 'object' || subject === undefined ? 'null' : String(subject)
}

/** Errors with which a sound broker enforces its settings. */
const OBSTACLES: Readonly<Record<string, string>> = {
  TOPIC_AUTHORIZATION_FAILED: 'permission denied',
  GROUP_AUTHORIZATION_FAILED: 'permission denied',
  CLUSTER_AUTHORIZATION_FAILED: 'permission denied',
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: 'permission denied',
  MESSAGE_TOO_LARGE: 'the batch exceeds the size limit of the topic, max.message.bytes',
  RECORD_LIST_TOO_LARGE: 'the batch exceeds the size limit of a segment, segment.bytes',
  NOT_ENOUGH_REPLICAS: 'the topic has too few in-sync replicas',
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: 'the topic has too few in-sync replicas',
  INVALID_TIMESTAMP: 'the topic refuses the time of this machine',
  INVALID_TOPIC_EXCEPTION: 'the broker refuses this topic',
  INVALID_REPLICATION_FACTOR: 'the cluster has too few brokers to create the topic',
  POLICY_VIOLATION: 'a policy of the broker forbids it',
  NOT_CONTROLLER: 'this broker is not the controller',
  INVALID_SESSION_TIMEOUT: 'the broker refuses a short session timeout, by group.min.session.timeout.ms',
  INVALID_TRANSACTION_TIMEOUT: 'the broker refuses the timeout, by transaction.max.timeout.ms',
  GROUP_MAX_SIZE_REACHED: 'the broker limits the size of a group',
  THROTTLING_QUOTA_EXCEEDED: 'a quota is exceeded',
}

const showError = (code: number): string => (code === 0 ? '0 (no error)' : `${code} (${errorName(code)})`)

/** AddPartitionsToTxn has its own name for the field. */
const errorOf = (struct: Field): Field => [struct.get('PartitionErrorCode')].find(exists) ?? struct.get('ErrorCode')

export function skipIfRefused(struct: Field, cause?: Fault): void {
  const name = errorName(errorOf(struct).number)
  if (name in OBSTACLES) throw new Skip(`${OBSTACLES[name]!}: ${name}`, { cause })
}

function expectCode(struct: Field, wanted: number, causes: Causes, isExact: boolean): void {
  const field = errorOf(struct)
  if (!exists(field) || field.number === wanted) return
  const fault = new Fault(`${field.name} is ${showError(field.number)}, but should be ${showError(wanted)}.`, {
    at: field,
    cause: findCause(causes, field.number),
    isMild: !isExact && field.number !== 0,
  })
  skipIfRefused(struct, fault)
  throw fault
}

export const expectOk = (struct: Field, causes: Causes = []): void => expectCode(struct, 0, causes, true)

/** Another error than Kafka's only warns, since it still tells the client that something is wrong. */
export const expectError = (struct: Field, name: keyof typeof CODES, causes: Causes): void =>
  expectCode(struct, CODES[name], causes, false)

/** For an error on whose exact code clients act. `reaction` says how. */
export const expectExactError = (struct: Field, name: keyof typeof CODES, reaction: string): void =>
  expectCode(struct, CODES[name], [[undefined, reaction]], true)

export const hasCode = (struct: Field, ...names: readonly (keyof typeof CODES)[]): boolean =>
  names.some((name) => errorOf(struct).number === CODES[name])

/** Holds if this version lacks the field. */
export function expectText(field: Field, wanted: string | null, details: FaultDetails = {}): void {
  if (exists(field) && field.value !== wanted)
    fail(`${field.name} is ${show(field)}, but should be ${wanted === null ? 'null' : `“${wanted}”`}.`, {
      at: field,
      ...details,
    })
}

export function expectBytes(field: Field, wanted: Uint8Array, cause: string): void {
  const bytes = contentOf(field) ?? new Uint8Array()
  if (sameBytes(bytes, wanted)) return
  const actual = bytes.length === 0 ? 'is empty' : 'has other bytes'
  fail(`${field.name} ${actual}, but should have the ${wanted.length} bytes that were sent.`, { at: field, cause })
}

export const findElement = (array: Field, key: string, value: unknown): Field | undefined =>
  array.elements.find((element) => element.get(key).value === value)

/** The result for a partition, in a response about one topic. */
export function findPartition(topics: Field, index: number): Field {
  const results = topics.elements.flatMap((topic) => [
    ...topic.get('Partitions').elements,
    ...topic.get('PartitionResponses').elements,
    ...topic.get('ResultsByPartition').elements,
  ])
  const isWanted = (result: Field): boolean =>
    ['PartitionIndex', 'Index', 'Partition'].some((name) => result.get(name).number === index)
  return results.find(isWanted) ?? fail(`Partition ${index} is missing from the response.`, { at: topics })
}
