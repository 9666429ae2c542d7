/** A message that is written field by field is one message, sound or broken. */
import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { diagnose, diagnoseFound, findFrames, hexDecode, hexEncode, isInputProblem, parseInput } from '../../index.ts'
import { sweep } from '../../testdata/levels.ts'
import { recognise } from '../recognise/recognise.ts'
import { Meter } from '../meter.ts'
import { recogniseInput } from './find-frames.ts'

const bytesOf = (field: string): Uint8Array => (isName(field) ? new TextEncoder().encode(field) : hexDecode(field)!)
const isName = (field: string): boolean => /[g-z]/.test(field)
const hexOf = (fields: readonly string[]): string => fields.map((field) => hexEncode(bytesOf(field))).join('')
const spaced = (field: string): string => hexEncode(bytesOf(field), ' ')
const listed = (field: string): string => `0x${hexEncode(bytesOf(field), ' ').replaceAll(' ', ', 0x')}`
const escaped = (field: string): string => (isName(field) ? field : field.replace(/../g, String.raw`\x$&`))
const decimal = (field: string): string => bytesOf(field).join(', ')
const int32 = (value: number): string => value.toString(16).padStart(8, '0')

type Notation = readonly [head: string, line: (field: string, note: string) => string, tail?: string]

const NOTATIONS: Record<string, Notation> = {
  notes: ['', (field, note) => `${spaced(field)} ${note}`],
  columns: ['My answer to stage 12:', (field, note) => `${spaced(field).toUpperCase().padEnd(14)}  ${note}`, 'Why?'],
  words: ['', (field, note) => `${hexOf([field])}\t${note}`],
  values: [
    '',
    (field, note) => `${spaced(field)}   ${isName(field) ? `"${field}"` : parseInt(field, 16) % 1e4} ${note}`,
  ],
  strings: ['```', (field, note) => `${isName(field) ? `"${field}"` : spaced(field)} (${note})`, '```'],
  labels: ['port: 9092', (field, note) => `${note}: ${spaced(field)}`],
  numbers: ['', (field, note) => `- ${note} = 0x${hexOf([field])}`],
  brackets: ['', (field, note) => `[${spaced(field)}] ${note}`],
  dashes: ['', (field, note) => `${note} of key 18    ${spaced(field).replaceAll(' ', '-')}`],
  decimals: ['', (field, note) => `${decimal(field)},   ${note}`],
  table: ['| Field | Bytes |\n|---|---|', (field, note) => `| ${note} | ${spaced(field)} |`],
  markdown: ['', (field, note) => `* \`${spaced(field)}\` - ${note}`],
  python: [
    'HOST = "localhost"\nout = b""',
    (field, note) => `out += b"${escaped(field)}"  # ${note}`,
    'print("response sent")',
  ],
  variables: ['', (field, note) => `${note.replace(/\W/g, '_')} = b'${escaped(field)}'`, 'conn.sendall(out)'],
  fromhex: [
    'def reply(conn):\n  parts = [',
    (field) => (isName(field) ? `    "${field}".encode("utf-8"),` : `    bytes.fromhex("${spaced(field)}"),`),
    '  ]',
  ],
  go: [
    'buf := make([]byte, 0, 64)',
    (field, note) => `buf = append(buf, ${isName(field) ? `[]byte("${field}")...` : decimal(field)}) // ${note}`,
    'conn.Write(buf)',
  ],
  javascript: [
    'const out = Buffer.concat([',
    (field) =>
      `  Buffer.from(${isName(field) ? `'${field}'` : field.length > 4 ? `'${field}', 'hex'` : `[${decimal(field)}]`}),`,
    '])',
  ],
  rust: [
    'let mut out = Vec::new();',
    (field, note) =>
      field.length === 2
        ? `out.push(${listed(field)}); // ${note}`
        : `out.extend_from_slice(${isName(field) ? `b"${field}"` : `&[${listed(field)}]`});`,
  ],
  java: [
    'var out = new ByteArrayOutputStream();',
    (field, note) =>
      `out.write(${isName(field) ? `"${field}".getBytes(UTF_8)` : `new byte[] {${Int8Array.from(bytesOf(field)).join(', ')}}`}); /* ${note} */`,
  ],
}
const NOTES = ['size', 'api key', 'error code', 'count (N+1)', 'int32', "broker's id", 'added in v3', 'tags']

