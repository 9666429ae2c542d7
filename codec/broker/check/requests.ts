/** Encodes a request from one body that serves all versions of its API. */
import { formatQuantity } from '../../bytes/quantities.ts'
import { quotedText } from '../../bytes/visible-text.ts'
import { getApi } from '../../catalog/apis.ts'
import { encodeFrame } from '../../frame/encode-frame.ts'
import { messageOf } from '../../frame/header.ts'
import type { FieldSchema, StructValue, Value } from '../../schema/types.ts'
import { inRange } from '../../schema/versions.ts'

export interface SentRequest {
  readonly api: string
  readonly apiKey: number
  readonly version: number
  /** `Fetch v4`. */
  readonly name: string
  /** The name, what is special, and the values that differ between requests. */
  readonly description: string
  readonly id: number
  readonly bytes: Uint8Array
  /** How long the broker may hold it. */
  readonly waitMs: number
  /** Produce with Acks 0. */
  readonly hasAcks0: boolean
}

export type Body = Readonly<Record<string, unknown>>

/** Leaves out the fields that the version lacks. */
function fitToVersion(fields: readonly FieldSchema[], body: Body, version: number): StructValue {
  const entries = fields.flatMap((field): [string, Value][] => {
    const name = field.name[0]!.toLowerCase() + field.name.slice(1)
    const value = body[name]
    if (value === undefined || !inRange(field.versions, version)) return []
    const inner = field.fields
    const isStructs = inner !== undefined && Array.isArray(value)
    return [[name, isStructs ? value.map((one: Body) => fitToVersion(inner, one, version)) : (value as Value)]]
  })
  return Object.fromEntries(entries)
}

/** Fields whose values say nothing about a check. */
const ROUTINE_FIELD = /^(?:clientSoftware|\w*[tT]imeoutMs$|replicaId$|protocols$|assignments$)/
const MAX_DESCRIBED_VALUES = 11
const MAX_QUOTED_LENGTH = 40

const quote = (value: unknown): string =>
  typeof value === 'string' ? quotedText(value, MAX_QUOTED_LENGTH) : String(value)

function describeValues(name: string, value: unknown): string[] {
  if (ROUTINE_FIELD.test(name)) return []
  const label = name.charAt(0).toUpperCase() + name.slice(1)
  if (value instanceof Uint8Array) return [`${label} of ${formatQuantity(value.length, 'byte')}`]
  if (Array.isArray(value))
    return value.some((element) => typeof element === 'object')
      ? value.flatMap((element) => describeValues(name, element))
      : [
          `${label} [${value.slice(0, MAX_DESCRIBED_VALUES).map(quote).join(', ')}${value.length > MAX_DESCRIBED_VALUES ? ', …' : ''}]`,
        ]
  if (value !== null && typeof value === 'object')
    return Object.entries(value).flatMap(([inner, one]) => describeValues(inner, one))
  return [`${label} ${quote(value)}`]
}

function describeRequest(name: string, body: StructValue, note: string | undefined): string {
  const values = describeValues('', body)
  const listed = values.length > MAX_DESCRIBED_VALUES ? [...values.slice(0, MAX_DESCRIBED_VALUES), '…'] : values
  return `${name}${note === undefined ? '' : `, ${note}`}${listed.length > 0 ? `: ${listed.join(', ')}` : ''}`
}

export interface RequestOptions {
  readonly version: number
  readonly id: number
  readonly clientId: string | null
  /** What is special about the request, as a phrase: `from outside a group`. */
  readonly note?: string | undefined
}

export function buildRequest(api: string, body: Body, { version, id, clientId, note }: RequestOptions): SentRequest {
  const info = getApi(api)!
  const { apiKey } = info
  const fitted = fitToVersion(messageOf(info, 'request').fields, body, version)
  const name = `${api} v${version}`
  return {
    api,
    apiKey,
    version,
    name,
    description: describeRequest(name, fitted, note),
    id,
    bytes: encodeFrame({ side: 'request', apiKey, version, header: { correlationId: id, clientId }, body: fitted }),
    waitMs: Number(body.maxWaitMs ?? (api === 'JoinGroup' ? body.rebalanceTimeoutMs : 0)),
    hasAcks0: body.acks === 0,
  }
}
