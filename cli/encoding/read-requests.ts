/** The requests in the input of `wirescope send`: bytes as `decode` reads them, or JSON as `encode` does. */
import { Readable } from 'node:stream'
import {
  decodeRequest,
  detectEdit,
  EncodeError,
  encodeFrame,
  formatQuantity,
  type FoundFrame,
  hasTrait,
  InputError,
  type InputForm,
  isBroken,
  isInputProblem,
  parseInput,
  partOf,
  plainBytes,
  sameBytes,
  textInBytes,
  UNRECOGNISED_FORMAT,
} from '../../codec/index.ts'
import { fileArgument, findApi, textOption } from '../process/arguments.ts'
import { type Arguments, UsageError } from '../process/command.ts'
import { formOptions, readFrames } from '../decoding/read-frames.ts'
import { type BodyDocument, type Document, readJsonDocuments, Utf8Check } from './documents.ts'
import { attemptEncoding, checkBody, describeUnread } from './frame-encoder.ts'
import { parseFrameHex } from './listed-frames.ts'
import { ENDS_EARLY, findGap, isCut, refuseTruncated } from './missing-bytes.ts'
import { lacksSchema } from './named-schema.ts'
import { findNodeConflict, isHexEdited, isOriginal } from './recorded-hex.ts'
import { encodeDocument, type EncodeOptions } from './encode-document.ts'
import { readEncodeOptions } from './encode-options.ts'
import type { Inputs } from '../input/read-inputs.ts'
import { inputOptions, resolveInputs } from '../input/input-options.ts'
import { openInput, readAtMost } from '../input/open-file.ts'
import type { Io } from '../process/io.ts'
import { ProgressLine } from '../process/progress.ts'

/** All of it is checked before anything is sent, so it is in memory. */
const MAX_INPUT_BYTES = 256 * 2 ** 20

const NOT_WHOLE =
  'Nothing was sent: a request in the input is incomplete, or its secrets are masked (see --show-secrets).'

/** Size, API key, version and correlation id. */
const MIN_REQUEST_BYTES = 12

export interface InputRequest {
  readonly bytes: Uint8Array
  /** Its connection in the input, if that has any. */
  readonly connectionId?: number | undefined
}

type Frame = InputRequest | 'response'

/** Throws InputError unless every request is in the input with its real bytes. */
export async function readRequests(args: Arguments, io: Io): Promise<InputRequest[]> {
  const options = readEncodeOptions(args)
  if (options.side === 'response' || (options.api !== undefined && findApi(options.api).side === 'response'))
    throw new UsageError('only requests can be sent')
  const form = textOption(args, 'form')
  const progress = new ProgressLine(io)
  // Further files can be key logs.
  const inputs = await resolveInputs(inputOptions(args), io)
  const input = await openInput(fileArgument({ positionals: inputs.names }), io, progress, form === 'binary')
  const bytes = await readAtMost(input.chunks, MAX_INPUT_BYTES, 'The input')
  progress.clear()
  if (input.isDamaged()) throw new InputError('Nothing was sent, because the file is damaged.')

  const utf8 = new Utf8Check()
  const decoded = form === 'binary' ? undefined : textInBytes(bytes, false, utf8.onInvalid)
  const text = form === undefined ? decoded : undefined
  if (text !== undefined) await checkListedFrames(text, io)
  const frames =
    text !== undefined && hasBodies(text, options)
      ? encodeBodies(text, options, io, utf8)
      : findRequests(bytes, decoded, inputs, args, options, io)
  const requests: InputRequest[] = []
  let responses = 0
  for await (const frame of frames)
    if (frame === 'response') responses++
    else addRequest(requests, frame)
  for (const request of requests) utf8.checkLogged(request.bytes)
  if (responses > 0) io.note(`Skipped ${formatQuantity(responses, 'response')} in the input.`)
  if (requests.length === 0)
    throw new InputError('The input has no request. If its bytes only look like a response, add --side request.')
  return requests
}

/** A size that is too small splits a request in two. The broker would close the connection before it got the rest. */
function addRequest(requests: InputRequest[], next: InputRequest): void {
  const last = requests.at(-1)
  if (last && last.connectionId === next.connectionId && isRestOf(last.bytes, next.bytes))
    requests[requests.length - 1] = { ...last, bytes: plainBytes(Buffer.concat([last.bytes, next.bytes])) }
  else requests.push(next)
}

function isRestOf(request: Uint8Array, next: Uint8Array): boolean {
  if (!hasRightSize(request) || hasRightSize(next)) return false
  return next.length < MIN_REQUEST_BYTES || decodeRequest(request).problems.some(({ severity }) => isBroken(severity))
}

