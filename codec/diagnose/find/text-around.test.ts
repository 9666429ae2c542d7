/** Pastes in the shapes of bug reports: which bytes they hold, and what is said about how they were read. */
import { describe, expect, it } from 'vitest'
import { hexDecode, hexEncode } from '../../bytes/hex.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { describeReading } from '../../input/format-input.ts'
import { isInputProblem } from '../../input/model/parsed-input.ts'
import { WRITERS } from '../../testdata/paste/writers.ts'
import { findFrames } from './find-frames.ts'

const FIELDS = [
  '0000001f',
  '0012',
  '0003',
  '00000007',
  '0008',
  '746964652d636c69',
  '00',
  '0574696465',
  '06312e342e30',
  '00',
]
const WRONG_FIELDS = ['00000023', ...FIELDS.slice(1)]
const REQUEST = FIELDS.join('')
const WRONG_REQUEST = WRONG_FIELDS.join('')
const SHORT = '0000000c001200000000000100026162'
const RESPONSE = '0000001300000007000002001200000004000000000000'
const WRONG_RESPONSE = RESPONSE.replace('13', '17')
const BATCH =
  '0000000000000000000000420000000002d5bc5bb30000000000000000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff00000001200000000c706965722d37083231343000'

const as = (form: string, hex: string): string => WRITERS[form]!(hexDecode(hex)!)
const numbers = (hex: string): string => hexDecode(hex)!.join(', ')
const before = (prefix: string, text: string): string => text.replace(/^/gm, prefix)

async function read(text: string) {
  const { input, frames } = await findFrames(text)
  const found = await Array.fromAsync(frames)
  const notes = isInputProblem(input) ? '' : describeReading(input).join(' ')
  return { found, notes, hex: found.map(({ bytes }) => hexEncode(bytes)), sides: found.map(({ spec }) => spec.side) }
}

