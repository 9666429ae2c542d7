/**
 * Trials with a slip inside one of Kafka's nested formats. The broken value is put into a frame by the codec's encoder, so all
 * lengths and checksums around it are right. For tests and benchmarks only.
 */
import { concat, sameBytes, spliced } from '../bytes/byte-arrays.ts'
import { uvarintBytes } from '../bytes/varint.ts'
import { getApi } from '../catalog/apis.ts'
import { getMessage } from '../catalog/message-schemas.ts'
import { listRecordTypes, type RecordType } from '../catalog/record-types.ts'
import { int16Bytes } from '../diagnose/hypotheses/change-bytes.ts'
import type { Diagnosis } from '../diagnose/diagnosis.ts'
import { exampleFrame, sampleValue } from '../edit/samples.ts'
import { decodeAs, decodePlain } from '../frame/decode.ts'
import { encodeFrame } from '../frame/encode-frame.ts'
import type { Format } from '../frame/frame-spec.ts'
import type { Side } from '../frame/header.ts'
import { encodeMessage } from '../message/encode.ts'
import { encodeBatch } from '../records/encode.ts'
import type { StructValue } from '../schema/types.ts'
import { seededPick, type SoundFrame, type Trial } from './diagnosis-trials.ts'
import { rangeOf, type Slip } from './slip-trials.ts'

/** Puts values into a frame. */
export type Carrier = (values: readonly Uint8Array[]) => SoundFrame

export interface CarriedValue {
  readonly name: string
  readonly format: Format
  readonly bytes: Uint8Array
  readonly carry: Carrier
}

function frameOf(side: Side, api: string, version: number, body: StructValue): SoundFrame {
  const known = { side, apiKey: getApi(api)!.apiKey, version }
  const example = sampleValue(getMessage(getApi(api)![side]), version, 'example') as StructValue
  const header = { correlationId: 7, clientId: 'shop' }
  return { known, bytes: encodeFrame({ ...known, header, body: { ...example, ...body } }) }
}

const members = (values: readonly Uint8Array[], key: string): StructValue[] =>
  values.map((value, i) => ({ memberId: `member-${i}`, [key]: value }))

const described =
  (protocolType: string, key: string): Carrier =>
  (values) =>
    frameOf('response', 'DescribeGroups', 4, {
      groups: [{ groupId: 'shop', protocolType, members: members(values, key) }],
    })

export const subscriptionCarriers = (protocolType: string, name = 'range'): Carrier[] => [
  (values) =>
    frameOf('request', 'JoinGroup', 5, { protocolType, protocols: values.map((metadata) => ({ name, metadata })) }),
  (values) =>
    frameOf('response', 'JoinGroup', 9, { protocolType, protocolName: name, members: members(values, 'metadata') }),
  described(protocolType, 'memberMetadata'),
]

export const assignmentCarriers = (protocolType: string): Carrier[] => [
  (values) => frameOf('request', 'SyncGroup', 5, { protocolType, assignments: members(values, 'assignment') }),
  described(protocolType, 'memberAssignment'),
]

export function recordCarriers(topic: string, key: Uint8Array | null): Carrier[] {
  const batchOf = (values: readonly Uint8Array[]): Uint8Array =>
    encodeBatch({ baseTimestamp: 1_800_000_000_000n, records: values.map((value) => ({ key, value })) })
  return [
    (values) =>
      frameOf('request', 'Produce', 7, { topicData: [{ name: topic, partitionData: [{ records: batchOf(values) }] }] }),
    (values) =>
      frameOf('response', 'Fetch', 12, { responses: [{ topic, partitions: [{ records: batchOf(values) }] }] }),
  ]
}

/** An Envelope holds one request. */
export const inEnvelope: Carrier = ([requestData]) => frameOf('request', 'Envelope', 0, { requestData: requestData! })

const bodyOf = (name: string, version: number): Uint8Array =>
  encodeMessage(getMessage(name), version, sampleValue(getMessage(name), version, 'populated'))

