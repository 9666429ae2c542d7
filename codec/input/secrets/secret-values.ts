/** A secret that the masking of texts would hide stays masked where it is read as a part of a record. */
import type { Range } from '../../bytes/range.ts'
import { maskBytes } from '../../layout/secrets.ts'
import { findRecordSecrets, isSecretTopic } from '../../nested/secrets/secret-records.ts'
import { findTextSecrets } from '../../nested/secrets/text-secrets.ts'
import { findOwnSecrets, findValueSecrets, maskHeader } from '../../nested/secrets/value-secrets.ts'
import { byStart, extentOf } from '../model/claims.ts'
import type { InputChunk, ParsedInput } from '../model/parsed-input.ts'
import { findOverlap, STRING_FORMS } from './secret-lines.ts'
import type { SourceText } from '../model/source-text.ts'
import type { PrintedPart, PrintedRecord } from '../model/printed-record.ts'

/** Notes the strings and the printed records whose text has a secret. */
export function withSecretValues({ text }: SourceText, input: ParsedInput): ParsedInput {
  const isLegible = ({ printed, form = input.form }: InputChunk): boolean =>
    printed !== undefined || STRING_FORMS.includes(form)
  const secrets = input.chunks.some(isLegible) ? findTextSecrets(text).sort(byStart) : []
  if (secrets.length === 0 && !input.chunks.some(({ printed }) => printed && isSecretRecord(printed.record)))
    return input
  const secretIn = findOverlap(secrets)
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

const listRecordSecrets = ({ key, value, topic }: PrintedRecord): Range[] =>
  key && value ? findRecordSecrets(key, value, { inSecretTopic: isSecretTopic(topic) }) : []

const isSecretRecord = (record: PrintedRecord): boolean => listRecordSecrets(record).length > 0

function withMasked(record: PrintedRecord): PrintedRecord {
  const mask = (bytes: Uint8Array | null): Uint8Array | null => bytes && maskBytes(bytes, findOwnSecrets(bytes))
  const value = isSecretRecord(record) ? maskBytes(record.value!, listRecordSecrets(record)) : mask(record.value)
  const masked = { key: mask(record.key), value, headers: record.headers.map(maskHeader) }
  const isSame =
    masked.key === record.key &&
    masked.value === record.value &&
    masked.headers.every((header, i) => header === record.headers[i])
  return isSame ? record : { ...record, masked }
}

/** A value that a text has without its record. */
export function toLoneValue(value: Uint8Array, hasSecret: boolean): PrintedPart {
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
  const masked = hasSecret && { masked: { key: null, value: maskBytes(value, findValueSecrets(value)), headers: [] } }
  return { part: 'value', record: { ...record, ...masked } }
}
