/** Maps fields and topics to the nested formats that they hold. A field's format can depend on the fields before it. */
import { concat } from '../bytes/byte-arrays.ts'
import { int32At, uint16At } from '../bytes/numbers.ts'
import { listRecordTypes } from '../catalog/record-types.ts'
import { CONNECT_ASSIGNMENT, CONNECT_METADATA, MIRROR_TOPICS } from './framework-formats.ts'
import type { NestedFormat, Surroundings } from './nested-format.ts'
import { isPlainText, readsToEnd } from './row-helpers.ts'
import { keyFormat, METADATA_RECORD, REMOTE_LOG_RECORD, schemaFormat } from './catalog-formats.ts'

/** Fields whose values are remembered, because the format of later fields depends on them. */
export const CONTEXT_FIELDS = new Set([
  'ProtocolType',
  'protocolType',
  'ProtocolName',
  'ProtocolData',
  'protocol',
  'Name',
  'Topic',
  'TopicId',
  'CompressionType',
])

/** The nested format in a field. If it is not `sure`, it is opened only if the bytes can be read to their end. */
export interface FieldFormat {
  readonly format: NestedFormat
  readonly sure: boolean
  /** Whether no other format is possible. Then wrong bytes are opened too, to show what is wrong. */
  readonly certain?: boolean
  /** Whether it is never opened by itself, but is offered to fill the field with. */
  readonly isOnlyOffered?: boolean
  /** For one that is not `sure`: whether bytes that cannot be read to their end still show the format. */
  readonly recognises?: (content: Uint8Array) => boolean
}

/** The nested formats of fields, by the field's path in its schema. Of several, the first that fits is opened. */
export type FieldFormats = Readonly<
  Record<string, (around: Surroundings) => FieldFormat | readonly FieldFormat[] | undefined>
>

/** The fields of records.json, by path. The protocol type of a group says which format its fields have. */
export function buildFieldFormats(more: FieldFormats): FieldFormats {
  const fields: Record<string, FieldFormats[string]> = {}
  for (const type of listRecordTypes().filter(({ name }) => name !== 'SubscriptionInfoData'))
    for (const path of type.place.fields ?? []) {
      const format = schemaFormat(type.name)
      const connect = type.name.endsWith('Assignment') ? CONNECT_ASSIGNMENT : CONNECT_METADATA
      fields[path] = type.name.startsWith('ConsumerProtocol')
        ? (around) => groupFormats({ consumer: format, connect }, around)
        : () => ({ format, sure: true })
    }
  return { ...fields, ...more }
}

/**
 * The name of the assignor, from a field before its bytes: members offer protocols by name, and a described group has
 * the chosen one.
 */
const assignorOf = (around: Surroundings): unknown =>
  ['Name', 'ProtocolName', 'ProtocolData', 'protocol']
    .map((name) => around.get(name))
    .find((name) => name !== undefined)

/**
 * The format of an assignor's data in a subscription. If the assignor is not known, it is recognized from the bytes.
 */
export function userData(byAssignor: Readonly<Record<string, NestedFormat>>): FieldFormats[string] {
  return (around) => {
    const assignor = assignorOf(around)
    const named = typeof assignor === 'string' && Object.hasOwn(byAssignor, assignor) ? byAssignor[assignor] : undefined
    if (named) return { format: named, sure: true }
    return Object.entries(byAssignor).map(([name, format]) => ({
      format,
      sure: false,
      isOnlyOffered: name !== 'stream',
    }))
  }
}

/** Old versions do not have the protocol type; then the format is recognized from the bytes. */
function groupFormats(byType: Readonly<Record<string, NestedFormat>>, around: Surroundings): FieldFormat[] {
  const type = around.get('ProtocolType') ?? around.get('protocolType') ?? undefined
  const sure = type !== undefined
  if (typeof type === 'string' && !Object.hasOwn(byType, type))
    return Object.values(byType).map((format) => ({ format, sure: false, isOnlyOffered: true }))
  return Object.entries(byType).flatMap(([name, format]) =>
    sure && name !== type
      ? []
      : { format, sure, certain: sure, recognises: (bytes) => lacksOnlyUserData(format, bytes) },
  )
}

const NULL_BYTES = Uint8Array.of(0xff, 0xff, 0xff, 0xff)
/** The version, the number of topics, and the length of the first name. */
const FIRST_NAME_AT = 8