const keyOf = (name: string): Uint8Array => concat([int16Bytes(getMessage(name).apiKey!), bodyOf(name, 0)])

function carriersOf({ name, kind, key, place }: RecordType): Carrier[] {
  if (name === 'ConsumerProtocolSubscription') return subscriptionCarriers('consumer')
  if (name === 'ConsumerProtocolAssignment') return assignmentCarriers('consumer')
  if (kind === 'coordinator-value') return recordCarriers(place.topic!, keyOf(key!))
  return kind === 'metadata' ? recordCarriers('__cluster_metadata', null) : []
}

function valuesOf(type: RecordType): CarriedValue[] {
  const { name, leading } = type
  const { validVersions, apiKey } = getMessage(name)
  const versions = Array.from({ length: validVersions!.hi + 1 }, (_, i) => i).slice(validVersions!.lo)
  return carriersOf(type).flatMap((carry) =>
    versions.map((version): CarriedValue => {
      const isFramed = leading === 'frame'
      const lead = isFramed ? concat([1, apiKey!, version].map(uvarintBytes)) : int16Bytes(version)
      const format = isFramed ? 'metadata-record-value' : (`value:${name}` as const)
      return { name: `${name} v${version}`, format, bytes: concat([lead, bodyOf(name, version)]), carry }
    }),
  )
}

/** Subscriptions, assignments and the values of Kafka's topics at each version, and forwarded requests. */
export const carriedValues = (): CarriedValue[] => [
  ...listRecordTypes()
    .filter(({ name }) => getMessage(name).validVersions)
    .flatMap(valuesOf),
  ...['CreateTopics', 'DeleteTopics', 'CreateAcls'].map((name): CarriedValue => {
    const api = getApi(name)!
    const bytes = exampleFrame(api, 'request', api.versions.hi).subarray(4)
    return { name, format: 'header+body', bytes, carry: inEnvelope }
  }),
]

/** The size of a tagged field that the schema knows, as if it were that of another value. */
export const staleTagSize: Slip = (layout, row) => {
  if (layout.shape(row).words !== 'tag.size' || layout.shape(row + 1).role !== 'field') return []
  const size = Number(layout.value(row))
  const stale = new Set([0, size - 1, size + 1, size + 10, size + 200])
  return [...stale].filter((one) => one !== size).map((one) => ({ ...rangeOf(layout, row), bytes: uvarintBytes(one) }))
}

/** The frames hold the same value `length` times. A draw is repeated if the broken value is a valid one too. */
export function* generateNestedTrials(
  values: readonly CarriedValue[],
  slip: Slip,
  length: number,
  count: number,
  seed: number,
): Generator<Trial> {
  const pick = seededPick(seed)
  for (let made = 0; made < count;) {
    const { name, format, bytes, carry } = pick(values)
    const layout = decodePlain(bytes, { format })
    const rows = Array.from({ length: layout.rowCount }, (_, row) => row).filter((row) => slip(layout, row).length > 0)
    if (rows.length === 0) continue
    const row = pick(rows)
    const value = spliced(bytes, [pick(slip(layout, row))])
    const { bytes: broken, known } = carry(Array.from({ length }, () => value))
    const { problems } = decodeAs(broken, { format: 'size+header+body', ...known })
    if (problems.every(({ severity, code }) => severity === 'info' || code === 'bad-utf8')) continue
    made++
    yield { ...carry(Array.from({ length }, () => bytes)), broken, mistakes: `${name} ${layout.path(row)}` }
  }
}

export function judgeNestedCause(
  { bytes, broken }: Trial,
  { rootCause, explanations: [best] }: Diagnosis,
): 'none' | 'right' | 'hedged' | 'sure' {
  if (!best?.fix || best.code !== rootCause?.code) return 'none'
  if (sameBytes(spliced(broken, best.fix.changes), bytes)) return 'right'
  return best.doubt ? 'hedged' : 'sure'
}