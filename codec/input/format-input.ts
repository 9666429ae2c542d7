/**
 * The messages about pasted text: what could not be read and what to do, what was skipped, what a text without bytes
 * says.
 */
import { unique } from '../bytes/lists.ts'
import { capitalise, formatQuantity } from '../bytes/quantities.ts'
import { quotedText, visibleText } from '../bytes/visible-text.ts'
import { getApi } from '../catalog/apis.ts'
import { MASK } from '../layout/secrets.ts'
import { textHasSecrets } from '../nested/secrets/text-secrets.ts'
import {
  type InputChunk,
  type InputForm,
  type InputProblem,
  type InputProblemCode,
  type InputSkip,
  type OddNumber,
  type ParsedInput,
  type SkipReason,
} from './model/parsed-input.ts'
import type { PrintedNote, PrintedRecord } from './model/printed-record.ts'
import type { SizeMeaning, Understood } from './model/understood.ts'
import { listFormsIn } from './model/parsed-input.ts'
import { CLIENT_LABELS } from './prose/clients.ts'
import { formatWayToBytes, GET_BYTES_PAGE } from './prose/get-bytes.ts'
import { hasTrait } from './model/input-forms.ts'

const quoted = (token: string): string => quotedText(token, 40)

/** What a text without bytes is, without a capital or a full stop. */
function nameNoBytes({ mentions, client }: InputProblem): string {
  const subject = client ? `output of ${CLIENT_LABELS[client]}` : 'text'
  if (mentions) return `this ${subject} names ${mentions.join(', ')}, but holds no bytes, so no frame can be shown`
  if (client !== undefined) return `this ${subject} holds no bytes, so no frame can be shown`
  return 'nothing here looks like bytes. Paste hex, a dump, base64 or a byte literal, or choose the input format'
}

const NO_KNOWN_ERROR = 'If this is an error message, it is not known to Wirescope.'

/** For a page, which has looked for error messages too, and has links to the errors and the way to the bytes. */
export const describeNoBytes = (problem: InputProblem): string =>
  visibleText(`${capitalise(nameNoBytes(problem))}. ${NO_KNOWN_ERROR}`)

/** The problem of a text in which no error message was found either. */
export function formatUnexplained(problem: InputProblem): string {
  const sentences = formatInputProblem(problem)
  if (problem.problem !== 'no-bytes') return sentences
  return `${sentences} ${NO_KNOWN_ERROR} The list of errors is at reference/errors/ on the site, which "wirescope serve" opens.`
}

const isAboutKafka = ({ mentions, client }: InputProblem): boolean => mentions !== undefined || client !== undefined

function adviseOnNoBytes(problem: InputProblem): string {
  return isAboutKafka(problem)
    ? formatWayToBytes(problem.client)
    : `To get the bytes from a client, see docs/${GET_BYTES_PAGE}.md`
}

