/** Pastes and files in the shapes of bug reports, each with its right result. codec/testdata/README.md describes them. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { type Outcome, runWith } from '../../testing/fake-io.ts'
import { processIo } from '../../process/io.ts'

interface ExpectedFrame {
  readonly values?: Record<string, unknown>
  readonly noError?: true
  readonly causeAt?: number
  readonly readOrFixed?: { readonly hex: string }
}

type PathValue = readonly [pathEnd: string, value: unknown]

interface Expected {
  readonly status?: number
  readonly frames?: ExpectedFrame[]
  readonly says?: string[]
  readonly saysNot?: string[]
  readonly shows?: PathValue[]
  readonly showsNot?: PathValue[]
  readonly notCertain?: string
  readonly onlyApi?: string
  readonly records?: Partial<Record<'key' | 'value', unknown[]>>[]
  readonly anyOf?: Expected[]
  readonly explains?: string[]
  readonly explainsNot?: string[]
  readonly noApi?: true
  /** The last frame after the fix or the rewrite of its first reading. */
  readonly corrected?: string
  /** Whether a cause without a doubt is forbidden. */
  readonly notSure?: true
}

interface Frame {
  readonly hex: string
  readonly side: string | null
  readonly confidence: string
  readonly nodes: { path: string; value: unknown }[]
  readonly problems: { severity: string; message: string }[]
  readonly rootCause: { start: number; message: string } | null
  readonly readings: Reading[]
}

interface Reading {
  readonly why: string
  readonly fix: { start: number; end: number; hex: string } | null
  readonly rewrite?: { hex: string }
}

interface Explained {
  readonly condition: string | null
  readonly name: string
}

const TESTDATA = join(import.meta.dirname, '../../../codec/testdata')
const FOLDER = `${TESTDATA}/paste/keys-and-values/`
const MIXED = `${TESTDATA}/mixed-texts/`

const pastes = readFileSync(`${TESTDATA}/paste/misread-pastes.jsonl`, 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Expected & { name: string; input: string; args: string[] })

interface ExpectedFile extends Expected {
  readonly file: string
  readonly args: string[]
  readonly latencies?: number[]
  readonly values?: unknown[]
  readonly hides?: string
}

const filesOf = (folder: string) =>
  (JSON.parse(readFileSync(`${folder}expected.json`, 'utf8')) as ExpectedFile[]).map((one) => ({ ...one, folder }))

function expectFrame(frame: Frame, { values = {}, noError, causeAt, readOrFixed, ...identity }: ExpectedFrame): void {
  expect(frame).toMatchObject(identity)
  for (const [end, value] of Object.entries(values))
    expect(frame.nodes.find(({ path }) => path.endsWith(end))?.value).toBe(value)
  if (noError) expect(frame.problems.filter(({ severity }) => severity === 'error')).toEqual([])
  if (causeAt !== undefined) expect(frame.rootCause?.start).toBe(causeAt)
  if (readOrFixed) expect(afterFirstFix(frame)).toBe(readOrFixed.hex)
}

function afterFirstFix({ hex, readings }: Frame): string | undefined {
  const fix = readings[0]?.fix
  return fix ? hex.slice(0, 2 * fix.start) + fix.hex + hex.slice(2 * fix.end) : undefined
}

function expectRepair(frame: Frame, { corrected, notSure }: Expected): void {
  const [first] = frame.readings
  if (corrected !== undefined) expect([afterFirstFix(frame), first?.rewrite?.hex]).toContain(corrected)
  if (notSure && first) expect(first.why).toMatch(/possible cause/i)
}

function expectDecoded(result: Outcome, expected: Expected): void {
  const { says = [], saysNot = [], shows = [], showsNot = [], onlyApi = '', notCertain, anyOf } = expected
  const { frames, explanations = [] } = JSON.parse(result.out) as { frames: Frame[]; explanations?: Explained[] }
  const explained = explanations.map(({ condition, name }) => `${condition ?? ''} ${name}`).join('\n')
  for (const pattern of expected.explains ?? []) expect(explained).toMatch(new RegExp(pattern, 'i'))
  for (const pattern of expected.explainsNot ?? []) expect(explained).not.toMatch(new RegExp(pattern, 'i'))
  if (expected.noApi) expect(frames.filter(({ side }) => side !== null)).toEqual([])
  if (expected.frames) expect(frames).toHaveLength(expected.frames.length)
  for (const [i, frame] of (expected.frames ?? []).entries()) expectFrame(frames[i]!, frame)
  if (frames.length > 0) expectRepair(frames.at(-1)!, expected)
  const valuesAt = (end: string, among = frames): unknown[] =>
    among.flatMap(({ nodes }) => nodes.filter(({ path }) => path.endsWith(end)).map(({ value }) => value))
  for (const [end, value] of shows) expect(valuesAt(end)).toContain(value)
  for (const [end, value] of showsNot) expect(valuesAt(end)).not.toContain(value)
  const certain = frames.filter(({ confidence }) => confidence === 'certain')
  if (notCertain !== undefined) expect(valuesAt(notCertain, certain)).toEqual([])
  const messages = frames.flatMap(({ problems, rootCause }) => [...problems, rootCause].map((one) => one?.message))
  const output = [...messages, ...frames.map(({ readings }) => readings[0]?.why), result.notes].join('\n')
  for (const pattern of [...says, onlyApi]) expect(output).toMatch(new RegExp(pattern, 'i'))
  for (const pattern of saysNot) expect(output).not.toMatch(new RegExp(pattern, 'i'))
  if (!anyOf) return
  const failures = anyOf.flatMap((one) => {
    try {
      expectDecoded(result, one)
      return []
    } catch (error) {
      return [String(error)]
    }
  })
  expect(failures.length, failures.join('\n')).toBeLessThan(anyOf.length)
}

