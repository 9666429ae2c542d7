/** The sentences about pasted text: what could not be read and what to do, what was skipped, what a text without bytes says. */
import { quotedText, visibleText } from '../bytes/visible-text.ts'
import type { InputFact, InputProblem, InputProblemCode, SizeMeaning, SkipReason, Understood } from './parsed-input.ts'

const quoted = (token: string): string => quotedText(token, 40)

/** Sentences by code. The place is written before them. */
const PROBLEMS: Record<InputProblemCode, (problem: InputProblem) => string> = {
  empty: () => 'There is nothing here. Paste bytes in any form: hexadecimal, a dump, base64, a literal',
  'no-bytes': ({ actual }) =>
    `nothing here looks like bytes, beginning with ${quoted(String(actual))}. Paste hexadecimal, a dump, base64 or a literal, or choose the form`,
  'odd-digits': ({ actual, offset, token }) =>
    `odd number of hex digits (${actual}): the last digit, ${quoted(token)} at character ${offset}, has no partner. Check whether a digit was lost or added`,
  'bad-character': ({ actual, expected }) =>
    `${quoted(String(actual))} is where ${expected === 'hex digit' ? 'a hex digit' : `a number in ${expected}`} was expected. Take it out, or choose another form`,
  'value-over-255': ({ actual, expected }) =>
    `${actual} is not a byte: bytes go ${Number(expected) < 0 ? 'down to -128' : 'up to 255'}. Check whether the numbers are bytes, and their base`,
  'base64-character': ({ actual }) =>
    `${quoted(String(actual))} is not allowed here in base64. Check whether other text was pasted with it, or choose another form`,
  'base64-length': () =>
    'the last character of the base64 is alone, but a byte needs two. The end of the text is probably missing',
  'bad-escape': ({ actual }) => `${actual} is not an escape in any known language. Check what was pasted`,
  unclosed: ({ token }) =>
    `the string that begins with ${token} has no closing quote. The end of the text is probably missing`,
  'bits-left-over': ({ actual }) =>
    `${actual} bits are left over at the end of the bit string. Check the sizes of its parts`,
  'not-this-form': ({ form }) =>
    `the text is not of the form "${form ?? ''}". Choose another form, or let it be recognised`,
  'log-line': () =>
    'this is a log line of a Kafka client, but the message in it could not be read. Paste the whole line, with the header of the request, as the client printed it',
  'json-frame': ({ actual }) =>
    `${actual} is not a frame. Each needs "apiKey", "version", and either "dir" and "hex", or "side", "header" and a "body" that fits its schema. "wirescope encode" names the mistake`,
  'tls-key-log': () =>
    'this is a TLS key log (SSLKEYLOGFILE). It holds session secrets and no frames, and Wirescope does not decrypt captures. Use "wirescope tap" to see TLS traffic',
  'inexact-dump': ({ actual, expected }) =>
    `this is the output of ${actual}, which does not show the bytes exactly. Print them with ${expected} and paste that`,
}

/** A sentence or two with line and column, what was found and what to do. */
export function formatInputProblem(problem: InputProblem): string {
  const sentence = PROBLEMS[problem.problem](problem)
  if (problem.problem === 'empty') return `${sentence}.`
  return visibleText(`Line ${problem.line}, column ${problem.column}: ${sentence}.`)
}

const REASONS: Record<SkipReason, string> = {
  prose: 'words around the bytes',
  comment: 'a comment',
  code: 'program text around the bytes',
  'line-number': 'line numbers',
  'column-header': 'the heading of a dump',
  'packet-headers': 'network headers (Ethernet, IP, TCP)',
  'no-payload': 'a packet that carries no data',
  'sent-again': 'a packet that was sent again',
  'derived-section': 'bytes that were made from those before',
  'words-around-a-dump': 'lines around the dump',
  'stream-header': 'the names of the stream and its sides',
  'comma-between-names': 'a comma between names without quotation marks; it may also be part of a name',
  'beyond-limit': 'text beyond the limit',
}

/** Why a part of the text was skipped, in a few words. */
export const formatSkipReason = (why: SkipReason): string => REASONS[why]

/** What a text without bytes says: the most important first. */
export function formatUnderstood({ kind, facts }: Understood): string[] {
  if (kind === 'size-in-message') return facts.flatMap(sizeSentences)
  const entries = facts.filter(({ name }) => name === 'baseOffset' || name === 'offset').length
  return [
    `This is kafka-dump-log output, not bytes: it describes ${entries === 1 ? 'one batch or record' : `${entries} batches and records`}.`,
    'To see the bytes, run xxd on the .log file itself and paste what it prints, or open the file.',
  ]
}

function sizeSentences({ value, meaning }: InputFact): string[] {
  if (!meaning) return []
  return [`The size ${value} is no size: its four bytes, ${spaced(meaning.hex)}, are ${whatItIs(meaning)}.`]
}

const spaced = (hex: string): string => hex.replace(/..(?=.)/g, '$& ')

function whatItIs({ protocol, text, version }: SizeMeaning): string {
  switch (protocol) {
    case 'http':
      return `the text ${quoted(text)}, the start of an HTTP response. The port belongs to a web server, or a proxy answered`
    case 'http-request':
      return `the text ${quoted(text)}, the start of an HTTP request. An HTTP client or a health check is connected to the Kafka port`
    case 'http2':
      return `the text ${quoted(text)}, the start of HTTP/2. An HTTP/2 or gRPC client is connected to the Kafka port`
    case 'tls':
      return `the start of a TLS record (${text}, ${version ?? ''}). One side uses TLS and the other does not: compare security.protocol with the listener`
    case 'ssh':
      return `the text ${quoted(text)}, the start of SSH`
    case 'amqp':
      return `the text ${quoted(text)}, the start of AMQP`
    case 'line-breaks':
      return 'two line breaks, CR LF CR LF. A program sends lines of text, such as telnet or a health check'
    default:
      return `the text ${quoted(text)}. A program that does not use the Kafka protocol is at this port`
  }
}
