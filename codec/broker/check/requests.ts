/** Encodes a request from one body that serves all versions of its API. */
import { getApi } from '../../catalog/apis.ts'
import { encodeFrame } from '../../frame/encode-frame.ts'
import { messageOf } from '../../frame/header.ts'
import type { FieldSchema, StructValue, Value } from '../../schema/types.ts'
import { inRange } from '../../schema/versions.ts'

export interface SentRequest {
  readonly apiKey: number
  readonly version: number
  /** `Fetch v4`. */
  readonly name: string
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

export function buildRequest(
  api: string,
  version: number,
  body: Body,
  id: number,
  clientId: string | null,
): SentRequest {
  const info = getApi(api)!
  const { apiKey } = info
  const fitted = fitToVersion(messageOf(info, 'request').fields, body, version)
  return {
    apiKey,
    version,
    name: `${api} v${version}`,
    id,
    bytes: encodeFrame({ side: 'request', apiKey, version, header: { correlationId: id, clientId }, body: fitted }),
    waitMs: Number(body.maxWaitMs ?? 0),
    hasAcks0: body.acks === 0,
  }
}