const hasRightSize = ({ buffer, byteOffset, length }: Uint8Array): boolean =>
  length >= 4 && new DataView(buffer).getInt32(byteOffset) === length - 4

function hasBodies(text: string, { api }: EncodeOptions): boolean {
  if (!/^\s*(?:\[\s*)?\{\s*["}]/.test(text)) return false
  const parsed = parseInput(text)
  if (isInputProblem(parsed)) return true
  // Only that reader can distinguish masks from real asterisks.
  if (parsed.form === 'frame-lines' && text.includes('**')) return true
  if (parsed.form !== 'request-log' && /"body"\s*:/.test(text)) return true
  return api !== undefined && !hasTrait(parsed.form, 'json')
}

/** Refuses a line of `frames` whose version was edited, and notes other edits. */
async function checkListedFrames(text: string, io: Io): Promise<void> {
  if (!text.includes('"dir"')) return
  const unread = new Set<string>()
  try {
    for await (const { documents } of readJsonDocuments(Readable.from([text])))
      for (const document of documents) {
        if (document.kind !== 'logged' || document.side === 'response') continue
        if (document.editedVersion !== undefined) throw refuseChange('the edited "version"')
        for (const key of document.unread ?? []) unread.add(key)
      }
  } catch (error) {
    // Text that is not such JSON is judged by the reader that takes it.
    if (!(error instanceof EncodeError || error instanceof InputError)) throw error
  }
  for (const key of unread) io.note(describeUnread(key))
}

const refuseChange = (what: string): UsageError =>
  new UsageError(
    `recorded bytes are sent unchanged, so ${what} cannot be applied. Convert them with "wirescope encode" first, which reads the JSON of "wirescope decode -f json"`,
  )

/** Throws UsageError if an option asks for another header than the request has. */
function asRecorded(bytes: Uint8Array, { api, version, clientId, correlationId }: EncodeOptions): Uint8Array {
  const asked = [
    ['--api', 'apiKey', api === undefined ? undefined : findApi(api).api.apiKey],
    ['--version', 'apiVersion', version],
    ['--client-id', 'clientId', clientId],
    ['--correlation-id', 'correlationId', correlationId],
  ] as const
  for (const [option, field, value] of asked) {
    if (value === undefined) continue
    const layout = decodeRequest(bytes)
    const row = layout.row(`header.${field}`)
    if (row < 0 || layout.value(row) === value) continue
    throw field === 'apiKey'
      ? new UsageError('the recorded request is of another API than --api')
      : refuseChange(option)
  }
  return bytes
}

async function* encodeBodies(text: string, options: EncodeOptions, io: Io, utf8: Utf8Check): AsyncGenerator<Frame> {
  let number = 0
  for await (const { documents } of readJsonDocuments(Readable.from([text]), utf8))
    for (const document of documents) {
      const label = `Nothing was sent. Frame ${++number}`
      const isAlone = number === 1 && documents.length === 1
      if (document.side === 'response') yield 'response'
      else if (!isAlone && isUnrecognised(document)) throw refuseTail(label)
      else if (document.kind === 'body') yield { bytes: await encodeRequest(document, options, label, io) }
      else if (document.missing !== undefined) throw refuseTruncated(label, document.missing)
      else if (document.warning === undefined && document.leftOut.length === 0)
        yield { bytes: asRecorded(document.bytes, options) }
      else throw new InputError(NOT_WHOLE)
    }
}

/** The JSON does not say whether a gap comes before such bytes. */
const isUnrecognised = (document: Document): boolean =>
  document.kind === 'body' &&
  document.problems?.some(({ code, path }) => code === 'not-recognised' && path === '') === true

const refuseTail = (label: string): InputError =>
  new InputError(`${label} is not recognised, and may be the end of a truncated frame. Leave it out.`)

/** The JSON of `decode` has a frame twice. Its `hex` is exact, so that is sent unless header or body were edited. */
async function encodeRequest(
  document: BodyDocument,
  options: EncodeOptions,
  label: string,
  io: Io,
): Promise<Uint8Array> {
  const original = document.hex === undefined ? undefined : parseFrameHex(document.hex)
  const copyHex = (bytes: Uint8Array): Uint8Array => {
    const gap = findGap(document)
    if (gap !== undefined) throw refuseTruncated(label, gap)
    if (document.hex?.includes('*')) throw new InputError(NOT_WHOLE)
    return asRecorded(bytes, options)
  }
  const hasFields = document.body !== null && (options.api ?? document.apiKey) !== undefined
  if (hasFields || !original) checkBody(document, label)
  if (original && hasFields && isHexEdited(document) && hasOriginalFields(document)) {
    io.note('A request\'s "hex" was edited, and is sent in place of its "header" and "body".')
    return copyHex(original)
  }
  const conflict = lacksSchema(document) ? undefined : await findNodeConflict(document)
  if (conflict) io.note(`A request's ${conflict}. Edits to "nodes" are not applied.`)
  if (original && !hasFields) return copyHex(original)
  const { bytes, notes = [] } = encodeDocument(document, { ...options, side: 'request', layout: 'size+header+body' })
  for (const text of notes) io.note(text)
  if (!original) return bytes
  if (sameBytes(bytes.subarray(4), original)) return options.layout === 'header+body' ? bytes : original
  if (detectEdit(bytes, { bytes: original, decode: decodeRequest, hasHeader: true }) === 'same') return original
  io.note('A request\'s "header" and "body" differ from its "hex". They are sent, and "hex" is ignored.')
  return bytes
}

/** Whether header and body still give the bytes that `decode` printed, which can lack the size. */
function hasOriginalFields(document: BodyDocument): boolean {
  if (document.apiKey === undefined || document.version === undefined) return false
  const own = attemptEncoding(document, { side: 'request' })
  return !(own instanceof EncodeError) && [0, 4].some((start) => isOriginal(own.bytes.subarray(start), document))
}

async function* findRequests(
  bytes: Uint8Array,
  text: string | undefined,
  inputs: Inputs,
  args: Arguments,
  options: EncodeOptions,
  io: Io,
): AsyncGenerator<Frame> {
  if (options.layout !== 'body' && (options.clientId ?? options.correlationId) !== undefined)
    throw new UsageError(
      '--client-id and --correlation-id are for JSON and for --layout body. Other bytes are sent unchanged',
    )
  // The options for schemas are about the responses.
  const how = formOptions(args, inputs.names[0], args.values.layout === undefined ? undefined : 'request')
  const { found, frames, progress } = await readFrames({ inputs, content: bytes, ...how }, io)
  let hasGap: boolean | undefined
  for await (const { index, found: frame } of frames) {
    progress.clear()
    const label = `Nothing was sent. Frame ${index + 1}`
    const isTail = frame.spec.format === UNRECOGNISED_FORMAT && (hasGap ??= omitsBytes(text, how.form))
    if (isResponse(frame, found.count === 1)) yield 'response'
    else if (frame.holes.length + frame.leftOut.length > 0)
      throw new InputError(`Nothing was sent: the input leaves out or masks bytes of frame ${index + 1}.`)
    else if (isTail) throw refuseTail(label)
    else if (addsSize(options) && isCut(frame.layout) && !partOf(frame.layout, 'body'))
      throw refuseTruncated(label, ENDS_EARLY)
    else yield { bytes: asRecorded(complete(frame, options), options), connectionId: frame.connection?.id }
  }
  if (found.isIncomplete) throw new InputError('Nothing was sent, because the input could not be read completely.')
  if (found.skipped.length + found.skippedLines > 0)
    io.note('Skipped the text around the bytes; "wirescope decode" lists it.')
}

/** A gap that begins between two frames is in the `holes` of neither. */
function omitsBytes(text: string | undefined, form: InputForm | undefined): boolean {
  const parsed = text === undefined ? undefined : parseInput(text, form && { form })
  return parsed !== undefined && !isInputProblem(parsed) && parsed.chunks.some(({ holes }) => holes.length > 0)
}

/** A broken request can look like a broken response. */
function isResponse({ spec, sure, direction, worst, correlationId = 0 }: FoundFrame, isAlone: boolean): boolean {
  if (direction === 'server') return true
  if (spec.side !== 'response') return false
  // An unknown API key and its version read as a very large correlation id.
  const mayBeUnknownApi = isAlone && correlationId >>> 16 !== 0
  return sure || (!mayBeUnknownApi && !isBroken(worst) && spec.format === 'size+header+body')
}

const addsSize = ({ layout }: Pick<EncodeOptions, 'layout'>): boolean => layout === 'header+body' || layout === 'body'

/** Adds the size, and the header, only where `--layout` says that they are missing. */
function complete(
  { bytes, spec: { apiKey, version } }: FoundFrame,
  { layout, clientId = '', correlationId = 0, ...given }: EncodeOptions,
): Uint8Array {
  if (!addsSize({ layout })) return bytes
  let head = new Uint8Array(4)
  if (layout === 'body') {
    if (given.api === undefined || given.version === undefined)
      throw new UsageError('--layout body needs --api and --version')
    const empty = decodeRequest(
      encodeFrame({
        side: 'request',
        apiKey: apiKey!,
        version: version!,
        header: { clientId, correlationId },
        body: {},
      }),
    )
    head = empty.bytes.slice(0, empty.end(empty.row('header')))
  }
  const frame = Buffer.concat([head, bytes])
  frame.writeInt32BE(frame.length - 4)
  return plainBytes(frame)
}
