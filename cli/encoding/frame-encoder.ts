/** Encodes the documents of one input as the options say, and tells what it did not write as asked. */
import { API, EncodeError, getApi, InputError, setBounded } from '../../codec/index.ts'
import { findApi } from '../process/arguments.ts'
import { UsageError } from '../process/command.ts'
import type { Io } from '../process/io.ts'
import type { BodyDocument, Document, LoggedDocument } from './documents.ts'
import { type Encoded, encodeDocument, type EncodeOptions } from './encode-document.ts'
import { MASKED_WARNING } from './listed-frames.ts'
import { findGap, findMissingInDecoded, refuseTruncated } from './missing-bytes.ts'
import { checkSchema, lacksSchema } from './named-schema.ts'
import { decodeHex, findNodeConflict, hasNodes, isHexEdited, isInHex, isNewlyBroken } from './recorded-hex.ts'
import { rewriteFrame } from './rewrite-frame.ts'

export class FrameEncoder {
  readonly #apis = new Set<number>()
  readonly #noted = new Set<string>()
  /** The requests that await their response, by exchange. Null if several do, so that it could answer any of them. */
  readonly #pending = new Map<string, Document | null>()
  readonly #requests = new WeakMap<Document, Document>()
  #changesVersion = false

  constructor(
    private readonly options: EncodeOptions,
    private readonly note: Io['note'],
  ) {}

