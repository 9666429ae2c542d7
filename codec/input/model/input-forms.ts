/**
 * One row for each form of input: its label, its reader and its traits. No other file lists forms.
 * A row only names its reader, so that a page can show the labels without loading the readers of `choose/forms.ts`.
 */
import type { InputForm } from './parsed-input.ts'

/** The name of a form in a list to choose from. */
export interface InputFormInfo {
  readonly form: InputForm
  readonly label: string
  readonly group: 'Plain' | 'Dumps' | 'Captures' | 'Literals' | 'Logs' | 'Records'
}

export type ReaderName =
  | 'none'
  | 'hex'
  | 'hexInText'
  | 'base64'
  | 'dump'
  | 'fields'
  | 'strace'
  | 'follow'
  | 'yaml'
  | 'list'
  | 'bits'
  | 'buffer'
  | 'bufferJson'
  | 'string'
  | 'escapes'
  | 'requestLog'
  | 'messageLog'
  | 'versions'
  | 'frameLines'
  | 'tool'
  | 'prose'

/**
 * How a form shows bytes that spell text, such as a password: only encoded, in a column beside their digits, inside a
 * string with escapes, or as they are. It decides what is masked, and what the site may store.
 */
type Legibility = 'encoded' | 'column' | 'string' | 'plain'

type Trait =
  /** Its bytes are pairs of hex digits without a prefix. */
  | 'hex'
  /** It is source code, in which `#` and `//` begin comments. */
  | 'comments'
  /** Nothing marks where its bytes begin and end. */
  | 'undelimited'
  /** A sentence has its ids, hashes and quotations in this form. */
  | 'word'
  /** Tokens are written in it. */
  | 'token'
  /** Each line can be read without the others. */
  | 'line'
  /** Programs print values in it. */
  | 'literal'
  /** Mistyped hex fits it too, and gives other bytes. */
  | 'lenient'
  /** The text is a list of entries, each with its own frames or record. */
  | 'entries'
  /** It is JSON that holds bytes or frames, and never a message's body. */
  | 'json'
  /** A log's prefix is expected before each line. */
  | 'prefixed'
  /** A program's log, whose messages are encoded again. */
  | 'log'

interface FormRow extends Omit<InputFormInfo, 'form'> {
  /** Reads a text if the user chooses the form. */
  readonly reader: ReaderName
  readonly legibility: Legibility
  readonly traits: readonly Trait[]
  /** Forms that may have been meant: tried in this order, and offered where they fit. */
  readonly related?: readonly InputForm[]
  /** What a dump's form says about its cells. */
  readonly cells?: { readonly kind: 'hex' | 'binary' | 'octal' | 'decimal' | 'characters'; readonly little?: boolean }
}

const BASE64 = {
  group: 'Plain',
  reader: 'base64',
  legibility: 'encoded',
  traits: ['undelimited', 'word', 'token', 'line', 'lenient'],
  related: ['hex', 'hex-in-text'],
} as const
const DUMP = { group: 'Dumps', reader: 'dump', legibility: 'column', traits: [] } as const
const BIG_ENDIAN_DUMP = { ...DUMP, cells: { kind: 'hex', little: false } } as const
const LITTLE_ENDIAN_DUMP = { ...DUMP, cells: { kind: 'hex', little: true } } as const
const FOLLOW = { group: 'Captures', reader: 'follow', legibility: 'encoded', traits: [] } as const
const ARRAY = { group: 'Literals', reader: 'list', legibility: 'encoded', traits: ['comments'] } as const
const LIST = { ...ARRAY, related: ['decimal-list', 'hex-list'] } as const
const LITERAL = { ...LIST, traits: ['comments', 'line', 'literal'] } as const
const STRING = {
  ...LITERAL,
  reader: 'string',
  legibility: 'string',
  related: ['quoted-string', 'json-string'],
} as const
const LOG = { group: 'Logs', legibility: 'plain' } as const
const RECORDS = { group: 'Records', reader: 'tool', legibility: 'plain', traits: ['entries'] } as const