function write(fields: readonly string[], [head, line, tail = '']: Notation, firstNote = 0): string {
  return [head, ...fields.map((field, i) => line(field, NOTES[(firstNote + i) % NOTES.length]!)), tail].join('\n')
}

const REQUEST = '0012 0004 00000007 0008 kiln-cli 00 05 kiln 04 v.1 00'.split(' ')
const RESPONSE = '00000007 0000 02 0012 0000 0004 00 00000000 00'.split(' ')
const MESSAGES = [
  REQUEST,
  RESPONSE,
  '0003 0001 0000012c 0008 kiln-cli 00000002 0005 tiles 0007 firings'.split(' '),
  '0000012c 00 00000000 0000 00 00000002 0f kiln-2.example 00002384 00'.split(' '),
  '4d2a91c3 00 00000000 02 0003 06 tiles 5d0c9e72b3a14c689f27e81a64d3b0c5 00 01 00000df8 00 ff 00'.split(' '),
]
/** Null is a missing size, and the last one a size of 0. */
const SIZE_ERRORS = [null, 0, 4, -4, 1, -1, 40, -Infinity]

const withSize = (fields: readonly string[], error: number | null): readonly string[] =>
  error === null ? fields : [int32(Math.max(0, hexOf(fields).length / 2 + error)), ...fields]

function read(text: string): string[] {
  const input = recogniseInput(text, undefined)
  return isInputProblem(input) ? [] : input.chunks.map(({ bytes }) => hexEncode(bytes))
}

const oneOf = <T>(all: readonly T[]) => fc.constantFrom(...all)

it('joins the fields in any notation, with a right, wrong or missing size', async () => {
  const property = fc.property(
    oneOf(MESSAGES),
    oneOf(SIZE_ERRORS),
    oneOf(Object.keys(NOTATIONS)),
    oneOf(['\n', '\r\n']),
    (message, error, notation, lineEnd) => {
      const fields = withSize(message, error)
      expect(read(write(fields, NOTATIONS[notation]!).replaceAll('\n', lineEnd))).toEqual([hexOf(fields)])
    },
  )
  await fc.assert(property, { numRuns: sweep(400) })
})

const BROKEN = withSize(RESPONSE, 4)
const NOTED = write(BROKEN, NOTATIONS.notes!)

it('names the wrong size, calls the reading a guess, and knows where each byte is', async () => {
  const { input, frames, count } = await findFrames(NOTED, { spans: true })
  expect(count).toBe(1)
  for await (const frame of frames) {
    expect(frame.isTextGuessed).toBe(true)
    expect(diagnoseFound(frame).rootCause?.code).toBe('size-counts-itself')
  }
  if (isInputProblem(input)) throw new Error(input.problem)
  const spans = input.chunks[0]!.spans!
  expect(spans.map((at, i) => (i % 2 === 0 ? NOTED.slice(at, spans[i + 1]) : '')).join('')).toBe(hexOf(BROKEN))
  expect(input.skipped.map(({ text }) => text)).toEqual([...NOTES, ...NOTES.slice(0, 2)])
})

it.each([0, 5, 4096])('finds a response after the size %i', (size) => {
  const found = diagnose(bytesOf(hexOf([int32(size), ...RESPONSE])))
  expect(found).toMatchObject({ spec: { apiKey: 18 }, sure: false, rootCause: { offset: 0 } })
})

it('does not charge that last resort to the budget of later frames', () => {
  const meter = new Meter()
  recognise(bytesOf('00000190c7e1d9f3a8b6c4e2f1d7a9b3c5e8f6d4a2b1c9e7'), {}, meter, {
    framed: false,
    isSent: false,
    seen: [],
    value: undefined,
  })
  const charged = meter.budget.reads - meter.part().budget.reads
  expect(charged).toBeLessThan(meter.tried)
})

it('does not join a batch and the count of its bytes', () => {
  const text = readFileSync('codec/testdata/paste/bug-reports/width-record-key-length-int32.json', 'utf8')
  expect(read(text).map(({ length }) => length / 2)).toEqual([113, 113, 110])
})

