/** Applies the assessment of any frame to a check's response, and says whose records it has. */
import { spliced, viewOf } from '../../bytes/byte-arrays.ts'
import { API } from '../../catalog/api-keys.ts'
import { assessFrame } from '../../diagnose/assess-frame.ts'
import { type Entry, rankEntries } from '../../diagnose/assessment.ts'
import { diagnose } from '../../diagnose/diagnose.ts'
import { decodeAs } from '../../frame/decode.ts'
import { openAllCompressed } from '../../frame/open-compressed.ts'
import { isVersionRefusal, responseSpec } from '../../frame/response-spec.ts'
import { joinAdvice } from '../../layout/advice.ts'
import type { Layout } from '../../layout/layout.ts'
import { isBroken } from '../../layout/problem.ts'
import { type Batch, listBatches, listRecords } from '../../records/walk-records.ts'
import type { Field } from '../../rules/field.ts'
import { contentOf } from '../../rules/response/breach.ts'
import { fieldAt } from '../../rules/response/check-response.ts'
import { decodeRequest } from '../send/policy.ts'
import { findExcessFields } from '../send/response-limit.ts'
import type { KnownLog } from './known-log.ts'
import { Fault } from './outcomes.ts'
import type { SentRequest } from './requests.ts'
import { SIZE_BYTES } from './response-head.ts'
import type { Exchange, RecordOwner } from './types.ts'

export interface JudgedResponse {
  readonly body: Field
  readonly exchange: Exchange
  /** What leaves no value of the response to be trusted. */
  readonly malformed?: Fault | undefined
  /** Bytes after the last field. The values before them can be used. */
  readonly surplus?: Fault | undefined
  /** Broken rules for which the check may know a better cause, the worst first. */
  readonly objections: readonly Fault[]
}

const WELL_FORMED = 'A response has exactly the fields of its version, and what they hold is intact.'

export type OwnRecords = Pick<KnownLog, 'isOwn' | 'isOwnBatch'>

/** The end of a transaction has one record, of which only a few numbers vary. */
const MARKER_BYTES = 78
const isMarker = ({ isControl, bytes }: Batch): boolean => isControl && bytes.length === MARKER_BYTES

function findOwner(layout: Layout, own: OwnRecords): RecordOwner {
  if (layout.problems.some(({ code, severity }) => isBroken(severity) && code !== 'crc-mismatch')) return 'unknown'
  let owner: RecordOwner = 'own'
  const doubt = (): void => void (owner = 'unknown')
  const partitions = fieldAt(layout, 'body')
    .get('Responses')
    .elements.flatMap((topic) => topic.get('Partitions').elements)
  for (const partition of partitions) {
    const set = contentOf(partition.get('Records')) ?? new Uint8Array()
    // A set can end within a header, which has no record.
    for (const batch of listBatches(set, (fault) => fault === 'truncated' || doubt())) {
      if (batch.isTruncated ? own.isOwnBatch(batch.bytes) : isMarker(batch)) continue
      for (const record of listRecords(batch, doubt)) if (!own.isOwn(record)) return 'others'
    }
  }
  return layout.problems.some(({ code }) => code === 'trailing-bytes') ? 'unknown' : owner
}

/** Whether an entry is a mistake of the broker. */
function isDeviation({ kind, code, severity, path }: Entry): boolean {
  const isLegalOddity = severity === 'info' || code === 'long-varint'
  if (isLegalOddity || kind === 'rule') return false
  // Kafka lists only the brokers that have the listener which was reached, so the controller can be missing.
  if (kind === 'mismatch') return path !== 'body.ControllerId'
  const isAboutProducer = kind === 'remark' && path.includes('batch[')
  return !isAboutProducer
}

/** One encoder makes the headers of all APIs. */
const keyOf = (apiKey: number, { code, path }: Entry): string =>
  `${path.startsWith('body') ? apiKey : 'header'} ${code} ${path.replaceAll(/\[\d+]/g, '')}`

