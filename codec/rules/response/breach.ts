/** What the rules for a response read, and how they report. */
import { quotedText } from '../../bytes/visible-text.ts'
import { apiName } from '../../catalog/api-keys.ts'
import type { Field } from '../field.ts'

/** A struct of the response, and what asks for it in the request. */
export interface Pair {
  /** The name of the API. */
  readonly api: string
  readonly response: Field
  /** Undefined if the request does not name it exactly once, as in a fetch session. */
  readonly asked: Field | undefined
  /** The request's body. */
  readonly request: Field
}

export interface Breach {
  readonly field: Field
  /** What is wrong, as a sentence with the values. */
  readonly title: string
  /** The rule, without values. */
  readonly rule: string
  /** A few words for the field's row. */
  readonly label: string
  /** The field of the request that it contradicts. By default, the element that asks for the struct. */
  readonly asked?: Field | undefined
  /** Only for the rules that a lone frame gets as remarks, and for a response that is decoded in another version. */
  readonly code?: 'correlation-id' | 'null-records' | 'nothing-whole' | 'response-version'
  /** Set if Kafka can send the same when its log changes while it builds the response: how likely that is the cause. */
  readonly race?: 'likely' | 'unlikely' | undefined
  /** Set if no producer or consumer acts on the wrong value. */
  readonly isHarmless?: boolean
}

export type Report = (breach: Breach) => void
export type StructRule = (pair: Pair, report: Report) => void

/** Rules by the name of a field. They apply to every struct that has this field and reports no error. */
export type RulesByField = Readonly<Record<string, StructRule>>

const CLIENT_APIS = new Set(
  `ApiVersions SaslHandshake SaslAuthenticate Metadata FindCoordinator
   Produce InitProducerId AddPartitionsToTxn AddOffsetsToTxn TxnOffsetCommit EndTxn
   Fetch ListOffsets OffsetForLeaderEpoch OffsetCommit OffsetFetch JoinGroup SyncGroup Heartbeat
   ConsumerGroupHeartbeat StreamsGroupHeartbeat ShareGroupHeartbeat ShareFetch ShareAcknowledge`.split(/\s+/),
)

/** Whether producers or consumers act on the responses of this API. */
export const isClientApi = (apiKey: number): boolean => CLIENT_APIS.has(apiName(apiKey))

/** Marks all that a rule reports as harmless. */
export const harmless =
  (check: StructRule): StructRule =>
  (pair, report) =>
    check(pair, (breach) => report({ ...breach, isHarmless: true }))

export const exists = ({ row }: Field): boolean => row >= 0

export const hasError = (struct: Field): boolean => Boolean(struct.get('ErrorCode').number)

/** The bytes of a field without their length, and not copied. */
export const contentOf = (field: Field): Uint8Array | null | undefined =>
  exists(field) ? field.layout.content(field.row) : undefined

const MAX_QUOTED_LENGTH = 60

/** A number, or a string in quotes. */
export function show({ value }: Field): string {
  if (typeof value === 'string') return `“${quotedText(value, MAX_QUOTED_LENGTH).slice(1, -1)}”`
  return typeof value === 'number' || typeof value === 'bigint' ? String(value) : 'null'
}

/** For a value that is wrong in itself. */
export const wrongValue = (field: Field, label: string, rule: string): Breach => ({
  field,
  title: `${field.name} is ${show(field)}.`,
  label,
  rule,
})