  /** The documents of the chosen side. Throws UsageError if `--version` would change frames of several APIs. */
  select(documents: readonly Document[]): Document[] {
    const { side, version } = this.options
    for (const document of documents) this.#pair(document)
    const selected = documents.filter((one) => side === undefined || (one.side ?? side) === side)
    if (version === undefined) return selected
    for (const { apiKey = -1, version: own } of selected) {
      if (apiKey >= 0) this.#apis.add(apiKey)
      this.#changesVersion ||= own !== version
    }
    if (this.#apis.size <= 1 || !this.#changesVersion) return selected
    const names = [...this.#apis].map((key) => getApi(key)?.name ?? key).join(', ')
    throw new UsageError(
      `--version is for frames of one API, but the input has ${names}. Select one with "wirescope frames --filter"`,
    )
  }

  #pair(document: Document): void {
    const { exchange, side, apiKey } = document
    // Large requests with acks=0 would pile up, and their responses repeat nothing.
    if (exchange === undefined || apiKey === API.Produce) return
    const request = this.#pending.get(exchange)
    if (side === 'request') setBounded(this.#pending, exchange, request === undefined ? document : null)
    else if (request) {
      this.#requests.set(document, request)
      this.#pending.delete(exchange)
    }
  }

  #findRequest(response: Document): LoggedDocument | undefined {
    const request = this.#requests.get(response)
    if (request?.kind !== 'body') return request?.missing === undefined && !request?.lacksSchema ? request : undefined
    if (findMissingInDecoded(request) !== undefined || lacksSchema(request)) return undefined
    const { apiKey = -1, version = -1 } = request
    const own = attemptEncoding(request, {})
    return own instanceof EncodeError
      ? undefined
      : { kind: 'logged', side: 'request', apiKey, version, bytes: own.bytes, leftOut: [] }
  }

  async encode(document: Document, number: number): Promise<Encoded> {
    const label = `Frame ${number}`
    const frame = await (document.kind === 'body' ? this.#encodeBody(document, label) : this.#rewrite(document, label))
    if (frame.isMasked === true) this.note(`${label} ${MASKED_WARNING}`)
    for (const text of frame.notes ?? []) this.#noteOnce(text)
    return frame
  }

  async #encodeBody(document: BodyDocument, label: string): Promise<Encoded> {
    checkBody(document, label)
    const frame = await this.#encodeFields(document, label)
    const edit = (await findNodeConflict(document)) ?? findHexEdit(document, frame)
    if (edit) this.note(`${label}: ${edit}. Edits to "hex" and "nodes" are not applied; edit "header" or "body".`)
    return frame
  }

  /** A frame is converted from its own version, unless its body was edited to fit only the wanted one. */
  async #encodeFields(document: BodyDocument, label: string): Promise<Encoded> {
    const { options } = this
    const { apiKey, side, version } = document
    const isFrame = apiKey !== undefined && side !== undefined && version !== undefined
    if (!isFrame || (options.version ?? version) === version) return encodeDocument(document, options)
    const isOtherApi = options.api !== undefined && findApi(options.api).api.apiKey !== apiKey
    const own = attemptEncoding(document, { version })
    const edited = isOtherApi || own instanceof EncodeError ? attemptEncoding(document, options) : undefined
    if (edited && !(edited instanceof EncodeError)) return edited
    if (own instanceof EncodeError) throw own
    const frame = { kind: 'logged', apiKey, side, version, bytes: own.bytes, leftOut: [] } as const
    return { ...(await rewriteFrame(frame, options, label, this.#findRequest(document))), isMasked: own.isMasked }
  }

  #rewrite(document: LoggedDocument, label: string): Promise<Encoded> {
    if (document.missing !== undefined) throw refuseTruncated(label, document.missing)
    if (document.warning !== undefined) this.note(`${label} ${document.warning}`)
    for (const path of document.leftOut)
      this.note(`The log leaves out the records at ${path} (${document.side}): an empty batch is there instead.`)
    for (const key of document.unread ?? []) this.#noteOnce(describeUnread(key))
    return rewriteFrame(document, this.options, label, this.#findRequest(document))
  }

  #noteOnce(text: string): void {
    if (!this.#noted.has(text)) this.note(text)
    this.#noted.add(text)
  }
}

/** Throws InputError unless `body` is all of the frame, and the schema that gave it is in use. */
export function checkBody(document: BodyDocument, label: string): void {
  // Only the right schema shows where the fields end.
  if (document.body !== null && findGap(document) === undefined) checkSchema(document, label)
  const missing = findMissingInDecoded(document)
  if (missing !== undefined) throw refuseTruncated(label, missing)
  if (document.body === null && document.hex !== undefined)
    throw new InputError(
      `${label} has no "body": it is malformed, or not a whole message. "wirescope frames --format jsonl" keeps the bytes of any frame.`,
    )
}

/** A clause, if `hex` has other bytes than the fields and can be the one that was edited. */
function findHexEdit(document: BodyDocument, written: Encoded): string | undefined {
  const { hex, hexCrc, apiKey, side, version } = document
  const isEdited = isHexEdited(document)
  const isIntact = hexCrc !== undefined && !isEdited
  if (hex === undefined || isIntact || isInHex(written.bytes, document)) return undefined
  // The nodes agree with it, or their conflict would be named.
  const layout = !isEdited && hasNodes(document) ? decodeHex(document) : undefined
  if (layout && !isNewlyBroken(layout, document)) return undefined
  const isFrame = apiKey !== undefined && side !== undefined && version !== undefined
  const own = isFrame ? attemptEncoding(document, { version }) : written
  if (!(own instanceof EncodeError) && isInHex(own.bytes, document)) return undefined
  return isEdited ? '"hex" was edited' : '"hex" differs from "header" and "body"'
}

export function attemptEncoding(document: BodyDocument, options: EncodeOptions): Encoded | EncodeError {
  try {
    return encodeDocument(document, options)
  } catch (error) {
    if (error instanceof EncodeError) return error
    throw error
  }
}

const OPTION_FOR: Readonly<Record<string, string>> = {
  version: '--version',
  clientId: '--client-id',
  correlationId: '--correlation-id',
}

export function describeUnread(key: string): string {
  const advice =
    key in OPTION_FOR ? ` To change it, give the unedited line to "wirescope encode ${OPTION_FOR[key]!}".` : ''
  return `A frame's "${key}" does not agree with its "hex", and is not applied.${advice}`
}
