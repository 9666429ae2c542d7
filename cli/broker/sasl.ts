/** The client's side of SASL PLAIN (RFC 4616) and SCRAM (RFC 5802), carried by SaslAuthenticate (KIP-152). */
import { promisify } from 'node:util'
import { API, ERROR, errorName, utf8Encode } from '../../codec/index.ts'
import { type BrokerConnection, SendError } from './connection.ts'
import { node } from '../process/node-modules.ts'

export const MECHANISMS = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] as const

export interface Credentials {
  readonly mechanism: (typeof MECHANISMS)[number]
  readonly username: string
  readonly password: string
}

/** Sends one SASL message and resolves to the server's. */
type RoundTrip = (message: string) => Promise<string>

interface AuthenticateResponse {
  readonly errorCode: number
  readonly authBytes: Uint8Array
  readonly sessionLifetimeMs?: bigint
}

/** RFC 7677's minimum. Fewer would make the password cheap to guess from the proof. */
const MIN_ITERATIONS = 4096
/** Far above Kafka's maximum of 16,384, but still quick. */
const MAX_ITERATIONS = 1_000_000
/** No channel binding, no authorization id. */
const GS2_HEADER = 'n,,'
/** The share of a session's lifetime in which it is reused. */
const SESSION_SHARE = 0.8

const loginError = (reason: string): SendError => new SendError('unreachable', `SASL authentication failed: ${reason}.`)

/** Rejects with SendError. */
export async function authenticate(
  connection: BrokerConnection,
  credentials: Credentials,
  signal: AbortSignal,
): Promise<void> {
  const { mechanism, username, password } = credentials
  const { errorCode, mechanisms } = await connection.call<{ errorCode: number; mechanisms: string[] }>(
    API.SaslHandshake,
    () => ({ mechanism }),
    signal,
  )
  if (errorCode === ERROR.ILLEGAL_SASL_STATE)
    throw loginError(`${connection.address} is not a SASL listener. Remove the credentials`)
  if (errorCode !== 0)
    throw loginError(`${connection.address} does not offer ${mechanism}, only ${mechanisms.join(', ')}`)

  const roundTrip: RoundTrip = async (message) => {
    const response = await connection.call<AuthenticateResponse>(
      API.SaslAuthenticate,
      () => ({ authBytes: utf8Encode(message) }),
      signal,
    )
    // Without the broker's ErrorMessage, which can repeat the credentials.
    if (response.errorCode !== 0)
      throw loginError(
        `${connection.address} rejected the ${mechanism} login (${errorName(response.errorCode)}). Check the username and password`,
      )
    if (response.sessionLifetimeMs)
      connection.expiresAt = Date.now() + Number(response.sessionLifetimeMs) * SESSION_SHARE
    return Buffer.from(response.authBytes).toString()
  }
  if (mechanism === 'PLAIN') await roundTrip(`\0${username}\0${password}`)
  else await runScram(credentials, roundTrip)
}

/** Like Kafka's own client, it takes the password as UTF-8 without SASLprep. */
export async function runScram(
  { mechanism, username, password }: Credentials,
  roundTrip: RoundTrip,
  nonce = node.crypto.randomBytes(24).toString('hex'),
): Promise<void> {
  const [digest, keyBytes] = mechanism === 'SCRAM-SHA-256' ? ['sha256', 32] : ['sha512', 64]
  const hmac = (key: Buffer, text: string): Buffer => node.crypto.createHmac(digest, key).update(text).digest()

  const clientFirst = `n=${username.replaceAll('=', '=3D').replaceAll(',', '=2C')},r=${nonce}`
  const serverFirst = await roundTrip(GS2_HEADER + clientFirst)
  const { serverNonce, salt, iterations } = parseServerFirst(serverFirst, nonce)
  const saltedPassword = await promisify(node.crypto.pbkdf2)(password, salt, iterations, keyBytes, digest)

  const clientFinal = `c=${btoa(GS2_HEADER)},r=${serverNonce}`
  const authMessage = [clientFirst, serverFirst, clientFinal].join()
  const clientKey = hmac(saltedPassword, 'Client Key')
  const clientSignature = hmac(node.crypto.createHash(digest).update(clientKey).digest(), authMessage)
  const proof = Buffer.from(clientKey.map((byte, i) => byte ^ clientSignature[i]!))
  const serverFinal = await roundTrip(`${clientFinal},p=${proof.toString('base64')}`)
  if (serverFinal.startsWith('e=')) throw loginError('the server rejected the proof. Check the username and password')

  const actual = Buffer.from(/^v=([^,]*)/.exec(serverFinal)?.[1] ?? '', 'base64')
  const expected = hmac(hmac(saltedPassword, 'Server Key'), authMessage)
  if (actual.length !== expected.length || !node.crypto.timingSafeEqual(actual, expected))
    throw loginError("the server's SCRAM signature is wrong, so it may not be the real broker")
}

function parseServerFirst(message: string, nonce: string): { serverNonce: string; salt: Buffer; iterations: number } {
  const [, serverNonce, salt = '', count] = /^r=([^,]+),s=([^,]+),i=(\d+)(?:,|$)/.exec(message) ?? []
  if (serverNonce === undefined) throw loginError("the server's first SCRAM message is malformed")
  if (!serverNonce.startsWith(nonce) || serverNonce === nonce)
    throw loginError("the server's SCRAM nonce does not extend the client's")
  const iterations = Number(count)
  if (iterations < MIN_ITERATIONS || iterations > MAX_ITERATIONS)
    throw loginError(
      `the server asks for ${iterations} SCRAM iterations, outside ${MIN_ITERATIONS} to ${MAX_ITERATIONS}`,
    )
  return { serverNonce, salt: Buffer.from(salt, 'base64'), iterations }
}
