/**
 * Judges the records that a text has. Kafka's and Connect's own are judged as in a segment. In all of them, a secret that
 * the masking of texts would hide stays masked.
 */
import { maskBytes, mergeSecrets, secrecyOf, type SecretRange } from '../../layout/secrets.ts'
import { findRecordSecrets, isSecretValue } from '../../nested/secrets/secret-records.ts'
import { findTextSecrets } from '../../nested/secrets/text-secrets.ts'
import {
  findOwnSecrets,
  findPrintedMetadataSecrets,
  findValueSecrets,
  maskHeader,
} from '../../nested/secrets/value-secrets.ts'
import { byStart, extentOf } from '../model/claims.ts'
import type { InputChunk, ParsedInput } from '../model/parsed-input.ts'
import { findOverlap } from './secret-lines.ts'
import type { SourceText } from '../model/source-text.ts'
import type { PrintedPart, PrintedRecord } from '../model/printed-record.ts'
import { showsTextAs } from '../model/input-forms.ts'

/** Notes the strings and the printed records that have a secret. */
export function withSecretValues({ text }: SourceText, input: ParsedInput): ParsedInput {
  const isLegible = ({ printed, form = input.form }: InputChunk): boolean =>
    printed !== undefined || showsTextAs(form, 'string')
  const secrets = input.chunks.some(isLegible) ? findTextSecrets(text).sort(byStart) : []
  if (secrets.length === 0 && !input.chunks.some(({ printed }) => printed && isSecretRecord(printed.record)))
    return input
  const secretIn = findOverlap(mergeSecrets(secrets))
  // A record's key and value are two chunks, and must keep sharing it.
  const records = new Map<PrintedRecord, PrintedRecord>()
  const chunks = input.chunks.map((chunk): InputChunk => {
    const isSecret = chunk.printed !== undefined && isSecretRecord(chunk.printed.record)
    if (!isSecret && !(isLegible(chunk) && secretIn(extentOf(chunk)))) return chunk
    if (!chunk.printed) return { ...chunk, hasSecret: true }
    const { record, part } = chunk.printed
    if (!records.has(record)) records.set(record, withMasked(record))
    return { ...chunk, printed: { part, record: records.get(record)! } }
  })
  return { ...input, chunks }
}

/** Those that the record would have in a segment. */
function listRecordSecrets({ key, value, caveats, truncated }: PrintedRecord): SecretRange[] {
  if (!value) return []
  if (!key && caveats.key && isSecretValue(value)) return [{ start: 0, end: value.length }]
  const printed = key ? [] : findPrintedMetadataSecrets(value)
  return printed.length > 0 ? printed : findRecordSecrets(key, value, { isTruncated: truncated?.includes('value') })
}

const isSecretRecord = (record: PrintedRecord): boolean => listRecordSecrets(record).length > 0

function withMasked(record: PrintedRecord): PrintedRecord {
  const ofKey = record.key ? findOwnSecrets(record.key) : []
  const ofValue = record.value ? mergeSecrets([...listRecordSecrets(record), ...findOwnSecrets(record.value)]) : []
  const headers = record.headers.map(maskHeader)
  const hasSecretHeader = headers.some((header, i) => header !== record.headers[i])
  const secrecy = hasSecretHeader ? 'secret' : secrecyOf([...ofKey, ...ofValue])
  if (!secrecy) return record
  const key = record.key && maskBytes(record.key, ofKey)
  return { ...record, masked: { key, value: record.value && maskBytes(record.value, ofValue), headers, secrecy } }
}

/** A value that a text has without its record. `secrets` is what its frame's marks say. */
export function toLoneValue(value: Uint8Array, secrets: 'named' | 'all' | undefined): PrintedPart {
  const record: PrintedRecord = {
    topic: null,
    partition: null,
    offset: null,
    timestamp: null,
    key: null,
    value,
    headers: [],
    caveats: { key: 'not-printed' },
  }
  if (!secrets) return { part: 'value', record: isSecretRecord(record) ? withMasked(record) : record }
  const masked = maskBytes(value, secrets === 'all' ? [{ start: 0, end: value.length }] : findValueSecrets(value))
  return { part: 'value', record: { ...record, masked: { key: null, value: masked, headers: [], secrecy: 'secret' } } }
}
