/** Writes bytes as a literal of a programming language, for pasting into a test or a program. */
import { base64Encode } from '../../bytes/base64.ts'
import { hexDigits } from '../../bytes/hex.ts'
import { capitalise } from '../../bytes/quantities.ts'

/** The languages that a literal can be written in. */
export const LITERAL_LANGUAGES = [
  'c',
  'go',
  'java',
  'rust',
  'python',
  'js',
  'node',
  'ruby',
  'erlang',
  'elixir',
] as const
export type LiteralLanguage = (typeof LITERAL_LANGUAGES)[number]

export const isLiteralLanguage = (form: string): form is LiteralLanguage => Object.hasOwn(LITERAL_FORMS, form)

interface LiteralForm {
  readonly label: string
  readonly open: (name: string, count: number) => string
  readonly byte: (byte: number) => string
  readonly close: string
  /** What begins a comment that ends with its line. */
  readonly comment: string
  /** Whether a comma is allowed after the last element. */
  readonly trailingComma: boolean
  /** How names are written in this language. */
  readonly name: (words: readonly string[]) => string
}

const hex = (byte: number): string => `0x${hexDigits(byte, 2)}`
const snake = (words: readonly string[]): string => words.join('_')
const camel = (words: readonly string[]): string => words.map((word, i) => (i === 0 ? word : capitalise(word))).join('')

export const LITERAL_FORMS: Readonly<Record<LiteralLanguage, LiteralForm>> = {
  c: {
    label: 'C',
    open: (name) => `unsigned char ${name}[] = {`,
    byte: hex,
    close: '};',
    comment: '//',
    trailingComma: true,
    name: snake,
  },
  go: {
    label: 'Go',
    open: (name) => `var ${name} = []byte{`,
    byte: hex,
    close: '}',
    comment: '//',
    trailingComma: true,
    name: camel,
  },
  java: {
    label: 'Java',
    open: (name) => `byte[] ${name} = {`,
    // A Java byte has a sign, and a hexadecimal number above 0x7f would need a cast.
    byte: (byte) => String((byte << 24) >> 24),
    close: '};',
    comment: '//',
    trailingComma: true,
    name: camel,
  },
  rust: {
    label: 'Rust',
    open: (name, count) => `let ${name}: [u8; ${count}] = [`,
    byte: hex,
    close: '];',
    comment: '//',
    trailingComma: true,
    name: snake,
  },
  python: {
    label: 'Python',
    open: (name) => `${name} = bytes([`,
    byte: hex,
    close: '])',
    comment: '#',
    trailingComma: true,
    name: snake,
  },
  js: {
    label: 'JavaScript',
    open: (name) => `const ${name} = new Uint8Array([`,
    byte: hex,
    close: '])',
    comment: '//',
    trailingComma: true,
    name: camel,
  },
  node: {
    label: 'Node.js Buffer',
    open: (name) => `const ${name} = Buffer.from([`,
    byte: hex,
    close: '])',
    comment: '//',
    trailingComma: true,
    name: camel,
  },
  ruby: {
    label: 'Ruby',
    open: (name) => `${name} = [`,
    byte: hex,
    close: "].pack('C*')",
    comment: '#',
    trailingComma: true,
    name: snake,
  },
  erlang: {
    label: 'Erlang',
    open: (name) => `${capitalise(name)} = <<`,
    byte: (byte) => `16#${hexDigits(byte, 2)}`,
    close: '>>.',
    comment: '%',
    trailingComma: false,
    name: camel,
  },
  elixir: {
    label: 'Elixir',
    open: (name) => `${name} = <<`,
    byte: hex,
    close: '>>',
    comment: '#',
    trailingComma: false,
    name: snake,
  },
}

/** The usual name of the language. */
export const literalLabel = (language: LiteralLanguage): string => LITERAL_FORMS[language].label

const BYTES_PER_LINE = 16

/**
 * A declaration of a constant with these bytes, 16 in each line. `name` can be any words; they are written in the style
 * of the language.
 */
export function sourceLiteral(bytes: Uint8Array, language: LiteralLanguage, name = 'frame'): string {
  const form = LITERAL_FORMS[language]
  if (isTooLongForArray(bytes, language)) return javaText(bytes, nameIn(language, name))
  const open = form.open(nameIn(language, name), bytes.length)
  if (bytes.length === 0) return open + form.close
  const texts = Array.from(bytes, form.byte)
  const width = texts.reduce((max, text) => Math.max(max, text.length), 0)
  const lines: string[] = []
  for (let at = 0; at < texts.length; at += BYTES_PER_LINE) {
    const line = texts.slice(at, at + BYTES_PER_LINE).map((text) => text.padStart(width))
    const last = at + BYTES_PER_LINE >= texts.length
    lines.push(`  ${line.join(', ')}${last && !form.trailingComma ? '' : ','}`)
  }
  return [open, ...lines, form.close].join('\n')
}

/** Java compiles each element of an array to up to seven bytes of code, and a method has at most 65,535. */
const MAX_JAVA_ARRAY_BYTES = 8192

export const isTooLongForArray = (bytes: Uint8Array, language: LiteralLanguage): boolean =>
  language === 'java' && bytes.length > MAX_JAVA_ARRAY_BYTES

/** Any words as a name in the style of the language. */
export const nameIn = (language: LiteralLanguage, words: string): string => LITERAL_FORMS[language].name(wordsOf(words))

/** The bytes in base64, because the length of a text costs no code. */
function javaText(bytes: Uint8Array, name: string): string {
  const lines = base64Encode(bytes).match(/.{1,1024}/g) ?? []
  const text = lines.map((line) => `  "${line}"`).join(',\n')
  return `byte[] ${name} = java.util.Base64.getDecoder().decode(String.join("",\n${text}));`
}

/**
 * `Produce request v9` as `produce`, `request`, `v9`; `frame` comes before a name that does not begin with a letter. A single
 * word gets a second one, because it can be a keyword: `type`, `match`.
 */
function wordsOf(name: string): string[] {
  const words = name
    .replace(/([a-z0-9])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .split(/[^a-z0-9]+/)
    .filter((word) => word !== '')
  if (words.length === 0 || !/^[a-z]/.test(words[0]!)) return ['frame', ...words]
  return words.length === 1 && words[0] !== 'frame' ? [...words, 'bytes'] : words
}
