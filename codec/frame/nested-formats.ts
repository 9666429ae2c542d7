/**
 * The registry of nested formats: those of nested/, and the Envelope's request, which needs the frame decoder. Says
 * which fields hold them, and opens them in a layout.
 */
import { hasMessage } from '../catalog/message-schemas.ts'
import { listRecordTypes } from '../catalog/record-types.ts'
import { getApi, stableVersion } from '../catalog/apis.ts'
import { filledSample } from '../message/fill-example.ts'
import { resolveMessage } from '../schema/resolve.ts'
import { encodeFrame } from './encode-frame.ts'
import { messageOf } from './header.ts'
import type { Instance, NestedFormat } from '../nested/nested-format.ts'
import { readFrame } from './decode-frame.ts'
import type { Layout } from '../layout/layout.ts'
import { annotate, type ChosenFormats, type Readers, schemaPathOf } from '../nested/annotate.ts'
import { surroundings } from '../nested/batch-topic.ts'
import { BATCHES_WITHIN } from '../nested/batches-within.ts'
import { buildFieldFormats, type FieldFormat, KNOWN_TOPICS, userData } from '../nested/field-formats.ts'
import { CONNECT_ASSIGNMENT, FRAMEWORK_FORMATS, STREAMS_ASSIGNMENT } from '../nested/framework-formats.ts'
import { OFFSET_INDEX, TIME_INDEX, TRANSACTION_INDEX } from '../nested/index-files.ts'
import { LONE_RECORD } from '../nested/lone-record.ts'
import { JSON_TEXT, NUMBER_FORMATS, PLAIN_TEXT } from '../nested/plain-formats.ts'
import { PROTOBUF } from '../nested/protobuf/wire-format.ts'
import { SCHEMA_REGISTRY, SCHEMA_REGISTRY_PROTOBUF } from '../nested/registry/prefix-format.ts'
import { COOPERATIVE_USER_DATA, STICKY_USER_DATA } from '../nested/sticky-assignor.ts'
import { TELEMETRY } from '../nested/protobuf/telemetry.ts'
import { SASL } from '../nested/sasl/sasl.ts'
import { SASL_FRAME } from '../nested/sasl/frame.ts'
import { SASL_OAUTHBEARER } from '../nested/sasl/oauthbearer.ts'
import { SASL_PLAIN } from '../nested/sasl/plain.ts'
import { SASL_SCRAM } from '../nested/sasl/scram.ts'
import { note, undecodedShape } from '../nested/row-helpers.ts'
import { keyFormat, METADATA_RECORD, REMOTE_LOG_RECORD, schemaFormat } from '../nested/catalog-formats.ts'
import { JSON_MEMBERS } from '../nested/values/json.ts'
import { SELF_DESCRIBING } from '../nested/values/self-describing.ts'
import { NO_SCHEMAS } from '../nested/values/types.ts'
import { createValueFormat } from '../nested/values/value-rows.ts'
import { int32At } from '../bytes/numbers.ts'
import type { FrameSpec } from './frame-spec.ts'

/** The format of unrecognised bytes: one row, and a problem that names the choices. It is in no menu. */
const UNRECOGNISED: NestedFormat = {
  name: 'unrecognised',
  label: 'Not recognised',
  group: 'plain',
  fits: () => false,
  read: (tape, start, end, region) => {
    note(tape, 'not-recognised', start, end, '', end > start && end - start <= 4 ? end - start : '')
    if (end > start) tape.leaf(tape.use([{ ...undecodedShape(region), words: 'undecoded.unknown' }]), start, end)
    return { label: 'Not recognised' }
  },
}

/** Some of the requests that brokers forward. */
const FORWARDED = ['CreateTopics', 'DeleteTopics', 'CreatePartitions', 'IncrementalAlterConfigs', 'CreateAcls']

function forwardedRequest(name: string): Instance {
  const api = getApi(name)!
  const version = stableVersion(api)
  const body = filledSample(resolveMessage(messageOf(api, 'request'), version), 'example', new Uint8Array(0))
  return { label: api.request, bytes: encodeFrame({ side: 'request', apiKey: api.apiKey, version, body }).subarray(4) }
}

/** The request inside an Envelope (KIP-590): a frame without its size, which a broker forwards to the controller. */
export const REQUEST: NestedFormat = {
  name: 'request',
  label: 'Request without its size',
  group: 'frames',
  fits: (bytes) => {
    if (bytes.length < 8) return false
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
    const api = getApi(view.getInt16(0))
    const version = view.getInt16(2)
    return api !== undefined && version >= api.versions.lo && version <= api.versions.hi
  },
  read: (tape, start, end) => {
    const { shape, subject } = readFrame(tape, start, end, { side: 'request', hasSize: false })
    return { label: `${shape.label ?? 'request'} v${String(subject.version ?? '?')}` }
  },
  instances: () => FORWARDED.map(forwardedRequest),
}