it('joins groups of any width in one string', () => {
  const groups = `01 0c 00 0e ${hexOf(['group.version'])} 0001 00`
  expect(read(`check(parse("${groups}"))`)).toEqual([groups.replaceAll(' ', '')])
})

it('does not take three bytes with colons for a time', () => {
  const fields = BROKEN.toSpliced(3, 2, '020012')
  const text = write(fields, ['', (field, note) => `${spaced(field).replaceAll(' ', ':')} ${note}`])
  expect(read(text)).toEqual([hexOf(BROKEN)])
})

it('joins across headings and blank lines', () => {
  const [header, body] = [BROKEN.slice(0, 2), BROKEN.slice(2)].map((fields) => write(fields, NOTATIONS.notes!))
  expect(read(`Header:${header}\nBody:${body}`)).toEqual([hexOf(BROKEN)])
})

it.each(['notes', 'labels', 'rust'])('keeps a request and its response apart (%s)', (name) => {
  const request = withSize(REQUEST, 0)
  const response = write(BROKEN, NOTATIONS[name]!)
  for (const above of [write(request, NOTATIONS[name]!), `request: ${hexOf(request)}`])
    expect(read(`${above}\n${response}`)).toEqual([hexOf(request), hexOf(BROKEN)])
})

it.each([
  ['a date', withSize(REQUEST, 4), (fields: readonly string[]) => `${write(fields, NOTATIONS.notes!)}\n2024-05-01`],
  ['a time', BROKEN, () => `12:30:01 sent${NOTED}`],
  [
    'an assertion',
    withSize(RESPONSE.slice(0, -1), 0),
    (fields: readonly string[]) =>
      write(fields, ['out = (', (field) => `  b"${escaped(field)}"`, `)\n\nassert out[8:10] == b"${escaped('0000')}"`]),
  ],
  [
    'labels above it',
    withSize(RESPONSE, 0),
    (fields: readonly string[]) => `Correlation id: 00 00 00 07\nError: 00 00\nout = b"${escaped(hexOf(fields))}"`,
  ],
  [
    'notes in quotes',
    withSize(RESPONSE, 0),
    (fields: readonly string[]) =>
      write(fields, ['', (field, note) => `${spaced(field)}  ${{ '0000': '"OK"', '0004': '"max"' }[field] ?? note}`]),
  ],
])('does not add %s to a message', (_, fields, toText) => {
  expect(read(toText(fields))).toContain(hexOf(fields))
})

describe('a quoted string behind hex', () => {
  const HEADER = ['0003', '0001', '00000007', '0004', 'kiln']
  const metadata = (length: string, name: string, count: number, note: string, sizeError = 0) => {
    const topics = Array.from({ length: count }, () => [length, name]).flat()
    const fields = withSize([...HEADER, int32(count), ...topics], sizeError)
    const lines = fields.map((field, i) => (isName(field) ? ` "${field}"` : `\n${spaced(field)}${i === 6 ? note : ''}`))
    return { text: lines.join(''), hex: hexOf(fields) }
  }

  it.each([
    ['counts UTF-8 bytes', '0007', 'домs'],
    ['is little-endian', '0600', 'orders'],
    ['counts four more', '000a', 'orders'],
    ['is a zigzag varint', '0a', 'hello'],
    ['is a varint of two bytes', 'c901', 'x'.repeat(200)],
  ])('is a field if the size then fits, with a length that %s', (_, length, name) => {
    const { text, hex } = metadata(length, name, 3, ' count')
    expect(read(text)).toEqual([hex])
    expect(read(`${text}\n${text}\n`.replaceAll('\n', '\r\n')).join('')).toBe(hex + hex)
  })

  it.each([1, 3, 500])('is a field %i times, beside a note in quotes', (count) => {
    const { text, hex } = metadata('0007', 'домs', count, ' "topic count"')
    expect(read(text)).toEqual([hex])
  })

  it('stays a note if it is only as long as the error of the size', () => {
    const { text, hex } = metadata('0005', 'tiles', 1, ' "many"', 4)
    expect(read(text)).toEqual([hex])
  })

  it('stays a note behind its own bytes, also if they would fill a truncated frame', () => {
    const { text } = metadata('0005', 'tiles', 1, ' count', 5)
    expect(read(text.replace('"tiles"', `${spaced('tiles')} "tiles"`)).join('')).not.toContain(
      hexOf(['tiles', 'tiles']),
    )
  })

  it('is a field if the correlation id is the size of the other fields', () => {
    const lines = ['0000001f', '0000000c', '00000000', '00000001', '0700 "glazers"', '00000001', '00000000', '0000']
    const text = lines.map((line) => `${line.padEnd(14)} note`).join('\n')
    expect(read(text)).toEqual([hexOf(lines.join(' ').replaceAll('"', '').split(' '))])
  })
})