/** Whether bytes name a topic, and end exactly where the UserData of a consumer's assignment begins. */
function lacksOnlyUserData(format: NestedFormat, bytes: Uint8Array): boolean {
  if (format.name !== 'ConsumerProtocolAssignment' || bytes.length <= FIRST_NAME_AT || bytes[0] !== 0) return false
  const name = bytes.subarray(FIRST_NAME_AT, FIRST_NAME_AT + uint16At(bytes, FIRST_NAME_AT - 2))
  const namesTopic = int32At(bytes, 2) > 0 && name.length > 0 && isPlainText(name)
  return namesTopic && readsToEnd(format, concat([bytes, NULL_BYTES]))
}

/** The topic of KRaft's metadata log has this id in every cluster (Kafka class Uuid, METADATA_TOPIC_ID). */
export const METADATA_TOPIC_ID = 'AAAAAAAAAAAAAAAAAAAAAQ'

/** The formats of the keys and values of a topic's records. */
export interface RecordFormats {
  readonly key?: NestedFormat
  /** By the first int16 of the key; -1 if there is none. */
  readonly value: (keyType: number, key?: Uint8Array | null) => NestedFormat | undefined
  /**
   * Whether applications can have a topic of this name too. Then only keys and values that fit the format are opened.
   */
  readonly isGuess?: boolean
}

/** The type of a record, from its key: the first int16, or in a control key the one after the version. -1 without one. */
export function keyTypeOf(formats: RecordFormats, key: Uint8Array | null): number {
  const at = formats.key?.name === 'ControlRecordTypeSchema' ? 2 : 0
  return key && key.length >= at + 2 ? ((key[at]! << 24) >> 16) | key[at + 1]! : -1
}

export const COORDINATOR_TOPICS = ['__consumer_offsets', '__transaction_state', '__share_group_state']

/** The topics whose records have a known format. */
export const KNOWN_TOPICS: readonly string[] = [...COORDINATOR_TOPICS, '__cluster_metadata', '__remote_log_metadata']

/** The topic of records, from the fields before them. */
export function topicOf(around: Surroundings): string | undefined {
  const name = around.get('Topic') ?? around.get('Name')
  if (typeof name === 'string' && topicFormats(name)) return name
  return around.get('TopicId') === METADATA_TOPIC_ID ? '__cluster_metadata' : undefined
}

const onlyWhole = (format: NestedFormat): NestedFormat => ({ ...format, fits: (bytes) => readsToEnd(format, bytes) })

const MIRRORED = MIRROR_TOPICS.map(({ name, key, value }) => {
  const [keyFormatIfWhole, valueFormatIfWhole] = [onlyWhole(key), onlyWhole(value)]
  const formats: RecordFormats = {
    key: keyFormatIfWhole,
    value: (_, bytes) => (bytes && keyFormatIfWhole.fits(bytes) ? valueFormatIfWhole : undefined),
    isGuess: true,
  }
  return { name, formats }
})

/** The formats of a topic of Kafka or MirrorMaker; undefined for that of an application. */
export const topicFormats = (topic: string | null | undefined): RecordFormats | undefined =>
  typeof topic === 'string' && topic !== 'control' ? recordFormats(topic) : undefined

/** `topic` is a topic, or `control` for the records of a control batch. */
export function recordFormats(topic: string): RecordFormats | undefined {
  if (topic === '__cluster_metadata') return { value: () => METADATA_RECORD }
  if (topic === '__remote_log_metadata') return { value: () => REMOTE_LOG_RECORD }
  if (topic === 'control') {
    const byType = listRecordTypes().find(({ name }) => name === 'ControlRecordTypeSchema')?.valueByRecordType ?? {}
    return {
      key: keyFormat(topic),
      value: (keyType) => {
        const name = byType[keyType]
        return name === undefined ? undefined : schemaFormat(name)
      },
    }
  }
  if (!COORDINATOR_TOPICS.includes(topic)) return MIRRORED.find(({ name }) => name.test(topic))?.formats
  return {
    key: keyFormat(topic),
    value: (keyType) => {
      const found = listRecordTypes().find(
        (type) => type.kind === 'coordinator-value' && type.place.topic === topic && type.recordType === keyType,
      )
      return found && schemaFormat(found.name)
    },
  }
}
