/** Keeps a fix that adds a missing field from changing what the request does. */
import { composeSplices } from '../../bytes/byte-arrays.ts'
import { hexEncode } from '../../bytes/hex.ts'
import { spliceEdit } from '../../edit/edit.ts'
import { valuesOf } from '../../edit/versions/convert-values.ts'
import { findDerivation } from '../../edit/versions/new-fields.ts'
import { getApi } from '../../catalog/apis.ts'
import { fieldAt, isReadable } from '../../rules/response/check-response.ts'
import type { Cause, Explanation } from '../diagnosis.ts'
import { fixOf } from '../hypotheses/change-bytes.ts'
import { listChangedFields } from './changed-fields.ts'
import { decodeAsExplained } from './with-rewrites.ts'

/** Gives a missing field its derived value in place of the default, as a rewrite does. */
export function withDerivedValue(explanation: Explanation, given: Uint8Array): Explanation {
  const { fix, side, apiKey = -1, also } = explanation
  const message = side && getApi(apiKey)?.[side]
  const missing = [explanation, ...(also ?? [])].find(
    ({ code, at }) => code === 'field-missing' && message && findDerivation(message, at.path),
  )
  if (!fix || !missing) return explanation
  const fixed = decodeAsExplained(given, explanation)
  if (!isReadable(fieldAt(fixed, 'body'))) return explanation
  const { path } = missing.at
  const { value, origin } = findDerivation(message!, path)!(valuesOf(fixed).body)!
  const after = fixed.subject.read(spliceEdit(fixed, { op: 'set', path, value }))
  const row = after.row(path)
  const hex = hexEncode(after.bytes.subarray(after.start(row), after.end(row)), ' ')
  const describe = <T extends Cause>(cause: T): T =>
    cause === missing ? { ...cause, facts: { ...cause.facts, hex, origin: origin! } } : cause
  const changes = composeSplices(fix.changes, listChangedFields(fixed, after), after.bytes)
  return {
    ...describe(explanation),
    ...(also && { also: also.map(describe) }),
    fix: fixOf(given, after.bytes, changes),
  }
}
