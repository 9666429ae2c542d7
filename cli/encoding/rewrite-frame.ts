/** Applies the options of `encode` to a frame that is encoded already. What they do not name stays byte for byte. */
import {
  applyEdit,
  convertExactly,
  decodeAs,
  getApi,
  InputError,
  int32At,
  inRange,
  isBroken,
  isVersionRefusal,
  type Layout,
  loadCodecs,
  responseSpec,
  toJsonPath,
  withSize,
} from '../../codec/index.ts'
import { checkVersion, findApi } from '../process/arguments.ts'
import { UsageError } from '../process/command.ts'
import type { LoggedDocument } from './documents.ts'
import type { Encoded, EncodeOptions } from './encode-document.ts'
import { refuseWithoutSchema } from './named-schema.ts'

const SIZE_BYTES = 4

/** `label` names the frame in errors. A converted response repeats its `request`. Rejects with InputError and UsageError. */
export async function rewriteFrame(
  document: LoggedDocument,
  options: EncodeOptions,
  label: string,
  request?: LoggedDocument,
): Promise<Encoded> {
  const { side, apiKey } = document
  const api = getApi(apiKey)
  if (api && options.api !== undefined && findApi(options.api).api.apiKey !== apiKey)
    throw new UsageError(`${label} is a ${side} of ${api.name}, which --api cannot change`)
  const version = options.version ?? document.editedVersion ?? document.version
  // The schema also says where the header ends.
  const needsFields = version !== document.version || options.layout === 'body'
  if (document.lacksSchema === true && needsFields) throw refuseWithoutSchema(label, document)
  // Without its request, a response has no known version, so --api and --version only say what it is.
  const isDescribed = apiKey < 0 && options.api !== undefined
  const known = isDescribed ? { ...document, apiKey: findApi(options.api).api.apiKey, version } : document
  const { frame, notes } =
    version === known.version ? { frame: known, notes: [] } : await convert(known, version, label, request)
  const name = `${api?.name ?? ''} ${side} v${version}`
  if (frame.isMessage === false) return { name, bytes: frame.bytes, decode: () => decodeOther(frame.bytes) }
  let { bytes } = frame
  const header = { correlationId: options.correlationId, clientId: side === 'request' ? options.clientId : undefined }
  for (const [field, value] of Object.entries(header))
    if (value !== undefined) bytes = await setHeaderField({ ...frame, bytes }, field, value, label)
  const written = toLayout({ ...frame, bytes }, options.layout, label)
  const hasGainedSize = written.length > bytes.length
  const whole = hasGainedSize ? { ...frame, bytes: written, lacksSize: false } : { ...frame, bytes }
  return { name, notes, bytes: written, decode: () => (whole.lacksSchema === true ? undefined : decodeLogged(whole)) }
}

/** A SASL token has its size. Of a log directory's parts, only batches are known. */
function decodeOther(bytes: Uint8Array): Layout | undefined {
  const isToken = bytes.length >= SIZE_BYTES && int32At(bytes, 0) === bytes.length - SIZE_BYTES
  const layout = decodeAs(bytes, { format: isToken ? 'reading:sasl-frame' : 'recordset' })
  return isToken || layout.problems.length === 0 ? layout : undefined
}

const formatOf = ({ lacksSize }: LoggedDocument): 'header+body' | 'size+header+body' =>
  lacksSize === true ? 'header+body' : 'size+header+body'

export function decodeLogged(frame: LoggedDocument): Layout {
  const { bytes, side, apiKey, version } = frame
  const format = formatOf(frame)
  const isKnownResponse = side === 'response' && apiKey >= 0 && version >= 0
  return decodeAs(bytes, { ...(isKnownResponse && responseSpec({ apiKey, version }, bytes, format)), side, format })
}

export const isWellFormed = (frame: LoggedDocument): boolean =>
  !decodeLogged(frame).problems.some(({ severity }) => isBroken(severity))

async function convert(
  frame: LoggedDocument,
  version: number,
  label: string,
  request: LoggedDocument | undefined,
): Promise<{ frame: LoggedDocument; notes: string[] }> {
  const refusal = (reason: string): InputError => new InputError(`${label} cannot become v${version}: ${reason}.`)
  const api = getApi(frame.apiKey)
  if (!api || !inRange(api.versions, frame.version)) throw refusal('its API or version is not known')
  checkVersion(api, version)
  if (!isWellFormed(frame)) throw refusal('it is malformed')
  // A broker refuses every version of ApiVersions in the same form.
  const isRefusal = frame.side === 'response' && isVersionRefusal(frame.apiKey, frame.bytes, formatOf(frame))
  if (isRefusal) return { frame, notes: [] }
  await loadCodecs()
  const isAnswer = request?.apiKey === frame.apiKey && request.version === frame.version && isWellFormed(request)
  const result = convertExactly(decodeLogged(frame), version, isAnswer ? decodeLogged(request) : undefined)
  const remedy = 'Edit the output of "wirescope decode --format json"'
  if ('lost' in result) throw refusal(`it would lose ${result.lost}. ${remedy}`)
  if ('unknown' in result) throw refusal(`it has no value for ${result.unknown}, which clients need. ${remedy}`)
  const notes = result.added.map(({ field, source, origin }) => {
    const message = `${api.name} ${frame.side} v${version}`
    if (source === 'request') return `${field.name} in ${message} repeats the request.`
    return origin === undefined
      ? `${message} also has ${field.name}, which gets its default.`
      : `${field.name} in ${message} is derived from ${origin}.`
  })
  const bytes = result.bytes.subarray(frame.lacksSize === true ? SIZE_BYTES : 0)
  const converted = { ...frame, bytes, version }
  if (frame.side === 'request') {
    const { findNewRejection } = await import('./new-rejection.ts')
    const broken = findNewRejection(decodeLogged(frame), decodeLogged(converted))
    if (broken) throw refusal(`brokers would reject its ${toJsonPath(broken.path)}. ${broken.rule} ${remedy}`)
  }
  return { frame: converted, notes: [...new Set(notes)] }
}

async function setHeaderField(
  frame: LoggedDocument,
  field: string,
  value: string | number,
  label: string,
): Promise<Uint8Array> {
  const layout = decodeLogged(frame)
  const path = `header.${field}`
  const row = layout.row(path)
  if (row < 0) throw new InputError(`${label} has no ${field} to change.`)
  return layout.value(row) === value ? frame.bytes : applyEdit(layout, { op: 'set', path, value })
}

function toLayout(frame: LoggedDocument, wanted: EncodeOptions['layout'], label: string): Uint8Array {
  const { bytes, lacksSize = false } = frame
  if (wanted === 'header+body') return bytes.subarray(lacksSize ? 0 : SIZE_BYTES)
  if (wanted === 'body') {
    const layout = decodeLogged(frame)
    const body = layout.subject.schema ? layout.row('body') : -1
    if (body < 0) throw new InputError(`${label} has no known header, so its body cannot be found.`)
    return bytes.subarray(layout.start(body))
  }
  return wanted !== undefined && lacksSize ? withSize(bytes) : bytes
}