describe.each<[string, (fields: string[]) => string]>([
  ['Go', (all) => `[][]byte{\n${all.map((hex) => `\t{${as('list of 0x', hex)}}, // field`).join('\n')}\n}`],
  [
    'Go, appended',
    ([size, ...all]) =>
      [as('Go', size!), ...all.map((hex) => `data = append(data, ${as('Go', hex).slice(8)}...)`)].join('\n'),
  ],
  ['Rust', (all) => all.map((hex) => `b.extend_from_slice(&[${numbers(hex)}]);`).join('\n')],
  ['Python', (all) => `b"".join([${all.map((hex) => as('Python bytes', hex)).join(', ')}])`],
  ['Node', (all) => `Buffer.concat([${all.map((hex) => `Buffer.from('${hex}', 'hex')`).join(', ')}])`],
  ['Elixir', (all) => `[${all.map((hex) => as('Erlang', hex)).join(', ')}]`],
  [
    'lines with labels',
    (all) =>
      `host: localhost:9092\n${all
        .map((hex) => `field: ${hex}\n`)
        .join('')
        .replace('field', 'size')}`,
  ],
])('a literal for each field, in %s', (_, write) => {
  it('is one frame, which its size proves', async () => {
    expect(await read(write(FIELDS))).toMatchObject({ hex: [REQUEST], notes: '' })
  })

  it('is one frame with a wrong size, as a guess', async () => {
    const { hex, notes } = await read(write(WRONG_FIELDS))
    expect(hex).toEqual([WRONG_REQUEST])
    expect(notes).toMatch(/is a guess.*depends on how the text was read/)
  })
})

it.each<[string, string, string[]]>([
  ['short strings', `bytes.fromhex(\n${FIELDS.map((hex) => `  "${hex}"  # it's "a" field`).join('\n')}\n)`, [REQUEST]],
  ['fields in a sentence', `The size is 0000001f, the key 0012, and the rest is ${REQUEST.slice(12)}.`, [REQUEST]],
  [
    'a byte that is said to be missing',
    `I send ${REQUEST.slice(0, -2)}. Must it end with 00 too?`,
    [REQUEST.slice(0, -2)],
  ],
  [
    'sizes that look like addresses',
    [SHORT, REQUEST].map((hex) => `${hex.slice(0, 8)} ${hex.slice(8).replace(/.{4}/g, '$& ')}`).join('\n'),
    [SHORT, REQUEST],
  ],
  ['a string of several lines', `bytes.fromhex("""\n${FIELDS.join('\n')}\n""")`, [REQUEST]],
  [
    'a name among lists',
    '[][]byte{{0, 0, 0, 12}, {0, 18}, {0, 0}, {0, 0, 0, 1}, {0, 2}, []byte("ox")}',
    [SHORT.replace(/6162$/, '6f78')],
  ],
  ['a list of whole frames', `[[${numbers(REQUEST)}], [${numbers(RESPONSE)}]]`, [REQUEST, RESPONSE]],
  ['a port above', `kafka-1:9092\n${as('hex with spaces', REQUEST)}`, [REQUEST]],
  ['a long word above a dump', `got CreateTopicsResponse\n${as('xxd', RESPONSE)}`, [RESPONSE]],
  [
    'a command with the request',
    `$ echo ${REQUEST} | xxd -r -p | nc localhost 9092 | hexdump -C\n${as('hexdump -C', WRONG_RESPONSE)}`,
    [REQUEST, WRONG_RESPONSE],
  ],
  ['two forms', `I send ${as('Python bytes', REQUEST)} and get ${WRONG_RESPONSE}.`, [REQUEST, WRONG_RESPONSE]],
  ['the same bytes twice', `hex: ${REQUEST}\npython: ${as('Python bytes', REQUEST)}`, [REQUEST, REQUEST]],
  ['a name as a literal', `topic b'orders' fails with ${REQUEST}`, [REQUEST]],
  ['a stack trace', `read ${as('Go %v', REQUEST)}\nmain.parse(0xc000012345, 0x4, 0x400, 0x0, 0x0)`, [REQUEST]],
  ['an unknown prefix', before('03-02 10:15:10.123  4711  4730 D KafkaIO : ', as('hexdump -C', REQUEST)), [REQUEST]],
  ['an array of OCaml', `let frame = [| ${numbers(REQUEST).replaceAll(',', ';')} |]`, [REQUEST]],
  [
    'addresses',
    'tid=0x00007f8a4c00a800 waiting on [0x00007f8a53ffe000] from 2001:0db8:0000:0000:0000:ff00:0042:8329',
    [],
  ],
  ['dates', '2024/12/12 11:59:33 hello world\n'.repeat(3), []],
  ['broker ids', 'The brokers that are left are now [103, 101, 102, 105, 104], and none is the leader', []],
])('finds just the bytes in a text with %s', async (_, text, expected) => {
  expect((await read(text)).hex).toEqual(expected)
})

it.each([
  [`I get no response when I send ${REQUEST}`, 'request'],
  [`The reply is missing for ${WRONG_REQUEST}`, 'request'],
  [`My request fails with ${RESPONSE}`, 'response'],
])('lets the bytes outweigh the words in %j', async (text, side) => {
  expect((await read(text)).sides).toEqual([side])
})

it('does not call bytes a guess that stand alone', async () => {
  for (const form of ['hex', 'xxd', 'Go', 'Python bytes']) expect((await read(as(form, WRONG_REQUEST))).notes).toBe('')
})

it.each(['{"gauge":NaN}', 'spring tide'])('reads the numbers of %j in an exception as a value', async (value) => {
  const { found, hex } = await read(
    `ConversionException: cannot convert [${utf8Encode(value).join(', ')}] from the topic of the tides, which has an offset`,
  )
  expect(hex).toEqual([hexEncode(utf8Encode(value))])
  expect(found[0]).toMatchObject({ spec: { format: 'reading:record-value' } })
  expect(found[0]!.foreign).toBeUndefined()
})

it.each(['0000004e', '4f'])('reads batches after their length %s', async (length) => {
  const { found, hex, notes } = await read(length + BATCH)
  expect(hex).toEqual([BATCH])
  expect(found[0]).toMatchObject({ spec: { format: 'recordset' }, start: length.length / 2, worst: 'none' })
  expect(notes).toContain('follow their length')
})

describe.each(['2026-12-30 10:01:02 DEBUG [main] got assignment=', 'DEBUG got assignment: '])('after %s', (words) => {
  it('reads a list that holds an assignment', async () => {
    const hex = '00010000000100066f7264657273000000020000000000000003ffffffff'
    const list = `[${numbers(hex).replaceAll('255', '-1')}]`
    const result = await read(words + list)
    expect(result.hex).toEqual([hex])
    expect(result.found[0]!.spec).toEqual((await read(list)).found[0]!.spec)
  })

  it.each(['0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11', '0, 3, 100, 101, 102, 4, 5, 6, 7, 8'])('leaves %s', async (ids) => {
    expect((await read(`${words}[${ids}]`)).hex).toEqual([])
  })
})