/** The message for each code. Line and column are put before it. */
const PROBLEMS: Record<InputProblemCode, (problem: InputProblem) => string> = {
  empty: () => 'The input is empty. Paste hex, a dump, base64 or a byte literal',
  'no-bytes': (problem) => `${nameNoBytes(problem)}. ${adviseOnNoBytes(problem)}`,
  'odd-digits': ({ actual, token }) =>
    `odd number of hex digits (${actual}): the last digit, ${quoted(token)}, is half a byte. Check whether a digit was lost or added`,
  'bad-character': ({ actual, expected }) =>
    `${quoted(String(actual))} is not ${expected === 'hex digit' ? 'a hex digit' : `a number in ${expected}`}. Remove it, or choose another input format`,
  'value-over-255': ({ actual, expected }) =>
    `${actual} is not a byte: bytes go ${Number(expected) < 0 ? 'down to -128' : 'up to 255'}. Check whether the numbers are bytes, and their base`,
  'base64-character': ({ actual }) =>
    `${quoted(String(actual))} is not allowed here in base64. Check whether other text was pasted with it, or choose another input format`,
  'base64-length': () =>
    'the base64 ends with a single character, which is less than a byte. The text is probably truncated',
  'bad-escape': ({ actual }) => `${actual} is not a valid escape sequence. Correct or remove it`,
  unclosed: ({ token }) => `the string that begins with ${token} has no closing quote. The text is probably truncated`,
  'bits-left-over': ({ actual }) =>
    `${actual} bits are left over at the end of the bit string. Check the sizes of its segments`,
  'not-this-form': ({ form }) =>
    `the text is not in the format "${form ?? ''}". Choose another input format, or automatic detection`,
  'log-line': () =>
    'this is a log line of a Kafka client, but the message in it could not be parsed. Only whole lines of the Java client and of kafka-python can be read, with their request header',
  'json-frame': ({ actual }) =>
    `${actual} is not a frame. Each needs "apiKey", "version", and either "dir" and "hex", or "side", "header" and a "body" that fits its schema. "wirescope encode" names the mistake`,
  'tls-key-log': () =>
    'this is a TLS key log (SSLKEYLOGFILE). It holds session secrets and no frames. Open it as a file together with its capture, or run "wirescope frames CAPTURE --keylog FILE"',
  'private-key': () =>
    'this is a private key, and has no frames. Decrypting a TLS capture needs a key log (SSLKEYLOGFILE) instead',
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
  prose: 'text around the bytes',
  comment: 'a comment',
  code: 'code around the bytes',
  'line-number': 'line numbers',
  'line-prefix': 'a line prefix',
  'column-header': 'the heading of a dump',
  'packet-headers': 'network headers (Ethernet, IP, TCP)',
  'no-payload': 'a packet without payload',
  'sent-again': 'a retransmission',
  'logged-twice': 'a message that another line repeats',
  repeat: 'a repeat of bytes that are shown',
  'derived-section': 'a derived view of the bytes above',
  'words-around-a-dump': 'lines around the dump',
  'stream-header': 'the header of the stream',
  'system-call': 'system calls around the bytes',
  'other-descriptor': 'a descriptor without Kafka traffic',
  'comma-between-names': 'a comma between unquoted names; it may also be part of a name',
  'beyond-limit': 'text beyond the limit',
  'damaged-record': 'a truncated or malformed record',
}

/** Several numbers in a row, escapes, or a long word of hex or base64. */
const LIKE_BYTES = /(?:\b(?:0x)?[\da-f]{1,3}[ ,:]{1,3}){4}|\b(?=[a-f]*\d)[\da-f]{8}|\\x[\da-f]{2}|AAA[\w+/]{9}/i

/** Skipped parts that may be bytes come first, and say so: their text is often not quoted. */
export function describeSkips<Skip extends InputSkip>(parts: readonly Skip[]): (Skip & { reason: string })[] {
  const mayBeBytes = ({ why, text }: Skip): boolean => UNPROVEN.includes(why) && LIKE_BYTES.test(text)
  return [
    ...parts
      .filter(mayBeBytes)
      .map((part) => ({ ...part, reason: `${REASONS[part.why]}, with what looks like bytes` })),
    ...parts.filter((part) => !mayBeBytes(part)).map((part) => ({ ...part, reason: REASONS[part.why] })),
  ]
}

/** The other parts are known to be no bytes of a frame. */
const UNPROVEN: readonly SkipReason[] = ['prose', 'comment', 'code', 'words-around-a-dump']

const NOTES: Record<PrintedNote, string | false> = {
  base64:
    'Keys and values were read as base64, which is a guess. If they are text, choose the input format "Records in JSON" (json-records).',
  'not-base64':
    'Keys and values were read as text, which is a guess: they are valid base64 too. If they are base64, choose the input format "REST proxy" (rest-proxy).',
  // The form names it.
  'code-page': false,
  'utf-8':
    'The binary data has characters outside ASCII, which were read as UTF-8. That is a guess: Windows PowerShell saves them in a code page. Choose the input format kcat-json-cp437 or kcat-json-cp850, or open a file that kcat wrote itself.',
  'key-or-headers':
    'The column before the value was read as the key, but it could be headers. Print both, with print.key=true and print.headers=true, to be sure.',
  'schema-ids':
    'The number after each value was taken for its schema id (print.schema.ids), which is a guess. The values are shown as the tool deserialized them.',
  'joined-lines':
    'A value was read from several lines, which is a guess: the later ones can be other output, such as an error message.',
  'split-headers':
    'Headers were split at commas, which can also be part of a value. To be sure, print the records with "kcat -J".',
  'header-names':
    'kafka-dump-log prints only the names of headers, so headers are not shown. Open the .log file to see them.',
}
const MAX_TOOL_ERRORS = 3

