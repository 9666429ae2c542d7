/** Encodes one document: a frame, a part of a frame, or a nested structure. */
import type { ApiInfo, Layout, MessageSchema, Side, Value } from '../../codec/index.ts'
import {
  ASTERISK,
  type CommentedBytes,
  decodeFrame,
  decodeMessage,
  encodeFrame,
  encodeMessage,
  fromKafkaJson,
  getApi,
  getMessage,
  InputError,
  int32At,
  isMasked,
  listMessages,
  messageOf,
  namesAt,
} from '../../codec/index.ts'
import { findApi, checkVersion } from '../process/arguments.ts'
import { UsageError } from '../process/command.ts'
import type { BodyDocument } from './documents.ts'
import { isObject } from './json-object.ts'
import { parseFrameHex } from './listed-frames.ts'

export const LAYOUTS = ['size+header+body', 'header+body', 'body'] as const

/** Values from the options. They have priority over the document. */
export interface EncodeOptions {
  readonly api?: string
  readonly version?: number
  readonly side?: Side
  readonly layout?: (typeof LAYOUTS)[number]
  readonly clientId?: string
  readonly correlationId?: number
}

export interface Encoded {
  /** `FetchRequest v12`. */
  readonly name: string
  readonly bytes: Uint8Array
  /** Decodes the frame or body that ends with these bytes. Undefined if their format is not known. */
  readonly decode: () => Layout | undefined
  /** The numbers before a structure, which are not in its layout. */
  readonly leads?: readonly CommentedBytes[]
  /** Whether the input had asterisks in place of secrets. */
  readonly isMasked?: boolean
  readonly notes?: readonly string[]
}

/** Whether a secret in the frame was replaced by asterisks. Frames without an asterisk are not decoded. */
const wasMasked = (bytes: Uint8Array, decode: () => Layout): boolean => bytes.includes(ASTERISK) && isMasked(decode())

/** Throws EncodeError for a value that does not fit, UsageError if the API, version or side is missing. */
export function encodeDocument(document: BodyDocument, options: EncodeOptions): Encoded {
  const schema = options.api === undefined ? undefined : structureNamed(options.api)
  if (schema) return encodeStructure(schema, document, options)
  const { api, side } = resolveApiAndSide(document, options)
  const version = options.version ?? document.version
  if (version === undefined)
    throw new UsageError(`--version is missing; ${api.name} has ${api.versions.lo} to ${api.versions.hi}`)
  checkVersion(api, version)
  const notes = checkHeader(document, options)
  const message = messageOf(api, side)
  const body = fromKafkaJson(message, version, document.body)
  const frame = encodeFrame({ side, apiKey: api.apiKey, version, header: headerOf(document, options, side), body })
  const { layout = 'size+header+body' } = options
  const name = `${namesAt(api, version)[side]} v${version}`
  const decode = (): Layout => decodeFrame(frame, { side, apiKey: api.apiKey, version })
  const described = { name, notes, decode, isMasked: wasMasked(frame, decode) }
  if (layout === 'body') return { ...described, bytes: encodeMessage(message, version, body) }
  return { ...described, bytes: layout === 'header+body' ? frame.subarray(4) : frame }
}

function resolveApiAndSide(document: BodyDocument, options: EncodeOptions): { api: ApiInfo; side: Side } {
  const named = options.api === undefined ? undefined : findApi(options.api)
  const api = named?.api ?? (document.apiKey === undefined ? undefined : getApi(document.apiKey))
  if (!api) throw new UsageError('--api is missing: the JSON of a body does not say which API it belongs to')
  const side = options.side ?? named?.side ?? document.side
  if (!side) throw new UsageError(`--side is missing: request or response of ${api.name}?`)
  return { api, side }
}

/**
 * The JSON of `decode` has API key and version twice. The outer ones count, so a change of only the header is refused.
 * Without `hex`, nothing says which was changed, and a note is returned.
 */
function checkHeader({ header, hex, apiKey, version }: BodyDocument, options: EncodeOptions): string[] {
  if (!isObject(header) || apiKey === undefined || version === undefined) return []
  const conflict = [
    { inner: 'requestApiKey', outer: 'apiKey', value: apiKey, option: options.api },
    { inner: 'requestApiVersion', outer: 'version', value: version, option: options.version },
  ].find(({ inner, value, option }) => option === undefined && (header[inner] ?? value) !== value)
  if (!conflict) return []
  const { inner, outer, value } = conflict
  if (hex === undefined) return [`.header.${inner} differs from .${outer}, so ${value} is written in its place.`]
  const bytes = parseFrameHex(hex)
  // A frame that lacks its size starts with its header.
  const starts = int32At(bytes, 0) === bytes.length - 4 ? [4] : [0, 4]
  if (starts.some((at) => int32At(bytes, at) === ((apiKey << 16) | version)))
    throw new InputError(
      `.header.${inner} was changed, but .${outer} is still ${value}. Change .${outer}, which sets both.`,
    )
  return []
}

/** The header fields from the document or the options; the encoder adds the others. */
function headerOf({ header }: BodyDocument, { clientId, correlationId }: EncodeOptions, side: Side): Value {
  const given = (isObject(header) ? header : {}) as Partial<Record<string, Value>>
  const client = clientId ?? given.clientId
  // The encoder refuses a value of the wrong type.
  return {
    correlationId: correlationId ?? given.correlationId ?? 0,
    ...(side === 'request' && client !== undefined && { clientId: client }),
  }
}

/** The schema of a message that is neither a request nor a response. */
function structureNamed(name: string): MessageSchema | undefined {
  const lower = name.toLowerCase()
  const found = listMessages().find((info) => info.name.toLowerCase() === lower)
  return found && found.type !== 'request' && found.type !== 'response' ? getMessage(found.name) : undefined
}

function encodeStructure(
  schema: MessageSchema,
  document: BodyDocument,
  { version = document.version, layout }: EncodeOptions,
): Encoded {
  const { lo, hi } = schema.validVersions!
  if (version === undefined || version < lo || version > hi)
    throw new UsageError(
      `--version ${version === undefined ? 'is missing' : `${version} does not exist`}; ${schema.name} has ${lo} to ${hi}`,
    )
  const body = encodeMessage(schema, version, fromKafkaJson(schema, version, document.body))
  const leads = layout === 'body' || schema.type === 'header' ? [] : listLeads(schema, version)
  const decode = (): Layout => decodeMessage(schema, version, body)
  return {
    name: `${schema.name} v${version}`,
    bytes: Uint8Array.from([...leads.flatMap(({ bytes }) => [...bytes]), ...body]),
    decode,
    leads,
    isMasked: wasMasked(body, decode),
  }
}

/**
 * The bytes before a structure that give its type or version: the int16 type for keys of coordinators; frame version,
 * type and version as varints for metadata records; the int16 version for all others.
 */
function listLeads({ type, apiKey = 0 }: MessageSchema, version: number): CommentedBytes[] {
  const lead = (name: string, value: number): CommentedBytes => ({
    bytes: type === 'metadata' ? Uint8Array.of(value) : Uint8Array.of(value >> 8, value),
    comment: `${name} = ${value}`,
  })
  if (type === 'metadata') return [lead('frameVersion', 1), lead('apiKey', apiKey), lead('apiVersion', version)]
  return [type === 'coordinator-key' ? lead('recordType', apiKey) : lead('version', version)]
}
