/** The secrets of the built-in samples are public, so they are not masked. No real login or key has these values. */
import { hexEncode } from '../../bytes/hex.ts'
import { SAMPLE_SECRETS } from '../../message/example-rules.ts'

const MAX_BYTES = 32

export const isSampleSecret = (bytes: Uint8Array): boolean =>
  bytes.length <= MAX_BYTES && Object.values<string>(SAMPLE_SECRETS).includes(hexEncode(bytes))
