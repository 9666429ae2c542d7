/** Each language's own compiler turns the literals into the same bytes. A language whose compiler is missing is skipped. */
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { it, onTestFinished, expect } from 'vitest'
import { concat } from '../../bytes/byte-arrays.ts'
import { hexEncode } from '../../bytes/hex.ts'
import { API } from '../../catalog/api-keys.ts'
import { decodeFrame } from '../../frame/decode.ts'
import { encodeFrame } from '../../frame/encode-frame.ts'
import { COMMENT_BREAKERS } from '../../testdata/hostile-comments.ts'
import { commentedLiteral } from './commented-literal.ts'
import { type CommentedBytes, commentFields } from './field-comments.ts'
import { LITERAL_LANGUAGES, type LiteralLanguage, sourceLiteral } from './source-literal.ts'

interface Toolchain {
  readonly file: string
  /** The first one compiles or runs `file`. */
  readonly commands: readonly (readonly [string, ...string[]])[]
  /** Code that declares `frame` by the literal, and prints it as a line of hex. */
  readonly print: (literal: string) => string
  readonly program?: (blocks: string) => string
}

const NODE: Toolchain = {
  file: 'main.mjs',
  commands: [['node', 'main.mjs']],
  print: (literal) => `{\n${literal}\nconsole.log(Buffer.from(frame).toString('hex'))\n}`,
}

const TOOLCHAINS: Readonly<Record<LiteralLanguage, Toolchain>> = {
  c: {
    file: 'main.c',
    // Trigraphs are off in later standards.
    commands: [['gcc', '-std=c11', '-Werror=comment', '-o', 'main', 'main.c'], ['./main']],
    print: (literal) =>
      `{\n${literal}\nfor (size_t i = 0; i < sizeof frame; i++) printf("%02x", frame[i]);\nputs("");\n}`,
    program: (blocks) => `#include <stdio.h>\nint main(void) {\n${blocks}\n}`,
  },
  go: {
    file: 'main.go',
    commands: [['go', 'run', 'main.go']],
    print: (literal) => `{\n${literal}\nfmt.Printf("%x\\n", frame)\n}`,
    program: (blocks) => `package main\nimport "fmt"\nfunc main() {\n${blocks}\n}`,
  },
  java: {
    file: 'Main.java',
    commands: [
      ['javac', '-encoding', 'UTF-8', 'Main.java'],
      ['java', '-cp', '.', 'Main'],
    ],
    print: (literal) => `{\n${literal}\nSystem.out.println(java.util.HexFormat.of().formatHex(frame));\n}`,
    program: (blocks) => `class Main { public static void main(String[] args) {\n${blocks}\n} }`,
  },
  rust: {
    file: 'main.rs',
    commands: [['rustc', '-o', 'main', 'main.rs'], ['./main']],
    print: (literal) => `${literal}\nfor byte in frame { print!("{byte:02x}"); }\nprintln!();`,
    program: (blocks) => `fn main() {\n${blocks}\n}`,
  },
  python: { file: 'main.py', commands: [['python3', 'main.py']], print: (literal) => `${literal}\nprint(frame.hex())` },
  js: NODE,
  node: NODE,
  ruby: {
    file: 'main.rb',
    commands: [['ruby', 'main.rb']],
    print: (literal) => `${literal}\nputs frame.unpack1('H*')`,
  },
  erlang: {
    file: 'main.erl',
    commands: [['escript', 'main.erl']],
    print: (literal) =>
      `fun() ->\n${literal.replace(/\.$/, ',')}\nio:format("~s~n", [binary:encode_hex(Frame)]) end(),`,
    program: (blocks) => `\nmain(_) ->\n${blocks}\nok.`,
  },
  elixir: {
    file: 'main.exs',
    commands: [['elixir', 'main.exs']],
    print: (literal) => `${literal}\nIO.puts(Base.encode16(frame))`,
  },
}

const asValues = (names: readonly string[]): CommentedBytes[] => {
  const body = { topics: names.map((name) => ({ name })) }
  return commentFields(decodeFrame(encodeFrame({ side: 'request', apiKey: API.Metadata, version: 9, body })))
}

const FIXTURES: readonly (readonly CommentedBytes[])[] = [
  asValues(COMMENT_BREAKERS),
  // A schema's names have no quotes around them.
  [...COMMENT_BREAKERS, 'last'].map((comment, i) => ({ bytes: Uint8Array.of(255 - i), comment })),
  // More than a Java array, and than one of its constants, can hold.
  asValues(['x'.repeat(20_000), ...COMMENT_BREAKERS, 'y'.repeat(20_000)]),
]

const bytesOf = (fields: readonly CommentedBytes[]): Uint8Array => concat(fields.map(({ bytes }) => bytes))

it.for(LITERAL_LANGUAGES)('compiles to the same bytes: %s', (language, { skip }) => {
  const { file, commands, print, program = (blocks: string): string => blocks } = TOOLCHAINS[language]
  const [compiler] = commands[0]!
  skip(spawnSync(compiler, ['--version']).error !== undefined, `${compiler} is not installed`)
  const cwd = mkdtempSync(join(tmpdir(), 'wirescope-literal-'))
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }))
  const plain = bytesOf(FIXTURES[0]!)
  const literals = [...FIXTURES.map((fields) => commentedLiteral(fields, language)), sourceLiteral(plain, language)]
  writeFileSync(join(cwd, file), `${program(literals.map(print).join('\n'))}\n`)
  const outputs = commands.map(([command, ...args]) => execFileSync(command, args, { cwd, encoding: 'utf8' }))
  const expected = [...FIXTURES.map(bytesOf), plain].map((bytes) => hexEncode(bytes))
  expect(outputs.at(-1)!.trim().toLowerCase().split(/\r?\n/)).toEqual(expected)
})
