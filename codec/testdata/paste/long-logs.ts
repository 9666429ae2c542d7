/** Lines of an application's log: ordinary ones, values in the literals of several languages, and strays. For tests only. */
import { createHash } from 'node:crypto'

export const noise = (seed: number, count: number): Buffer =>
  createHash('shake256', { outputLength: count }).update(String(seed)).digest()

const toBase64Url = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url')
const pairsOf = (bytes: Buffer): string[] => bytes.toString('hex').match(/../g)!

const toPython = (bytes: Buffer): string =>
  `b'${bytes.toString('latin1').replace(/[^ -&(-[\]-~]/g, (one) => `\\x${one.charCodeAt(0).toString(16).padStart(2, '0')}`)}'`

/** How programs print bytes. */
export const LITERALS: Record<string, (bytes: Buffer) => string> = {
  Python: toPython,
  'a bytearray': (bytes) => `bytearray(${toPython(bytes)})`,
  'a Buffer': (bytes) => `<Buffer ${pairsOf(bytes).join(' ')}>`,
  'a Buffer as JSON': (bytes) => JSON.stringify(bytes),
  'a Uint8Array': (bytes) => `Uint8Array(${bytes.length}) [ ${bytes.join(', ')} ]`,
  Go: (bytes) => `[]byte{0x${pairsOf(bytes).join(', 0x')}}`,
  Java: (bytes) => `new byte[] {(byte) 0x${pairsOf(bytes).join(', (byte) 0x')}}`,
  Rust: (bytes) => `Some([${bytes.join(', ')}])`,
  hex: (bytes) => bytes.toString('hex'),
  base64: (bytes) => bytes.toString('base64'),
}

/** Each is read as bytes where its line is pasted alone. */
export const STRAYS: Record<string, (i: number) => string> = {
  'a token': (i) => `refreshed with ${noise(i, 256).toString('base64')}`,
  'a token with a timestamp': (i) =>
    `refreshed with ${Buffer.concat([Buffer.of(0x80, 0, 0, 0, 0), noise(i, 68)]).toString('base64')}`,
  'a token that is text': (i) => `session token ${Buffer.from(`user=alice;role=admin;login=${i}`).toString('base64')}`,
  'a token in a Buffer': (i) => `got ${LITERALS['a Buffer']!(noise(i, 32))}`,
  'a hash': (i) => `checked 00${noise(i, 31).toString('hex')}`,
  'a hash in a string': (i) => `key b'ff${noise(i, 31).toString('hex')}'`,
  'a list of numbers': (i) => `got [${noise(i, 24).join(', ')}]`,
  'a list of signed numbers': (i) => `got [${new Int8Array(noise(i, 24)).join(', ')}]`,
  'a histogram': (i) => `buckets [0, 0, 0, ${[14 + (i % 3), ...noise(i, 19).map((byte) => byte % 30)].join(', ')}]`,
  'a padded id': (i) => `traceId=${'0'.repeat(16)}84b371c400473f${(i % 100).toString(16).padStart(2, '0')}`,
  'a JWT': (i) =>
    `got ${toBase64Url({ alg: 'HS256' })}.${toBase64Url({ sub: `user-${i}` })}.${noise(i, 32).toString('base64url')}`,
}

export const logOf = (count: number, special: (i: number) => string | false): string[] =>
  Array.from({ length: count }, (_, i) => `10:15:10 INFO ${special(i) || `order ${i} is saved`}`)