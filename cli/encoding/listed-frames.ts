/** Reads the lines of `wirescope frames --format jsonl`, and finds what was edited in them. */
import { clientIdInHeader, getApi, InputError, int32At, uint16At } from '../../codec/index.ts'
import type { LoggedDocument } from './documents.ts'
import type { JsonObject } from './json-object.ts'
import { findMissingInListed } from './missing-bytes.ts'
import { lacksSchema } from './named-schema.ts'
import { bytesOfHex } from './recorded-hex.ts'
import { isWellFormed } from './rewrite-frame.ts'

export const MASKED_WARNING =
  'has masked secrets, which are written as asterisks. List or decode it with --show-secrets.'

/** API key, version and correlation id. */
const REQUEST_HEAD = 8

export function parseFrameHex(hex: unknown): Uint8Array {
  const bytes = typeof hex === 'string' ? bytesOfHex(hex) : null
  if (!bytes) throw new InputError('The "hex" of a frame must be pairs of hexadecimal digits.')
  return bytes
}

export class ListedFrames {
  /** The requests with an edited version, until their responses come. A response's bytes do not have its version. */
  readonly #edited = new Map<string, LoggedDocument>()

  /** Throws InputError. */
  read(line: JsonObject): LoggedDocument {
    const key = JSON.stringify([line.stream, line.correlationId])
    const listed = readLine(line, key)
    const frame = lacksSchema(listed) ? { ...listed, lacksSchema: true } : listed
    const missing = findMissingInListed(frame, line)
    if (missing !== undefined) return { ...frame, missing }
    if (frame.isMessage === false) return frame
    if (frame.side === 'request') {
      const request = withRequestEdits(frame, line)
      if (request.editedVersion !== undefined) this.#edited.set(key, request)
      return request
    }
    const request = this.#edited.get(key)
    this.#edited.delete(key)
    if (request?.editedVersion === frame.version)
      return { ...frame, version: request.version, editedVersion: frame.version }
    const wasWellFormed = 'problems' in line && !hasProblems(line) && frame.warning === undefined && !frame.lacksSchema
    const unread = listEdited(line, { correlationId: int32At(headerOf(frame), 0) })
    return {
      ...frame,
      unread: wasWellFormed && getApi(frame.apiKey) && !isWellFormed(frame) ? ['version', ...unread] : unread,
    }
  }
}

function readLine(
  { dir, apiKey, apiName, version, correlationId, hex, schemaFile }: JsonObject,
  exchange: string,
): LoggedDocument {
  const bytes = parseFrameHex(hex)
  // Where the correlation id would be without a size.
  const at = dir === 'response' ? 0 : 4
  const hasSize = int32At(bytes, 0) === bytes.length - 4 || int32At(bytes, at + 4) === correlationId
  return {
    kind: 'logged',
    exchange,
    side: dir === 'response' ? dir : 'request',
    apiKey: toNumber(apiKey),
    version: toNumber(version),
    bytes,
    leftOut: [],
    isMessage: dir !== null && apiName !== 'SaslRawToken',
    lacksSize: !hasSize && int32At(bytes, at) === correlationId,
    ...(typeof schemaFile === 'string' && { schemaFile }),
    ...(String(hex).includes('*') && { warning: MASKED_WARNING }),
  }
}

/** `jq --arg` makes a string of a number. -1 if it is neither. */
const toNumber = (value: unknown): number => (/^\d+$/.test(String(value)) ? Number(value) : -1)

const hasProblems = ({ problems }: JsonObject): boolean => Array.isArray(problems) && problems.length > 0

const headerOf = ({ bytes, lacksSize }: LoggedDocument): Uint8Array => bytes.subarray(lacksSize === true ? 0 : 4)

function withRequestEdits(frame: LoggedDocument, line: JsonObject): LoggedDocument {
  const header = headerOf(frame)
  if (header.length < REQUEST_HEAD) return frame
  const [apiKey, version] = [uint16At(header, 0), uint16At(header, 2)]
  if (!getApi(apiKey)) return frame
  const clientId = clientIdInHeader(header, 0, header.length) ?? ''
  // A request without a client id is listed with that of its connection.
  const unread = listEdited(line, { apiKey, correlationId: int32At(header, 4), ...(clientId !== '' && { clientId }) })
  // A malformed frame can be listed with the header that it was meant to have.
  if (unread.length > 0 && hasProblems(line)) return frame
  const isEdited = apiKey === frame.apiKey && frame.version >= 0 && frame.version !== version
  return { ...frame, apiKey, version, unread, ...(isEdited && { editedVersion: frame.version }) }
}

const listEdited = (line: JsonObject, recorded: JsonObject): string[] =>
  Object.keys(recorded).filter((key) => key in line && String(line[key]) !== String(recorded[key]))
