/** Says which of the new bytes of a fix are a password or a token: some fixes write a whole body again. */
import { spliced } from '../bytes/byte-arrays.ts'
import { decodeAs } from '../frame/decode.ts'
import { secretsIn } from '../layout/secrets.ts'
import type { Explanation } from './diagnosis.ts'

/** The explanation with the secrets in its fix, if there are any. */
export function withSecrets(bytes: Uint8Array, explanation: Explanation): Explanation {
  const { fix, fixedSpec } = explanation
  if (!fix || !fixedSpec) return explanation
  const secrets = secretsIn(decodeAs(spliced(bytes, fix.changes), fixedSpec))
  let grown = 0
  const changes = fix.changes
    .toSorted((a, b) => a.start - b.start)
    .map((change) => {
      const from = change.start + grown
      const { length } = change.bytes
      grown += length - (change.end - change.start)
      const inside = secrets
        .map(({ start, end }) => ({ start: Math.max(0, start - from), end: Math.min(length, end - from) }))
        .filter(({ start, end }) => start < end)
      return inside.length === 0 ? change : { ...change, secrets: inside }
    })
  return { ...explanation, fix: { ...fix, changes } }
}
