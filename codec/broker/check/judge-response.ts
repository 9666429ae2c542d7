/** Applies the assessment of any frame to a check's response, and says whose records it has. */
import { spliced } from '../../bytes/byte-arrays.ts'
import { API } from '../../catalog/api-keys.ts'
import { assessFrame } from '../../diagnose/assess-frame.ts'
import { type Entry, rankEntries } from '../../diagnose/assessment.ts'
import { diagnose } from '../../diagnose/diagnose.ts'
import { decodeAs } from '../../frame/decode.ts'
import { openAllCompressed } from '../../frame/open-compressed.ts'
import { responseSpec } from '../../frame/response-spec.ts'
import { joinAdvice } from '../../layout/advice.ts'
import type { Layout } from '../../layout/layout.ts'
import { isBroken } from '../../layout/problem.ts'
import { listBatches, listRecords } from '../../records/walk-records.ts'
import type { Field } from '../../rules/field.ts'
import { contentOf } from '../../rules/response/breach.ts'
import { fieldAt } from '../../rules/response/check-response.ts'
import { decodeRequest } from '../send/policy.ts'
import { findExcessFields } from '../send/response-limit.ts'
import type { KnownLog } from './known-log.ts'
import { Fault } from './outcomes.ts'
import type { SentRequest } from './requests.ts'
import type { Exchange, RecordOwner } from './types.ts'

export interface JudgedResponse {
  readonly body: Field
  readonly exchange: Exchange
  /** What leaves no value of the response to be trusted. */
  readonly malformed?: Fault | undefined
  /** Broken rules for which the check may know a better cause, the worst first. */
  readonly objections: readonly Fault[]
}

export type OwnRecords = Pick<KnownLog, 'isOwn' | 'isOwnBatch'>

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
      if (batch.isTruncated && own.isOwnBatch(batch.bytes)) continue
      for (const { value } of listRecords(batch, doubt)) if (!own.isOwn(value)) return 'others'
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

export async function judgeResponse(response: Uint8Array, sent: SentRequest, own: OwnRecords): Promise<JudgedResponse> {
  const request = decodeRequest(sent.bytes)
  const spec = responseSpec(sent, response)
  const excess = findExcessFields(response, spec)
  if (excess !== undefined) {
    const exchange = { request: sent.bytes, response, owner: sent.apiKey === API.Fetch ? 'unknown' : 'own' } as const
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
  const exchange = { request: sent.bytes, response, owner }

  const toFault = (entry: Entry): Fault => {
    const details = { at: entry, key: keyOf(sent.apiKey, entry), exchange }
    if (entry.kind === 'mismatch') {
      const { title, rule, isHarmless } = entry.mismatch
      return new Fault(title, { ...details, cause: rule, isMild: isHarmless })
    }
    // The text of an entry can quote bytes, and its title does not.
    const cause = owner === 'own' ? joinAdvice(entry).replace(/^At \S+, \S+: /, '') : entry.title
    return new Fault(`The ${sent.name} response is malformed.`, { ...details, cause })
  }
  const isFatal = (entry: Entry): boolean =>
    entry.kind !== 'mismatch' || (entry.mismatch.kind === 'mirror' && entry.mismatch.isHarmless !== true)
  const fatal = entries.find(isFatal)
  return {
    body: fieldAt(layout!, 'body'),
    exchange,
    malformed: fatal && toFault(fatal),
    objections: entries.filter((entry) => !isFatal(entry)).map(toFault),
  }
}
