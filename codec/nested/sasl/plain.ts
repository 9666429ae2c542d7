/** SASL PLAIN (RFC 4616): authorization id, user name and password, separated by zero bytes. */
import { isPlainText } from '../row-helpers.ts'
import type { NestedFormat } from '../nested-format.ts'
import { isSampleSecret } from '../secrets/sample-secrets.ts'
import { saslInstance, SaslRows } from './rows.ts'

const MAX_MESSAGE_BYTES = 65536

/** The three parts, if the bytes are text with exactly two zero bytes. */
function splitMessage(bytes: Uint8Array): readonly Uint8Array[] | undefined {
  if (bytes.length > MAX_MESSAGE_BYTES) return undefined
  const first = bytes.indexOf(0)
  const second = bytes.indexOf(0, first + 1)
  if (second < 0) return undefined
  const parts = [bytes.subarray(0, first), bytes.subarray(first + 1, second), bytes.subarray(second + 1)]
  return parts.every(isPlainText) ? parts : undefined
}

/**
 * Whether it is a message whose name or password may be empty. Two texts before an empty password are not one: they are
 * more likely a name and a password in the wrong places, and must stay masked.
 */
export function isUnfinishedPlain(bytes: Uint8Array): boolean {
  const [authorizationId, name, password] = splitMessage(bytes) ?? []
  if (!authorizationId || !name || !password) return false
  return password.length > 0 || authorizationId.length === 0
}

/** The login message with an unencrypted password. The response to it is empty. */
export const SASL_PLAIN: NestedFormat = {
  name: 'sasl-plain',
  label: 'SASL PLAIN',
  group: 'security',
  fits: (bytes) =>
    splitMessage(bytes)
      ?.slice(1)
      .every(({ length }) => length > 0) === true,
  instances: () => [saslInstance('SASL PLAIN', 'request', '\0user\0password')],
  read: (tape, start, end, region) => {
    const rows = new SaslRows(tape, start, end, region, ['\0'])
    for (const name of ['authorizationId', 'authenticationId']) {
      const zero = rows.find(0)
      if (zero < 0) {
        rows.broken('two zero bytes')
        return { label: 'SASL PLAIN' }
      }
      rows.text(name, zero)
      rows.separator()
    }
    const third = rows.find(0)
    rows.text('password', third < 0 ? end : third, { secret: !isSampleSecret(tape.bytes.subarray(rows.at, end)) })
    if (third >= 0) rows.broken('no third zero byte')
    return { label: 'SASL PLAIN' }
  },
}