/** In the order in which they are offered. */
export const INPUT_FORMS: Readonly<Record<InputForm, FormRow>> = {
  binary: { group: 'Plain', label: 'Raw bytes', reader: 'none', legibility: 'plain', traits: [] },
  hex: {
    group: 'Plain',
    label: 'Hexadecimal',
    reader: 'hex',
    legibility: 'encoded',
    traits: ['hex', 'comments', 'line'],
    related: ['base64', 'decimal-list', 'xxd', 'hexdump', 'text'],
  },
  'hex-in-text': {
    group: 'Plain',
    label: 'Hexadecimal inside text',
    reader: 'hexInText',
    legibility: 'encoded',
    traits: ['hex', ...BASE64.traits],
    related: ['hex', 'base64', 'quoted-string', 'decimal-list'],
  },
  base64: { ...BASE64, label: 'Base64' },
  base64url: { ...BASE64, label: 'Base64, URL alphabet' },
  xxd: { ...BIG_ENDIAN_DUMP, label: 'xxd', related: ['xxd-little-endian'] },
  'xxd-little-endian': { ...LITTLE_ENDIAN_DUMP, label: 'xxd -e (little-endian groups)', related: ['xxd'] },
  'xxd-binary': { ...DUMP, label: 'xxd -b (binary digits)', cells: { kind: 'binary' } },
  hexdump: { ...LITTLE_ENDIAN_DUMP, label: 'hexdump (little-endian words)', related: ['xxd', 'od-octal-words'] },
  'hexdump-C': { ...BIG_ENDIAN_DUMP, label: 'hexdump -C' },
  'od-hex': { ...BIG_ENDIAN_DUMP, label: 'od -t x1 (hexadecimal bytes)' },
  'od-hex-words': { ...LITTLE_ENDIAN_DUMP, label: 'od -x (little-endian words)', related: ['xxd'] },
  'od-big-endian': { ...BIG_ENDIAN_DUMP, label: 'od --endian=big (big-endian words)', related: ['od-hex-words'] },
  'od-octal': {
    ...DUMP,
    label: 'od -b (octal bytes)',
    cells: { kind: 'octal' },
    related: ['od-characters', 'od-decimal'],
  },
  'od-octal-words': { ...DUMP, label: 'od (octal words)', cells: { kind: 'octal' } },
  'od-decimal': {
    ...DUMP,
    label: 'od -t u1 (decimal)',
    cells: { kind: 'decimal' },
    related: ['od-characters', 'od-hex'],
  },
  'od-characters': { ...DUMP, label: 'od -c (characters)', cells: { kind: 'characters' }, related: ['od-octal'] },
  'hex-dump': { ...DUMP, label: 'Hex dump with offsets', cells: { kind: 'hex' }, related: ['xxd', 'hexdump'] },
  fields: { group: 'Dumps', label: 'Bytes with their fields', reader: 'fields', legibility: 'encoded', traits: [] },
  tcpdump: { ...BIG_ENDIAN_DUMP, group: 'Captures', label: 'tcpdump -X' },
  wireshark: { ...BIG_ENDIAN_DUMP, group: 'Captures', label: 'Wireshark hex dump', related: ['hex'] },
  strace: { group: 'Captures', label: 'strace', reader: 'strace', legibility: 'plain', traits: [] },
  'follow-hex': { ...FOLLOW, label: 'Follow TCP Stream, hex dump' },
  'follow-raw': { ...FOLLOW, label: 'Follow TCP Stream, raw' },
  'follow-c-arrays': { ...ARRAY, group: 'Captures', label: 'Follow TCP Stream, C arrays' },
  'follow-yaml': { ...FOLLOW, label: 'Follow TCP Stream, YAML', reader: 'yaml' },
  '0x-list': { ...ARRAY, label: 'List of 0x or 0b numbers', traits: ['comments', 'undelimited', 'line'] },
  'hex-list': { ...LIST, label: 'List of hexadecimal numbers', traits: ['hex', 'comments', 'undelimited', 'line'] },
  'decimal-list': {
    ...LIST,
    label: 'List of decimal numbers, signed or not',
    traits: ['comments', 'undelimited', 'line', 'lenient'],
  },
  'c-array': { ...ARRAY, label: 'C array' },
  'go-literal': { ...LITERAL, label: 'Go []byte' },
  'java-literal': { ...LITERAL, label: 'Java byte[]' },
  'rust-literal': { ...LITERAL, label: 'Rust array' },
  'python-literal': { ...LITERAL, label: 'Python bytes from a list' },
  'javascript-literal': { ...LITERAL, label: 'JavaScript Uint8Array or Buffer' },
  'bit-string': { ...STRING, label: 'Erlang or Elixir bit string', reader: 'bits', related: [] },
  'node-buffer': {
    ...LITERAL,
    label: 'Node Buffer as printed',
    reader: 'buffer',
    traits: ['line', 'literal'],
    related: ['hex-in-text'],
  },
  'node-buffer-json': {
    ...LITERAL,
    label: 'Node Buffer as JSON',
    reader: 'bufferJson',
    traits: [...LITERAL.traits, 'json'],
    related: ['decimal-list'],
  },
  'quoted-string': { ...STRING, label: 'String with escapes', traits: [...STRING.traits, 'word'] },
  'json-string': { ...STRING, label: 'String whose characters are bytes (Latin-1)' },
  escapes: {
    ...STRING,
    label: 'Escapes without quotes',
    reader: 'escapes',
    traits: ['undelimited', 'line', 'literal'],
    related: ['quoted-string'],
  },
  'request-log': {
    ...LOG,
    label: 'Request log of a broker or Kroxylicious',
    reader: 'requestLog',
    traits: ['entries', 'json', 'prefixed', 'log'],
    related: ['base64'],
  },
  'message-log': {
    ...LOG,
    label: 'Client log with whole messages',
    reader: 'messageLog',
    traits: ['entries', 'prefixed', 'log'],
  },
  'version-list': { ...LOG, label: 'Printed list of API versions', reader: 'versions', traits: ['line'] },
  'frame-lines': {
    ...LOG,
    label: 'Frames as JSON Lines',
    reader: 'frameLines',
    traits: ['entries', 'json', 'prefixed'],
  },
  'kcat-json': { ...RECORDS, label: 'kcat -J', related: ['kcat-json-latin1'] },
  'kcat-json-latin1': { ...RECORDS, label: 'kcat -J, copied as Latin-1', related: ['kcat-json'] },
  'kcat-json-cp437': { ...RECORDS, label: 'kcat -J, in code page 437', related: ['kcat-json-cp850', 'kcat-json'] },
  'kcat-json-cp850': { ...RECORDS, label: 'kcat -J, in code page 850', related: ['kcat-json-cp437', 'kcat-json'] },
  'rest-proxy': { ...RECORDS, label: 'REST proxy' },
  'lambda-event': { ...RECORDS, label: 'AWS Lambda event' },
  'json-records': { ...RECORDS, label: 'Records in JSON, as text', related: ['rest-proxy'] },
  'python-record': { ...RECORDS, label: 'Python ConsumerRecord' },
  'java-record': { ...RECORDS, label: 'Java ConsumerRecord or ProducerRecord' },
  'console-consumer': { ...RECORDS, label: 'Console consumer' },
  'dump-log': { ...RECORDS, label: 'kafka-dump-log --print-data-log' },
  capture: { group: 'Captures', label: 'Network capture', reader: 'none', legibility: 'encoded', traits: [] },
  text: {
    ...LOG,
    label: 'Text without bytes',
    reader: 'prose',
    traits: ['prefixed', 'lenient'],
    related: ['hex', 'hex-in-text'],
  },
}

/** All forms, in groups, for a person to choose from. */
export const listInputForms = (): InputFormInfo[] =>
  Object.entries(INPUT_FORMS).map(([form, { label, group }]) => ({ form: form as InputForm, label, group }))

export const hasTrait = (form: InputForm | undefined, trait: Trait): boolean =>
  form !== undefined && INPUT_FORMS[form].traits.includes(trait)

export const isReadBy = (form: InputForm | undefined, reader: ReaderName): boolean =>
  form !== undefined && INPUT_FORMS[form].reader === reader

/** Whether a form shows text in one of these ways. */
export const showsTextAs = (form: InputForm | undefined, ...ways: Legibility[]): boolean =>
  form !== undefined && ways.includes(INPUT_FORMS[form].legibility)
