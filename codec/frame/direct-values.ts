/** Bytes to a Value, for a program that needs no layout. Setting one up takes most of the time for a small message. */
import { int16At, int32At } from '../bytes/numbers.ts'
import { getApi } from '../catalog/apis.ts'
import { DirectReader } from '../message/read-directly.ts'
import { resolveMessage } from '../schema/resolve.ts'
import type { MessageSchema, Value } from '../schema/types.ts'
import { inRange } from '../schema/versions.ts'
import type { FrameContext } from './decode-frame.ts'
import { decodeFrame, decodeMessage } from './decode.ts'
import { headerVersionOf, messageOf, resolveHeader, SIDES } from './header.ts'
import { valueOf } from './value-of.ts'

/**
 * The value of a message's body, as `valueOf(decodeMessage(schema, version, bytes))` gives it, but faster. Throws
 * UnreadableError for broken bytes, and SchemaError for a version that does not exist.
 */
export function messageValue(schema: MessageSchema, version: number, bytes: Uint8Array): Value {
  const message = resolveMessage(schema, version)
  if (bytes instanceof Uint8Array) {
    const input = new DirectReader(bytes)
    const value = input.read(message)
    if (value !== undefined && input.at === bytes.length) return value
  }
  return valueOf(decodeMessage(schema, version, bytes))
}

/** The same as `valueOf(decodeFrame(bytes, context))`. */
export const frameValue = (bytes: Uint8Array, context: FrameContext = { side: 'request' }): Value =>
  readUsualFrame(bytes, context) ?? valueOf(decodeFrame(bytes, context))

/** Undefined if the frame or its context is unusual in any way. */
export function readUsualFrame(bytes: Uint8Array, given: FrameContext): Value | undefined {
  if (!(bytes instanceof Uint8Array)) return undefined
  // The decoder also works with a copy, which has no inherited properties.
  const context = { ...given }
  const { side, hasSize = true, hasHeader = true, headerVersion, sizeWidth, holes } = context
  const hasRareOption = headerVersion !== undefined || sizeWidth !== undefined || holes !== undefined
  if (!SIDES.includes(side) || hasRareOption || typeof hasSize !== 'boolean') return undefined
  const start = hasSize ? 4 : 0
  const namesApi = side === 'request' && hasHeader
  if (bytes.length < start + (namesApi ? 4 : 0) || (hasSize && int32At(bytes, 0) !== bytes.length - 4)) return undefined
  const api = getApi(namesApi ? int16At(bytes, start) : (context.apiKey ?? -1))
  const version = namesApi ? int16At(bytes, start + 2) : (context.version ?? -1)
  if (!api || !inRange(api.versions, version)) return undefined
  const input = new DirectReader(bytes, start)
  const header = hasHeader ? input.read(resolveHeader(side, headerVersionOf(api, side, version))) : null
  const body = header === undefined ? undefined : input.read(resolveMessage(messageOf(api, side), version))
  if (body === undefined || input.at !== bytes.length) return undefined
  return header ? { header, body } : { body }
}