/** Formats that are not record types. */
const GENERAL: readonly NestedFormat[] = [
  PLAIN_TEXT,
  JSON_TEXT,
  JSON_MEMBERS,
  ...NUMBER_FORMATS,
  ...SELF_DESCRIBING,
  SCHEMA_REGISTRY,
  SCHEMA_REGISTRY_PROTOBUF,
  createValueFormat(NO_SCHEMAS),
  PROTOBUF,
  TELEMETRY,
  STICKY_USER_DATA,
  COOPERATIVE_USER_DATA,
  SASL,
  SASL_PLAIN,
  SASL_SCRAM,
  SASL_OAUTHBEARER,
  SASL_FRAME,
  REQUEST,
  LONE_RECORD,
  BATCHES_WITHIN,
  OFFSET_INDEX,
  TIME_INDEX,
  TRANSACTION_INDEX,
]

/** A field that always holds this format. */
const always = (format: NestedFormat) => () => ({ format, sure: true })
/** Any bytes in it are a SASL message, also of a mechanism that is not known here. */
const login = () => ({ format: SASL, sure: true, certain: true })

let readers: Readers | undefined

/** Made at the first call, because it reads the record types. */
const getReaders = (): Readers =>
  (readers ??= {
    fields: buildFieldFormats({
      'EnvelopeRequest.RequestData': always(REQUEST),
      'SaslAuthenticateRequest.AuthBytes': login,
      'SaslAuthenticateResponse.AuthBytes': login,
      'ConsumerProtocolSubscription.UserData': userData({
        stream: schemaFormat('SubscriptionInfoData'),
        sticky: STICKY_USER_DATA,
        'cooperative-sticky': COOPERATIVE_USER_DATA,
      }),
      'ConsumerProtocolAssignment.UserData': userData({ stream: STREAMS_ASSIGNMENT }),
      'ConnectWorkerMetadata.Allocation': always(CONNECT_ASSIGNMENT),
      // Compressed metrics are opened as a separate layout.
      'PushTelemetryRequest.Metrics': (around) =>
        around.get('CompressionType') === 0 ? { format: TELEMETRY, sure: true } : undefined,
    }),
    byName: formatNamed,
  })

/** Opens the nested formats in a layout: those that the fields are known to hold, and those chosen by hand. */
export const opened = (plain: Layout, chosen?: ChosenFormats): Layout => annotate(plain, getReaders(), chosen)

/** The formats that belong in a bytes field, given the fields before it. */
export function fieldFormatsAt(layout: Layout, row: number): readonly FieldFormat[] {
  const path = schemaPathOf(layout.tape, layout.lineage(row), row)
  const choose = path === undefined ? undefined : getReaders().fields[path]
  return [choose?.(surroundings(layout, row)) ?? []].flat()
}

/** Opens `plain` as `model` is opened, its keys and values too. */
export function openedLike(
  model: Layout,
  plain: Layout,
  chosen = model.subject.formats,
  origin = plain.origin,
): Layout {
  const layout = opened(plain, chosen)
  return model.subject.openValues?.(layout, origin) ?? layout
}

let known: ReadonlyMap<string, NestedFormat> | undefined

/** All formats by name, in the order of a menu; made at the first call. */
function knownFormats(): ReadonlyMap<string, NestedFormat> {
  if (known) return known
  const types = listRecordTypes().filter(({ leading }) => leading !== 'frame' && leading !== 'json')
  const all = [
    ...GENERAL,
    ...types.filter(({ kind }) => kind === 'embedded').map(({ name }) => schemaFormat(name)),
    METADATA_RECORD,
    ...KNOWN_TOPICS.filter((topic) => types.some(({ place }) => place.topic === topic)).map(keyFormat),
    ...types.filter(({ kind }) => kind !== 'embedded').map(({ name }) => schemaFormat(name)),
    REMOTE_LOG_RECORD,
    ...FRAMEWORK_FORMATS,
  ]
  return (known = new Map(all.map((format) => [format.name, format])))
}

/** All nested formats, in the order of a menu. */
export const allFormats = (): readonly NestedFormat[] => [...knownFormats().values()]

/** The format with this name, or a message with this name after its version; undefined if there is neither. */
export const formatNamed = (name: string): NestedFormat | undefined =>
  knownFormats().get(name) ??
  (name === UNRECOGNISED.name ? UNRECOGNISED : hasMessage(name) ? schemaFormat(name) : undefined)

export const MARKER_KEY_FORMAT = 'reading:ControlRecordTypeSchema'

/** The key of the control record that ends a transaction: version 0, then 0 for abort or 1 for commit. */
export const isMarkerKey = (bytes: Uint8Array): boolean => bytes.length === 4 && int32At(bytes, 0) >>> 1 === 0

/** Transactions commit offsets, so `__consumer_offsets` has their markers too. No key of its own is that short. */
export const markerKeyIn = (topic: string | null | undefined, key: Uint8Array): FrameSpec | undefined =>
  topic === '__consumer_offsets' && isMarkerKey(key) ? { format: MARKER_KEY_FORMAT } : undefined