const listLeaves = (value: unknown): unknown[] =>
  typeof value === 'object' && value !== null ? Object.values(value).flatMap(listLeaves) : [value]

function expectRecords({ out }: Outcome, expected: NonNullable<Expected['records']>): void {
  const lines = out.trim().split('\n')
  expect(lines).toHaveLength(expected.length)
  for (const [i, parts] of expected.entries())
    for (const [part, values] of Object.entries(parts))
      expect(listLeaves((JSON.parse(lines[i]!) as Record<string, unknown>)[part])).toEqual(
        expect.arrayContaining(values),
      )
}

it.each(pastes)('$name', async ({ input, args, ...expected }) => {
  const result = await runWith([...args, '--format', 'json'], input)
  expectDecoded(result, { frames: [], ...expected })
  if (expected.status !== undefined) expect(result.status).toBe(expected.status)
})

const { read, chunks, filesIn } = processIo()

const parseLines = ({ out }: Outcome) =>
  out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as { latencyMs?: number | null; value?: unknown })

it.each([FOLDER, MIXED, `${TESTDATA}/paste/bytes-in-prose/`, `${TESTDATA}/paste/schema-edits/`].flatMap(filesOf))(
  '$file',
  async ({ folder, file, args, ...expected }) => {
    const { records, latencies, values, hides } = expected
    const options = args.map((arg, i) => (args[i - 1] === '--schemas' ? folder + arg : arg))
    const run = (...format: string[]) => runWith([...options, folder + file, ...format], '', { read, chunks, filesIn })
    const result = await run('--format', (records ?? latencies ?? values) ? 'jsonl' : 'json')
    if (records) expectRecords(result, records)
    else if (values) expect(parseLines(result).map(({ value }) => value)).toEqual(values)
    else if (latencies) {
      const measured = parseLines(result).flatMap(({ latencyMs }) => latencyMs ?? [])
      expect(measured.sort((a, b) => a - b)).toEqual(latencies)
    } else expectDecoded(result, expected)
    if (hides !== undefined)
      for (const { out, notes } of [result, await run()]) expect(out + notes).not.toContain(hides)
    if (expected.status !== undefined) expect(result.status).toBe(expected.status)
  },
)

it.each([
  ['heartbeats-0', 'Timestamp', 1767225600000],
  ['east.checkpoints.internal-0', 'UpstreamOffset', 481516],
])('decode takes the topic of a segment from the folder %s', async (folder, name, value) => {
  const file = `${FOLDER}16/${folder}/00000000000000000000.log`
  const result = await runWith(['decode', file, '--format', 'json'], '', { read, chunks, filesIn })
  expectDecoded(result, { shows: [[name, value]], saysNot: ['schema with id'] })
})

it('keeps a guess a guess in rows, in JSON Lines, and when those are read again', async () => {
  const response = '0000000c000000040000000000000000'
  expect((await runWith(['frames'], response)).out).toMatch(/^could be /)
  for (const args of [
    ['frames', '-f', 'jsonl'],
    ['decode', '-f', 'json'],
  ]) {
    const { out } = await runWith(args, response)
    expect((await runWith(['decode'], out)).out).toMatch(/could be/i)
  }
  expect((await runWith(['frames', '-f', 'jsonl'], '0000000a0012000000000001ffff')).out).not.toContain('could be')
})

it('says that Node has truncated a value', async () => {
  const text = readFileSync(`${TESTDATA}/paste/bytes-in-prose/logged-message.txt`)
  expect((await runWith(['decode'], text)).out).toContain('50 bytes, truncated')
  expect((await runWith(['records'], text)).notes).toContain('is truncated')
})

it('takes the schemas that lie beside a sample capture', async () => {
  const sample = `${TESTDATA}/../../public/captures/samples/avro-protobuf`
  const args = ['records', `${sample}.pcap`, '--schemas', `${sample}.schemas.json`, '-f', 'jsonl']
  const { out } = await runWith(args, '', { read, chunks, filesIn })
  expect(out).toMatch(/"valueFormat":"avro".*"valueMatch":"id"[^]*"valueFormat":"protobuf"/)
})
