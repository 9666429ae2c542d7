/** The header and the message of a frame, and the names of header fields, which differ from the names in the schemas. */
import { type ApiInfo, getApi } from '../catalog/apis.ts'
import { getMessage } from '../catalog/message-schemas.ts'
import type { MessagePlan } from '../message/plan.ts'
import { planMessage } from '../message/plan.ts'
import { resolveMessage } from '../schema/resolve.ts'
import type { OwnVersion, ResolvedMessage } from '../schema/types.ts'

export const SIDES = ['request', 'response'] as const
export type Side = (typeof SIDES)[number]

/** The message that one side of an API sends. */
export const messageOf = (api: ApiInfo, side: Side) => getMessage(side === 'request' ? api.request : api.response)

/** Set if a user's file decides this version. A newer version than all known ones is read as the newest. */
export function findOwnVersion(spec: { apiKey?: number; side?: Side; version?: number }): OwnVersion | undefined {
  const { apiKey = -1, side = 'request', version = -1 } = spec
  const api = getApi(apiKey)
  if (!api?.files || version < api.versions.lo) return undefined
  return resolveMessage(messageOf(api, side), Math.min(version, api.versions.hi)).schema.own
}

/**
 * The header version of an API at a version. It comes from the catalog, because ApiVersions and ControlledShutdown do
 * not follow the rule.
 */
export const headerVersionOf = (api: ApiInfo, side: Side, version: number): number =>
  side === 'request' ? api.requestHeaderVersion(version) : api.responseHeaderVersion(version)

const NAMES: Record<string, { name: string; label: string }> = {
  RequestApiKey: { name: 'apiKey', label: 'request_api_key' },
  RequestApiVersion: { name: 'apiVersion', label: 'request_api_version' },
  CorrelationId: { name: 'correlationId', label: 'correlation_id' },
  ClientInstanceId: { name: 'clientInstanceId', label: 'client_instance_id' },
  ClientId: { name: 'clientId', label: 'client_id' },
}

/** The header schema of a request or response at a header version. */
export function resolveHeader(side: Side, headerVersion: number): ResolvedMessage {
  return resolveMessage(getMessage(side === 'request' ? 'RequestHeader' : 'ResponseHeader'), headerVersion)
}

export const planHeader = (side: Side, headerVersion: number): MessagePlan =>
  planMessage(resolveHeader(side, headerVersion), 'header', (field) => NAMES[field.name])

/** Stands in where a tool prints a response without its correlation id. Clients count from 0 or 1. */
export const UNPRINTED_CORRELATION_ID = -1