describe.each(['00000000', '00000001', '00000007'])('the key %s and its value', (key) => {
  const value = '000000000009'
  it.each([
    `got key=b'${escaped(key)}' value=b'${escaped(value)}'`,
    `Key: []byte{${decimal(key)}}, Value: []byte{${decimal(value)}}`,
    `key=${spaced(key)} value=${spaced(value)}`,
  ])('are two things in %s', (line) => {
    expect(read(line)).toEqual([key, value])
    expect(read(`${line}\r\n`.repeat(3))).toEqual([key, value, key, value, key, value])
  })
})

it('joins zeros that read as empty fields only if a name, a request or other values support that', () => {
  const fields = ['00001234', '0000', '00000000']
  const text = write(fields, NOTATIONS.notes!)
  expect(read(text)).not.toContain(hexOf(fields))
  expect(read(`ListGroups response${text}`)).toEqual([hexOf(fields)])
  expect(read(`${hexOf(withSize(['0010000000001234', '0004', 'kiln'], 0))}\n${text}`)).toContain(hexOf(fields))
  const withError = fields.with(1, '0023')
  expect(read(write(withError, NOTATIONS.notes!))).toEqual([hexOf(withError)])
  expect(read(`(b'${escaped('00000000')}', b'${escaped('000000000009')}')`)).toHaveLength(2)
})

describe('leaves alone', () => {
  const python = write(BROKEN, NOTATIONS.python!)
  const variables = (...fields: string[]): string => write(fields, NOTATIONS.variables!)
  it.each([
    ['two integers', variables('00000001', '00000002')],
    ['a list of integers', variables('00000002', '00000001', '00000002')],
    ['two messages', variables(hexOf(RESPONSE), hexOf(MESSAGES[3]!))],
    ['three short bodies', variables('000000000000', '00000000001b00', '00000000001900')],
    ['a generic value', variables('00', '00000015', '0c', 'pier-7', 'b821')],
    ['a truncated frame', write(withSize(MESSAGES[2]!, 0).slice(0, -3), NOTATIONS.rust!)],
    ['a remark below a frame', `${spaced(hexOf(withSize(RESPONSE.slice(0, -1), 0)))}\n\n00 is missing, they say`],
    ['a computed field', python.replace(String.raw`b"\x00\x12"`, 'struct.pack(">h", 18)')],
    ['a variable', python.replace(String.raw`b"\x02"`, 'count')],
    ['a repetition', python.replace(String.raw`b"\x00\x00\x00\x00"`, String.raw`b"\x00" * 4`)],
    ['a typing error', NOTED.replace('00 12', '00 012')],
    ['omitted lines', NOTED.replace(/02 .*/, '...')],
    ['constants that have the length of two int64', 'A = 0x01\nB = 0x13\nC = "NO_HEADERS"\nD = [0, 200]\nE = [2, 5]'],
    [
      'a Buffer in JSON',
      `{"type":"Buffer","data":[${decimal(hexOf(['000100000001000e', 'orders.created', '00000000']))}]}`,
    ],
    ['settings', 'retries: 10\nlinger: 0005\nport: 9092\nbatch: 163840\nacks: 01'],
  ])('%s', (_, text) => {
    expect(recogniseInput(text, undefined)).toEqual(parseInput(text))
  })

  it('a form that the user chose', () => {
    expect(recogniseInput(NOTED, 'hex-in-text')).toEqual(parseInput(NOTED, { form: 'hex-in-text' }))
  })
})
