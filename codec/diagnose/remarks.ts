/** Remarks on bytes that decode cleanly: allowed, but not always expected. */
import { hexDigits } from '../bytes/hex.ts'
import type { Layout } from '../layout/layout.ts'
import type { Severity } from '../layout/problem.ts'
import { codecOf } from '../records/compression/codecs.ts'
import type { Place } from './diagnosis.ts'
import { UNSUPPORTED } from './hypotheses/versions.ts'

export type RemarkCode =
  | 'secret' // a password or token in clear text
  | 'null-records' // a Fetch response whose records are null
  | 'refused' // an ApiVersions response that refuses the version asked for
  | 'refused-as-asked' // the same with a body of the version that was refused
  | 'no-answer' // a Produce request that no response follows
  | 'offset-range' // a batch of a producer whose offsets do not agree with its number of records
  | 'nothing-whole' // a cut batch with no whole one before it
  | 'tag-order' // tagged fields not in ascending order
  | 'many-elements' // an array that is longer than Kafka 4.4 accepts
  | 'many-tags' // the same for tagged fields
  | 'old-for-zstd' // a batch compressed with zstd in a version that has none
  | 'software-name' // a name or version of the client's software that brokers refuse

export interface Remark extends Place {
  readonly code: RemarkCode
  readonly severity: Severity
}

/** Rows to look at. After them, only rows that are large enough for one of the limits matter. */
const MOST_ROWS = 20_000

/** The first version of Produce that can have batches compressed with zstd. */
const ZSTD_VERSION = 7

/** The limits of brokers and clients since Kafka 4.4. */
const MOST_ELEMENTS = 1_000_000
const MOST_TAGS = 10_000
/** The fewest bytes of more tagged fields than that. Too many elements take even more. */
const LARGE = 2 * MOST_TAGS

/** What a broker accepts as name and version of the client's software. */
const SOFTWARE = /^[a-zA-Z0-9](?:[a-zA-Z0-9\-.]*[a-zA-Z0-9])?$/

const isRefused = (software: unknown): boolean => typeof software === 'string' && !SOFTWARE.test(software)

/** In order of offset, the first of each kind. */
export function remarksOn(layout: Layout): Remark[] {
  const found = new Map<RemarkCode, Remark>()
  const add = (code: RemarkCode, severity: Severity, row: number): void => {
    if (found.has(code)) return
    found.set(code, { code, severity, offset: layout.start(row), end: layout.end(row), path: layout.path(row) })
  }
  const { schema, version } = layout.subject
  const after = (row: number): number =>
    row < MOST_ROWS || layout.end(row) - layout.start(row) >= LARGE ? row + 1 : layout.subtreeEnd(row)
  let lastDelta = -1
  for (let row = 0; row < layout.rowCount; row = after(row)) {
    const { secret, name, role, words, region } = layout.shape(row)
    if (role === 'tagCount' && Number(layout.value(row)) > MOST_TAGS) add('many-tags', 'warning', row)
    if ((role === 'count' || role === 'compactCount') && Number(layout.value(row)) > MOST_ELEMENTS)
      add('many-elements', 'warning', row)
    if (name === 'lastOffsetDelta') lastDelta = row
    if (name === 'recordCount' && schema?.name === 'ProduceRequest' && lastDelta >= 0)
      if (Number(layout.value(row)) !== Number(layout.value(lastDelta)) + 1) add('offset-range', 'warning', lastDelta)
    // These are masked as a precaution, and are no password in clear text.
    const isPrecaution =
      words === 'sasl.salt' ||
      words === 'sasl.verifier' ||
      (role !== 'field' && (region === 'batch' || region === 'record'))
    if (secret === true && !isPrecaution && layout.end(row) > layout.start(row)) add('secret', 'warning', row)
    if (schema?.name === 'ProduceRequest' && words === 'batch.attributes')
      if (version! < ZSTD_VERSION && codecOf(Number(layout.value(row))) === 'zstd') add('old-for-zstd', 'warning', row)
    if (role !== 'field') continue
    if (schema?.name === 'FetchResponse' && name === 'Records' && layout.value(row) === null)
      add('null-records', 'warning', row)
    if (schema?.name === 'ApiVersionsResponse' && name === 'ErrorCode' && layout.value(row) === UNSUPPORTED) {
      if (version === 0) add('refused', 'info', row)
      else add('refused-as-asked', 'warning', row)
    }
    if (schema?.name === 'ProduceRequest' && name === 'Acks' && layout.value(row) === 0) add('no-answer', 'info', row)
    if (schema?.name === 'ApiVersionsRequest' && name.startsWith('ClientSoftware') && isRefused(layout.value(row)))
      add('software-name', 'warning', row)
  }
  for (const { code, path, start } of layout.problems) {
    if (code === 'tags-out-of-order') add('tag-order', 'warning', Math.max(0, layout.at(start)))
    if (code === 'partial-batch' && /\[0\]$/.test(path)) add('nothing-whole', 'warning', Math.max(0, layout.row(path)))
  }
  return [...found.values()].sort((a, b) => a.offset - b.offset)
}

const SENTENCES: Record<RemarkCode, string> = {
  secret: 'there is a password or token in clear text here. Take it out before you share these bytes',
  'null-records':
    'the records are null. The schema allows that, but librdkafka refuses it as MessageSetSize -1: send an empty record set, of length 0, in its place',
  refused:
    'the broker does not know the version that was asked for, and answers with a v0 body. Brokers before 2.4 leave the list of APIs empty; later ones name the versions of ApiVersions to ask with',
  'refused-as-asked':
    'error 35 refuses the version that was asked for, so the body must be of v0, and this one is not. Clients cannot read it: write the body as v0',
  'no-answer': 'with acks 0 the broker sends no response to this request',
  'offset-range':
    'brokers refuse this batch with INVALID_RECORD: in a Produce request, the last offset delta must be the number of records less one',
  'nothing-whole':
    'the set has no complete batch: the only one is partial. A consumer that sees this over and over has a limit on bytes below the size of one batch',
  'tag-order':
    'tagged fields must be written in ascending order of their tags (KIP-482). Readers accept these too; sort them where they are written',
  'many-elements': 'the array has more than 1,000,000 elements. Since version 4.4, Kafka refuses such a message',
  'many-tags': 'there are more than 10,000 tagged fields. Since version 4.4, Kafka refuses such a message',
  'old-for-zstd':
    'brokers refuse zstd in this version with UNSUPPORTED_COMPRESSION_TYPE: it exists since version 7 of Produce (KIP-110)',
  'software-name':
    'brokers refuse this request with INVALID_REQUEST: names and versions of software consist of letters, digits, dots and hyphens, and begin and end with a letter or digit',
}

/** One sentence or two with the offset and the path. */
export const formatRemark = ({ code, offset, path }: Remark): string =>
  `At 0x${hexDigits(offset)}, ${path === '' ? '' : `${path}: `}${SENTENCES[code]}.`