/** Whether it is a guess what the bytes of a printed record are. */
export const isGuessedRecord = ({ note }: PrintedRecord): boolean =>
  note !== undefined && note !== 'header-names' && note !== 'split-headers'

/** Sentences on the keys and values of a tool's output that are not, or may not be, the records' bytes. */
export function describeCaveats(
  form: InputForm,
  chunks: readonly Pick<InputChunk, 'printed' | 'form' | 'oddNumbers' | 'isConnectionGuessed'>[],
): string[] {
  const forms = listFormsIn({ form, chunks })
  const codePage = forms.find((one) => one.startsWith('kcat-json-cp'))?.slice(-3)
  const collect = <T>(read: (record: PrintedRecord) => T | undefined): T[] =>
    [...new Set(chunks.map(({ printed }) => printed && read(printed.record)))].filter((one) => one !== undefined)
  const caveats = new Set([...collect(({ caveats }) => caveats.key), ...collect(({ caveats }) => caveats.value)])
  const errors = collect(({ error }) => error).slice(0, MAX_TOOL_ERRORS)
  return [
    ...collect(({ note }) => note).map((note) => NOTES[note]),
    ...describeOddNumbers(chunks.flatMap(({ oddNumbers }) => oddNumbers ?? [])),
    ...errors.map(
      (error) =>
        `kcat could not deserialize a key or value, so it is unknown: ${textHasSecrets(error) ? MASK : quotedText(error, 200)}. Run kcat without -s to get the bytes.`,
    ),
    codePage !== undefined &&
      `The text seems to be in code page ${codePage}, as Windows PowerShell saves it, so each character was read as one byte. To be sure of the bytes, redirect kcat's output in cmd.exe or PowerShell 7.4.`,
    collect(({ truncated }) => truncated).length > 0 &&
      'A key, value or header is truncated: Node prints only the first bytes of a Buffer. Log JSON.stringify(message) to get all.',
    caveats.has('reference') &&
      'Java printed a reference such as [B@1a2b3c instead of the bytes. Log HexFormat.of().formatHex(record.value()), or consume with BytesDeserializer or "kcat -J".',
    caveats.has('deserialized') &&
      'The tool printed deserialized keys or values, so their text is shown, not their bytes in Kafka. "kcat -J" without -s prints the bytes.',
    chunks.some(({ isConnectionGuessed }) => isConnectionGuessed) &&
      'Several processes use the same descriptor, so the pairing of their frames is a guess. Run strace with -yy.',
    forms.includes('version-list') &&
      'The bytes were encoded from the list as version 0. The list has no correlation id, so -1 is in its place.',
    forms.includes('kcat-json-latin1') &&
      'The text seems to have been copied as Latin-1, so each character was read as one byte. To be sure of the bytes, open the file that kcat wrote.',
  ].filter((sentence) => sentence !== false)
}

function describeOddNumbers(numbers: readonly OddNumber[]): string[] {
  return [...Map.groupBy(numbers, ({ isQuoted }) => isQuoted)].map(([isQuoted, group]) => {
    const names = unique(group.map(({ name }) => `"${name}"`)).join(', ')
    return isQuoted
      ? `The JSON has numbers in quotes, which were read as numbers: ${names}.`
      : `The JSON has values that are not usable numbers, which were ignored: ${names}.`
  })
}

