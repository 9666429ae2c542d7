/** Prints random records as each tool does, and expects the same bytes back: from a file in any chunks, and from a paste. */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { isInputProblem, type InputForm, parseInput, type PrintedRecord } from '../parse-input.ts'
import { ChunkDecoder, detectEncoding } from '../file/text-in-bytes.ts'

type Bytes = Uint8Array | null
interface Sent {
  readonly offset: bigint
  readonly key: Bytes
  readonly value: Bytes
  readonly headers: readonly { readonly key: string; readonly value: Uint8Array }[]
}

const fromText = (text: string): Uint8Array => Uint8Array.from(Buffer.from(text))
const TRICKY = [
  '"',
  "'",
  '\\',
  '\\x41',
  '\t',
  '\r\n',
  ' ',
  ')',
  ', value = ',
  'ë',
  '€',
  '\ufffd',
  '\u2028',
  '\x7f',
  '\0',
  '}',
  '# ',
  '\u200b',
]
const bytes = fc.oneof(
  fc.uint8Array({ maxLength: 40 }),
  fc.array(fc.constantFrom(...TRICKY, 'tide'), { maxLength: 8 }).map((parts) => fromText(parts.join(''))),
)
const records = fc.array(
  fc.record({
    offset: fc.bigInt(0n, 2n ** 63n - 1n),
    key: fc.option(bytes),
    value: fc.option(bytes),
    headers: fc.array(fc.record({ key: fc.constantFrom('trace', 'key', 'a.b'), value: bytes }), { maxLength: 2 }),
  }),
  { minLength: 1, maxLength: 4 },
)

const hex = (byte: number): string => byte.toString(16).padStart(2, '0')
const printer =
  (none: string, quote: string, escape: (byte: number, char: string) => string, prefix = '') =>
  (part: Bytes): string =>
    part ? prefix + quote + Array.from(part, (byte) => escape(byte, String.fromCharCode(byte))).join('') + quote : none
const kcat = printer('null', '"', (byte, char) => (byte < 0x80 ? JSON.stringify(char).slice(1, -1) : char))
const python = printer(
  'None',
  "'",
  (byte, char) => ("'\\".includes(char) ? `\\${char}` : byte < 0x20 || byte > 0x7e ? `\\x${hex(byte)}` : char),
  'b',
)
const java = printer('null', '', (byte, char) =>
  byte < 0x20 || byte > 0x7e || char === '\\' ? `\\x${hex(byte).toUpperCase()}` : char,
)
const base64 = (part: Bytes): string | null => part && Buffer.from(part).toString('base64')
const toJson = (value: unknown, indent?: number): string =>
  JSON.stringify(value, (_, one: unknown) => (typeof one === 'bigint' ? `#${one}` : one), indent).replace(
    /"#(\d+)"/g,
    '$1',
  )
const lines = (print: (record: Sent) => string) => (all: readonly Sent[]) =>
  all.map((one) => `${print(one)}\n`).join('')
const typed = (part: Bytes) => (part ? { type: 'BINARY', data: base64(part) } : undefined)

interface Tool {
  readonly form: InputForm
  /** One character for each byte of the output. */
  readonly print: (records: readonly Sent[]) => string
  readonly omits?: readonly (keyof Sent)[]
}

const TOOLS: Record<string, Tool> = {
  'kcat -J': {
    form: 'kcat-json',
    print: lines(
      ({ offset, key, value, headers }) =>
        `{"topic":"t","partition":3,"offset":${offset},"tstype":"create","ts":5,"broker":1,` +
        `"headers":[${headers.map((header) => `"${header.key}",${kcat(header.value)}`).join()}],"key":${kcat(key)},"payload":${kcat(value)}}`,
    ),
  },
  'the REST proxy, v2': {
    form: 'rest-proxy',
    print: (all) =>
      toJson(
        all.map(({ offset, key, value }) => ({
          topic: 't',
          key: base64(key),
          value: base64(value),
          partition: 3,
          offset,
        })),
      ),
    omits: ['headers'],
  },
  'the REST proxy, v3': {
    form: 'rest-proxy',
    print: lines(({ key, value, headers }) =>
      toJson({
        headers: headers.map((header) => ({ name: header.key, value: base64(header.value) })),
        key: typed(key),
        value: typed(value) ?? { type: 'BINARY', data: null },
      }),
    ),
    omits: ['offset'],
  },
  'AWS Lambda': {
    form: 'lambda-event',
    print: (all) => {
      const events = all.map(({ offset, key, value, headers }) => ({
        topic: 't',
        partition: 3,
        offset,
        timestampType: 'CREATE_TIME',
        key: base64(key) ?? undefined,
        value: base64(value) ?? undefined,
        headers: headers.map((header) => ({ [header.key]: [...Int8Array.from(header.value)] })),
      }))
      return toJson({ eventSource: 'aws:kafka', records: { 't-3': events } }, 2)
    },
  },
  Python: {
    form: 'python-record',
    print: lines(
      ({ offset, key, value, headers }) =>
        `INFO:app:got ConsumerRecord(topic='t', partition=3, offset=${offset}, key=${python(key)}, value=${python(value)}, ` +
        `headers=[${headers.map((header) => `('${header.key}', ${python(header.value)})`).join(', ')}], checksum=None)`,
    ),
  },
  Java: {
    form: 'java-record',
    print: lines(
      ({ offset, key, value, headers }) =>
        `[main] INFO ConsumerRecord(topic = t, partition = 3, leaderEpoch = 0, offset = ${offset}, CreateTime = 5, ` +
        `serialized key size = ${key?.length ?? -1}, serialized value size = ${value?.length ?? -1}, headers = RecordHeaders(headers = [` +
        headers
          .map((header) => `RecordHeader(key = ${header.key}, value = [${Int8Array.from(header.value).join(', ')}])`)
          .join(', ') +
        `], isReadOnly = false), key = ${java(key)}, value = ${java(value)}) (took 3 ms)`,
    ),
  },
  'the console consumer': {
    form: 'console-consumer',
    print: lines(({ offset, key, value, headers }) => {
      const printed = headers.map((header) => `${header.key}:${java(header.value)}`).join()
      return `Partition:3\tOffset:${offset}\t${printed || 'NO_HEADERS'}\t${java(key)}\t${java(value)}`
    }),
  },
}