/** The decoder's remedies are for someone who reads the bytes. This reader writes them. */
function adviseAuthor(entry: Entry, layout: Layout): string {
  const { apiKey = -1, version } = layout.subject
  const fits = (later: number): boolean =>
    decodeAs(layout.bytes, { ...responseSpec(layout.subject, layout.bytes), version: later }).problems.length === 0
  // v1 added the throttle time, and v3 is flexible.
  if (isVersionRefusal(apiKey, layout.bytes) && [1, 3].some(fits))
    return 'The refusal has the layout of a later version. Write this response as v0.'
  if (entry.code === 'other-version') return `${entry.text} Write this response as v${version}.`
  return entry.code.startsWith('other-') ? entry.text : joinAdvice(entry)
}

/** The frame without the bytes after its last field, if nothing else is wrong with its encoding. */
function trimSurplus({ bytes, problems }: Layout): Uint8Array | undefined {
  const [first, ...others] = problems.filter(({ severity }) => severity !== 'info')
  if (first?.code !== 'trailing-bytes' || first.end !== bytes.length || others.length > 0) return undefined
  const trimmed = Uint8Array.from(bytes.subarray(0, first.start))
  viewOf(trimmed).setInt32(0, trimmed.length - SIZE_BYTES)
  return trimmed
}

export async function judgeResponse(response: Uint8Array, sent: SentRequest, own: OwnRecords): Promise<JudgedResponse> {
  const request = decodeRequest(sent.bytes)
  const spec = responseSpec(sent, response)
  const excess = findExcessFields(response, spec)
  if (excess !== undefined) {
    const exchange = { request: sent, response, owner: sent.apiKey === API.Fetch ? 'unknown' : 'own' } as const
    const malformed = new Fault(`The ${sent.name} response has ${excess}.`, { exchange })
    return { body: fieldAt(decodeAs(new Uint8Array(), spec), 'body'), exchange, malformed, objections: [] }
  }
  const diagnosis = diagnose(response, { ...spec, requestLayout: request })
  const [layout, ...decompressed] = await openAllCompressed(diagnosis.layout)
  const entries = rankEntries(assessFrame(diagnosis, { decompressed, request })).filter(isDeviation)
  // Where the records are in a malformed response, only its repair shows.
  const repair = entries[0]?.kind === 'cause' ? entries[0].fixes[0] : undefined
  const repaired = repair ? decodeAs(repair.rewrite?.bytes ?? spliced(response, [repair.fix]), spec) : layout!
  const owner = sent.apiKey === API.Fetch ? findOwner(repaired, own) : 'own'
  const exchange = { request: sent, response, owner }

  const toFault = (entry: Entry): Fault => {
    const details = { at: entry, key: keyOf(sent.apiKey, entry), exchange }
    if (entry.kind === 'mismatch') {
      const { title, rule, isHarmless } = entry.mismatch
      return new Fault(title, { ...details, expected: rule, isMismatch: true, isMild: isHarmless })
    }
    // The text of an entry can quote bytes, and its title does not.
    const cause = owner === 'own' ? adviseAuthor(entry, layout!).replace(/^At \S+, \S+: /, '') : entry.title
    return new Fault(`The ${sent.name} response is malformed.`, { ...details, cause, expected: WELL_FORMED })
  }
  const isFatal = (entry: Entry): boolean =>
    entry.kind !== 'mismatch' || (entry.mismatch.kind === 'mirror' && entry.mismatch.isHarmless !== true)
  const fatal = entries.find(isFatal)
  const trimmed = fatal && trimSurplus(layout!)
  const rest = trimmed && (await judgeResponse(trimmed, sent, own))
  if (fatal && rest && !rest.malformed) {
    const objections = rest.objections.map((fault) => fault.with({ exchange }))
    return { body: rest.body, exchange, surplus: toFault(fatal), objections }
  }
  return {
    body: fieldAt(layout!, 'body'),
    exchange,
    malformed: fatal && toFault(fatal),
    objections: entries.filter((entry) => !isFatal(entry)).map(toFault),
  }
}