/** Sentences on how the text was read, where that can change the result. */
export function describeReading({ form, skipped, chunks }: DescribedInput): string[] {
  const prefix = hasTrait(form, 'prefixed') ? undefined : skipped.find(({ why }) => why === 'line-prefix')
  const width = chunks.find(({ recordsLengthWidth }) => recordsLengthWidth)?.recordsLengthWidth
  return [
    prefix && 'Line prefixes were removed.',
    width !== undefined &&
      `The records follow their length, as in a records field. That length (${formatQuantity(width, 'byte')}) is right, and is not shown.`,
    chunks.some(({ hasSizeFromText }) => hasSizeFromText) &&
      'The size prefix was taken from the text beside the bytes. Check that it was really sent.',
    chunks.some(({ hasUnreadEdit }) => hasUnreadEdit) &&
      'The fields of a frame differ from its "hex", and "hex" was read. To read the edited fields, remove "hex", or pipe the JSON through "wirescope encode".',
    chunks.some(({ isGuess }) => isGuess) &&
      'Which parts of the text are bytes is a guess: no size or checksum confirms it. Any diagnosis depends on how the text was read, so check the skipped text, or paste the bytes alone.',
  ].filter((sentence) => typeof sentence === 'string')
}

/** Follows the cause of a problem in bytes that are a guess. */
export const DEPENDS_ON_READING = 'This depends on how the text was read, which is a guess.'

interface DescribedInput extends Pick<ParsedInput, 'form' | 'skipped'> {
  readonly chunks: readonly Omit<InputChunk, 'bytes'>[]
}

/** What a text without bytes says: the most important first. */
export function formatUnderstood({ kind, facts }: Understood): string[] {
  if (kind === 'size-in-message')
    return facts.flatMap(({ name, value, meaning }) =>
      meaning ? (name === 'count' ? describeFalseCount : describeFalseSize)(value, meaning) : [],
    )
  if (kind === 'unsupported-version')
    return [
      ...facts.map(({ name, value }) => describeRejection(name, value)),
      `The log line holds no bytes. ${formatWayToBytes(null)}.`,
    ]
  const entries = facts.filter(({ name }) => name === 'baseOffset' || name === 'offset').length
  return [
    `This is kafka-dump-log output, not bytes: it describes ${entries === 1 ? 'one batch or record' : `${entries} batches and records`}.`,
    'To see the bytes, run xxd on the .log file itself and paste what it prints, or open the file.',
  ]
}

export function describeRejection(name: string, value: string): string {
  const api = getApi(name)
  const rejected = `The broker does not support ${name}${api ? ` (API key ${api.apiKey})` : ''} v${value} and closed the connection.`
  if (!api) return `${rejected} This API is not in the catalog.`
  if (!api.brokerVersions) return `${rejected} This API was removed from Kafka.`
  const { lo, hi } = api.brokerVersions
  const remedy =
    Number(value) < lo
      ? 'Kafka 4.0 removed older versions (KIP-896): upgrade the client, or raise its configured protocol version'
      : // The only versions that were removed and restored.
        api.name === 'JoinGroup' && Number(value) < 2
        ? 'Kafka 4.0.0 removed this version and 4.0.1 restored it: upgrade the broker or the client'
        : 'The client is newer than this broker: upgrade the broker, or let the client negotiate versions with ApiVersions'
  return `${rejected} Current brokers support v${lo} to v${hi}. ${remedy}.`
}

export const describeFalseSize = (value: string, meaning: SizeMeaning): string =>
  `The size ${value} is not a size: its four bytes, ${spaced(meaning.hex)}, are ${whatItIs(meaning)}.`

export const describeFalseCount = (value: string, { hex, text }: SizeMeaning): string =>
  `The count ${value} is not a count: its four bytes, ${spaced(hex)}, are the text ${quoted(text)}. The parser has lost its place in the message.`

const spaced = (hex: string): string => hex.replace(/..(?=.)/g, '$& ')

function whatItIs({ protocol, text, version }: SizeMeaning): string {
  switch (protocol) {
    case 'http':
      return `the text ${quoted(text)}, the start of an HTTP response. The port belongs to a web server, or a proxy responded`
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
      return `the text ${quoted(text)}. Either an earlier frame on this connection had a wrong size or was sent only in part, so that these bytes are from the middle of a frame, or a program that does not use the Kafka protocol is using this port`
  }
}