function readFile(file: Uint8Array, chunkSize: number): string {
  const decoder = new ChunkDecoder(detectEncoding(file)!)
  let text = ''
  for (let at = 0; at < file.length; at += chunkSize) text += decoder.decode(file.subarray(at, at + chunkSize), false)
  return text + decoder.decode(new Uint8Array(0), true)
}

function listRecords(text: string, form: InputForm, forced?: InputForm): PrintedRecord[] {
  const input = parseInput(text, { spans: true, form: forced })
  if (isInputProblem(input)) throw new Error(input.problem)
  expect(input.form).toBe(form)
  for (const chunk of input.chunks) expect(chunk.spans).toHaveLength(2 * chunk.bytes.length)
  return [...new Set(input.chunks.map(({ printed }) => printed!.record))]
}

function expectSame(found: readonly PrintedRecord[], sent: readonly Sent[], omits: Tool['omits'] = []): void {
  expect(found.map(({ offset, key, value, headers }) => ({ offset: offset?.toString(), key, value, headers }))).toEqual(
    sent.map(({ offset, key, value, headers }) => ({
      offset: omits.includes('offset') ? undefined : String(offset),
      key,
      value,
      headers: omits.includes('headers') ? [] : headers.map((header) => ({ ...header })),
    })),
  )
}

const RUNS = { numRuns: 150 }

/** A known gap: the console consumer prints numbers as it prints schema ids. A note says how they were read. */
const areLikeSchemaIds = (sent: readonly Sent[]): boolean =>
  sent.every(({ value }) => /^(?:\d+|null)$/.test(java(value)))

/** A known gap: the REST proxy does not say whether it prints base64, and that can spell words. A note calls the reading a guess. */
const spellOnlyWords = (sent: readonly Sent[]): boolean =>
  sent.every(({ key, value }) => [key, value].every((part) => /^[a-z]*\d*$|^[\da-f]+$/i.test(base64(part) ?? '')))

const isKnownGap = (form: InputForm, sent: readonly Sent[]): boolean =>
  (form === 'console-consumer' && areLikeSchemaIds(sent)) || (form === 'rest-proxy' && spellOnlyWords(sent))

it.each(Object.entries(TOOLS))('gets the same bytes back from %s', async (_, { form, print, omits }) => {
  await fc.assert(
    fc.property(records, fc.integer({ min: 1, max: 300 }), (sent, chunkSize) => {
      fc.pre(!isKnownGap(form, sent))
      const text = readFile(Buffer.from(print(sent), 'latin1'), chunkSize)
      expectSame(listRecords(text, form), sent, omits)
    }),
    RUNS,
  )
})

it('gets the same bytes back from kcat -J that was copied as Latin-1', async () => {
  const form = 'kcat-json-latin1'
  await fc.assert(
    fc.property(records, (sent) => expectSame(listRecords(TOOLS['kcat -J']!.print(sent), form, form), sent)),
    RUNS,
  )
})

it.each(Object.entries(TOOLS))('never throws on damaged output of %s', async (_, { print }) => {
  await fc.assert(
    fc.property(
      records,
      fc.nat(),
      fc.nat(30),
      fc.constantFrom(...TRICKY, '{', '['),
      (sent, position, length, insert) => {
        const text = print(sent)
        const at = position % text.length
        expect(() => parseInput(text.slice(0, at) + insert + text.slice(at + length), { spans: true })).not.toThrow()
      },
    ),
    RUNS,
  )
})
