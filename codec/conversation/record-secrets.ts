/** Whether the records of a frame have secrets. No rows are made, because every saved frame passes through here. */
import { int32At } from '../bytes/numbers.ts'
import { utf8Decode } from '../bytes/utf8.ts'
import { uuidText } from '../bytes/uuid.ts'
import { getApi } from '../catalog/apis.ts'
import { type FrameSpec, headerStart } from '../frame/frame-spec.ts'
import { findOwnVersion, headerVersionOf, messageOf, resolveHeader } from '../frame/header.ts'
import { type Secrecy, secrecyOf, type SecretRange, strongestOf } from '../layout/secrets.ts'
import { Skimmer } from '../message/skim.ts'
import { PARTITION_FIELDS, TOPIC_FIELDS } from '../nested/secrets/record-rows.ts'
import { type ScanOptions, SecretScan } from '../nested/secrets/secret-batches.ts'
import { isSecretTopic } from '../nested/secrets/secret-records.ts'
import { resolveMessage } from '../schema/resolve.ts'
import { withCatalog } from '../catalog/own-catalog.ts'

type Label = 'topic' | 'topicId' | 'partition' | 'records'

let visit: (label: Label, start: number, end: number) => void
const skimmer = /* @__PURE__ */ new Skimmer<Label>(
  ({ name, type }) => {
    if (type.kind === 'records') return 'records'
    if (TOPIC_FIELDS.has(name)) return type.kind === 'uuid' ? 'topicId' : 'topic'
    return PARTITION_FIELDS.has(name) ? 'partition' : undefined
  },
  (label, start, end) => visit(label, start, end),
)

/** For a message with records, of a known API. A user's schema cannot hide what Kafka's finds. */
export function judgeRecordFrame(bytes: Uint8Array, spec: FrameSpec, options: ScanOptions): Secrecy | undefined {
  const judge = (): Secrecy | undefined => judgeBySchema(bytes, spec, options)
  return findOwnVersion(spec) ? strongestOf([judge(), withCatalog(undefined, judge)]) : judge()
}

/** A newer version is read as the latest known one. */
function judgeBySchema(bytes: Uint8Array, spec: FrameSpec, options: ScanOptions): Secrecy | undefined {
  const { side = 'request', apiKey = -1 } = spec
  const api = getApi(apiKey)!
  const version = Math.max(0, Math.min(spec.version ?? 0, api.versions.hi))
  const { opens, decompressors } = options
  let found: SecretRange[] = []
  let inSecretTopic = false
  let partition: number | undefined
  let unreadStart = Infinity
  visit = (label, start, end) => {
    if (label === 'topic') inSecretTopic = isSecretTopic(utf8Decode(bytes.subarray(start, end)))
    else if (label === 'topicId') inSecretTopic = isSecretTopic(uuidText(bytes.subarray(start, end)))
    else if (label === 'partition') partition = int32At(bytes, start)
    else if (start < end && secrecyOf(found) !== 'secret') {
      const scan = new SecretScan(bytes, { inSecretTopic, partition, opens, decompressors })
      found = found.concat(scan.batches(start, end).secrets)
      unreadStart = scan.unreadStart
    }
  }
  const body = skimmer.scan(
    resolveHeader(side, headerVersionOf(api, side, version)),
    bytes,
    headerStart(spec),
    bytes.length,
  )
  const end = body < 0 ? body : skimmer.scan(resolveMessage(messageOf(api, side), version), bytes, body, bytes.length)
  if (found.length > 0) return secrecyOf(found)
  if (end !== bytes.length) return secrecyOf(new SecretScan(bytes, options).unread(0, bytes.length).secrets)
  // After a length that is too small, the rest of the last record set can pass for tagged fields.
  return secrecyOf(new SecretScan(bytes, { opens, decompressors, partition }).unread(unreadStart, end).secrets)
}
