/**
 * SASL SCRAM (RFC 5802, SCRAM-SHA-256 and -512 in Kafka): four messages of attributes, each one letter, `=` and a
 * value.
 */
import { utf8Decode } from '../../bytes/utf8.ts'
import type { NestedFormat } from '../nested-format.ts'
import { isPlainText, note } from '../row-helpers.ts'
import { COMMA, EQUALS, readGs2Header, saslInstance, SaslRows } from './rows.ts'

/** Attributes by letter, with the names of section 5.1 of the RFC. */
const NAMES: Readonly<Record<string, string>> = {
  a: 'authorizationId',
  n: 'username',
  m: 'mandatoryExtension',
  r: 'nonce',
  c: 'channelBinding',
  s: 'salt',
  i: 'iterations',
  p: 'proof',
  v: 'verifier',
  e: 'error',
}

interface Message {
  readonly label: string
  /** Letters of the required attributes, in order. */
  readonly letters: string
  readonly form: RegExp
}

// In the RFC, extensions also have names of one letter, but Kafka's clients send `tokenauth=true` with a delegation
// token (KIP-48).
const EXTENSIONS = '(,[A-Za-z]+=[^,]*)*'
const BASE64 = '[A-Za-z0-9+/]+={0,2}'
/** With the salt, either signature lets somebody test guesses of the password offline. */
const SECRET_LETTERS = 'spv'
/** Where secrets are masked, there are asterisks in their place. */
const SECRET = `(${BASE64}|\\*+)`
const form = (inside: string): RegExp => new RegExp(`^${inside}$`)

const CLIENT_FIRST: Message = {
  label: 'SCRAM client-first',
  letters: 'nr',
  form: form(`(n|y|p=[^,]+),(a=[^,]+)?,(m=[^,]*,)?n=[^,]+,r=[^,]+${EXTENSIONS}`),
}
const SERVER_FIRST: Message = {
  label: 'SCRAM server-first',
  letters: 'rsi',
  form: form(`(m=[^,]*,)?r=[^,]+,s=${SECRET},i=[0-9]+${EXTENSIONS}`),
}
const CLIENT_FINAL: Message = {
  label: 'SCRAM client-final',
  letters: 'crp',
  form: form(`c=${BASE64},r=[^,]+${EXTENSIONS},p=${SECRET}`),
}
const SERVER_FINAL: Message = {
  label: 'SCRAM server-final',
  letters: 'v',
  form: form(`v=${SECRET}${EXTENSIONS}`),
}
const SERVER_ERROR: Message = { label: 'SCRAM server-final', letters: 'e', form: form(`e=[^,]+${EXTENSIONS}`) }

const MESSAGES = [CLIENT_FIRST, SERVER_FIRST, CLIENT_FINAL, SERVER_FINAL, SERVER_ERROR]

const MAX_MESSAGE_BYTES = 65536

/** The same forms, where a value may be empty. */
const UNFINISHED_FORMS = MESSAGES.map(({ form: { source } }) => new RegExp(source.replaceAll(/(?<!z)\]\+/g, ']*')))

function hasForm(bytes: Uint8Array, forms: readonly RegExp[]): boolean {
  if (bytes.length < 2 || bytes.length > MAX_MESSAGE_BYTES || !isPlainText(bytes)) return false
  const text = utf8Decode(bytes)
  return forms.some((one) => one.test(text))
}

/** Whether it is a message whose values may be empty. */
export const isUnfinishedScram = (bytes: Uint8Array): boolean => hasForm(bytes, UNFINISHED_FORMS)

const FORMS = MESSAGES.map((message) => message.form)

/** Any of the four messages. The first attribute shows which one it is. */
export const SASL_SCRAM: NestedFormat = {
  name: 'sasl-scram',
  label: 'SASL SCRAM',
  group: 'security',
  fits: (bytes) => hasForm(bytes, FORMS),
  // `biws` is the GS2 header `n,,` in base64.
  instances: () => [
    saslInstance(CLIENT_FIRST.label, 'request', 'n,,n=user,r=nonce'),
    saslInstance(SERVER_FIRST.label, 'response', 'r=nonce,s=AAAA,i=4096'),
    saslInstance(CLIENT_FINAL.label, 'request', 'c=biws,r=nonce,p=AAAA'),
    saslInstance(SERVER_FINAL.label, 'response', 'v=AAAA'),
  ],
  read: (tape, start, end, region) => {
    const rows = new SaslRows(tape, start, end, region, [','])
    const first = String.fromCharCode(tape.bytes[start] ?? 0)
    const opens = start < end && /[nyp]/.test(first) && (first === 'p' || tape.bytes[start + 1] === COMMA)
    if (opens && !readGs2Header(rows)) return { label: CLIENT_FIRST.label }
    const from = rows.at
    const letters = readAttributes(rows)
    const required = letters.replace(/^m/, '')
    const message = opens ? CLIENT_FIRST : MESSAGES.find((known) => required.startsWith(known.letters.charAt(0)))
    const label = message?.label ?? 'SCRAM'
    const missing = missingIn(message?.letters ?? '', required)
    if (missing !== undefined) note(tape, 'wrong-form', from, end, `${missing}=`, letters === '' ? 'none' : letters)
    return { label }
  },
}

/** The first letter that is missing in `found`. Other letters can be between the required ones. */
function missingIn(letters: string, found: string): string | undefined {
  let at = 0
  for (const letter of letters) {
    const index = found.indexOf(letter, at)
    if (index < 0) return letter
    at = index + 1
  }
  return undefined
}

/** Used as the letter of attributes with longer names. */
const OTHER = '*'
const MAX_NAME_LENGTH = 64

/** The offset of the "=" after the letters at `at`, or -1. */
function nameEnd(bytes: Uint8Array, at: number, end: number): number {
  let next = at
  while (next < end && next < at + MAX_NAME_LENGTH && /[A-Za-z]/.test(String.fromCharCode(bytes[next]!))) next++
  return next > at && next < end && bytes[next] === EQUALS ? next : -1
}

/** Reads attributes up to the end and returns their letters. Twenty letters are enough for any message. */
function readAttributes(rows: SaslRows): string {
  const { tape, end } = rows
  let letters = ''
  while (rows.at < end) {
    const equals = nameEnd(tape.bytes, rows.at, end)
    if (equals < 0) {
      rows.broken('an attribute: a letter and "="')
      break
    }
    const letter = equals === rows.at + 1 ? String.fromCharCode(tape.bytes[rows.at]!) : OTHER
    const comma = rows.find(COMMA)
    rows.text('attribute', equals + 1, { entry: true })
    const name = NAMES[letter]
    rows.text(name ?? 'extension', comma < 0 ? end : comma, {
      secret: SECRET_LETTERS.includes(letter),
      entry: name === undefined,
    })
    if (letters.length < 20) letters += letter
    if (comma < 0) break
    rows.separator()
    if (rows.at === end) rows.broken('an attribute after ","')
  }
  return letters
}
