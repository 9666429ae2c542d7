/** Turns the entries of a broker's request log into the frames that they describe. */
import { EncodeError } from '../../bytes/encode-error.ts'
import { API, ERROR } from '../../catalog/api-keys.ts'
import { getApi } from '../../catalog/apis.ts'
import { encodeWithHoles } from '../../frame/encode-frame.ts'
import { messageOf } from '../../frame/header.ts'
import type { Side } from '../../frame/header.ts'
import { atVersion } from '../../input/logs/at-version.ts'
import { findFormerKey } from '../../input/logs/former-names.ts'
import type { InputHole, RequestLogEntry } from '../../input/model/parsed-input.ts'
import { fromKafkaJson } from '../../message/kafka-json.ts'
import { missing } from '../../message/missing.ts'
import { encodeRecords } from '../../records/record-set.ts'
import { resolveMessage } from '../../schema/resolve.ts'
import type { ResolvedField, ResolvedMessage, ResolvedStruct, ResolvedType, Value } from '../../schema/types.ts'
import { describe } from '../../bytes/scalars.ts'

/** One frame of an entry. */
export interface LoggedFrame {
  readonly side: Side
  readonly apiKey: number
  readonly version: number
  readonly bytes: Uint8Array
  /** Paths of records that the log leaves out (it has at most their size). The frame has an empty batch there. */
  readonly leftOut: readonly string[]
  /** Only for a body that the log withholds or lacks. The bytes then have none of its fields. */
  readonly holes?: readonly InputHole[]
}

/** The request, and the response where the entry has one. Rejects with EncodeError for an entry without an API and version, or one that does not fit its schema. */
export async function encodeLogEntry(entry: RequestLogEntry): Promise<LoggedFrame[]> {
  const given = isObject(entry.requestHeader) ? entry.requestHeader : {}
  const { requestApiKey, requestApiVersion, correlationId = 0, clientId = null } = given
  const api = typeof requestApiKey === 'number' ? getApi(requestApiKey) : undefined
  if (!api) throw new EncodeError('requestHeader.requestApiKey', 'the key of an API', describeFound(requestApiKey))
  const { versions, apiKey } = api
  if (typeof requestApiVersion !== 'number' || requestApiVersion < versions.lo || requestApiVersion > versions.hi)
    throw new EncodeError(
      'requestHeader.requestApiVersion',
      `${String(versions.lo)} to ${String(versions.hi)}`,
      describeFound(requestApiVersion),
    )
  const emptyBatch = await encodeRecords([{ records: [] }])
  // A broker cannot parse an ApiVersions request that is newer than itself. It logs an empty one, and responds in v0.
  const isTooNew =
    apiKey === API.ApiVersions && isObject(entry.response) && entry.response.errorCode === ERROR.UNSUPPORTED_VERSION
  const frameOf = (side: Side, json: unknown): LoggedFrame => {
    const version = isTooNew && side === 'response' && !hasKey(json, 'throttleTimeMs') ? 0 : requestApiVersion
    const message = resolveMessage(messageOf(api, side), version)
    const leftOut: string[] = []
    const context = { message: message.schema.name, emptyBatch, leftOut }
    const isUnparsed = isTooNew && side === 'request' && !hasKey(json, 'clientSoftwareName')
    const body = isUnparsed ? omitFields(message) : readBody(message, version, json, context)
    const header = (side === 'request' ? { correlationId, clientId } : { correlationId }) as Value
    const { bytes, holes } = encodeWithHoles({ side, apiKey, version, header, body })
    return { side, apiKey, version, bytes, leftOut, ...(holes.length > 0 && { holes }) }
  }
  if (entry.side) return [frameOf(entry.side, entry[entry.side])]
  const request = frameOf('request', entry.request)
  // For a request without a response, Kafka 3 logs an empty string and Kafka 4 null.
  const hasResponse = (entry.response ?? '') !== ''
  return hasResponse ? [request, frameOf('response', entry.response)] : [request]
}

const describeFound = (value: unknown): string => (value === undefined ? 'no such property' : describe(value))

interface RestoreContext {
  /** The name of the message's schema. */
  readonly message: string
  readonly emptyBatch: Uint8Array
  /** Collects the paths at which `emptyBatch` stands in for records. */
  readonly leftOut: string[]
}

const omitFields = ({ fields }: ResolvedStruct): Value => Object.fromEntries(fields.map(({ key }) => [key, missing()]))

/** Null is a body that the log withholds. */
function readBody(message: ResolvedMessage, version: number, json: unknown, context: RestoreContext): Value {
  if (json !== null) return fromKafkaJson(message.schema, version, restoreStruct(message, json, 'body', context))
  const none = {}
  return atVersion(message, none, new Set([none]))
}

/** A logged struct with the catalog's names, and with records. What does not fit is left for `fromKafkaJson` to refuse. */
function restoreStruct(struct: ResolvedStruct, json: unknown, path: string, context: RestoreContext): unknown {
  if (!isObject(json)) return json
  const entries = new Map(Object.entries(json))
  for (const field of [...struct.fields, ...struct.tagged]) {
    const { key, name, type } = field
    const formerKey = findFormerKey(context.message, name)
    if (formerKey !== undefined)
      for (const suffix of ['', SIZE_SUFFIX]) rename(entries, formerKey + suffix, key + suffix)
    const at = `${path}.${name}`
    if (lacksRecords(field, entries.get(key))) {
      const isEmpty = entries.get(key + SIZE_SUFFIX) === 0
      if (!isEmpty) context.leftOut.push(at)
      entries.set(key, isEmpty ? new Uint8Array(0) : context.emptyBatch)
    } else if (entries.has(key)) entries.set(key, restoreValue(type, entries.get(key), at, context))
  }
  return Object.fromEntries(entries)
}

function restoreValue(type: ResolvedType, json: unknown, path: string, context: RestoreContext): unknown {
  if (type.kind === 'struct') return restoreStruct(type.struct, json, path, context)
  if (type.kind !== 'array' || !Array.isArray(json)) return json
  return json.map((element, i) => restoreValue(type.element, element, `${path}[${i}]`, context))
}

function rename(entries: Map<string, unknown>, from: string, to: string): void {
  if (!entries.has(from) || entries.has(to)) return
  entries.set(to, entries.get(from))
  entries.delete(from)
}

const SIZE_SUFFIX = 'SizeInBytes'

/** Brokers write the size of records in place of the records, and Kroxylicious an empty string. */
const lacksRecords = ({ type, tag }: ResolvedField, json: unknown): boolean =>
  type.kind === 'records' && tag < 0 && (json === undefined || json === '')

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

const hasKey = (json: unknown, key: string): boolean => isObject(json) && key in json
