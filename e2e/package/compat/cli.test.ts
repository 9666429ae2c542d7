/** Command lines and files of earlier releases still give the same results. */
import { readFileSync, statSync } from 'node:fs'
import { posix } from 'node:path'
import { describe, expect, it } from 'vitest'
import { FileError } from '../../../cli/process/command.ts'
import { listFolder } from '../../../cli/process/folders.ts'
import { runWith } from '../../../cli/testing/fake-io.ts'
import type { Io } from '../../../cli/process/io.ts'
import {
  CLI_RELEASES,
  type Names,
  parseJsonLines,
  readFixture,
  readJson,
  RELEASES,
  withCurrentPaths,
} from './fixtures.ts'

type RecordedRun = { command: string; input: string; goneFiles?: string[]; status: number } & (
  | { json: unknown }
  | { stdout: string }
  | { contains: string }
)

interface FrameLine {
  readonly stream: number
  readonly n: number | null
  readonly hex: string
}

const USAGE_ERROR = 2
/** JSON properties whose text is for people, so its wording may change. */
const PROSE = new Set(['message', 'what', 'why', 'detail', 'about'])

/** Only the best of a frame's `readings` is pinned: the other guesses change as diagnosis and catalog do. */
const keepBestReading = (key: string, value: unknown): unknown =>
  key === 'readings' ? (value as unknown[]).slice(0, 1) : value

/** A release may add codes of findings. The made-up Metadata responses of `failover.hex` list no brokers, and get this one. */
const ADDED_FINDINGS = ['response-mismatch']

const keepReleased = (key: string, value: unknown): unknown =>
  key === 'findings'
    ? (value as { code: string }[]).filter(({ code }) => !ADDED_FINDINGS.includes(code))
    : keepBestReading(key, value)

const withAnyWording = (json: unknown): object =>
  JSON.parse(JSON.stringify(json, keepBestReading), (key, value: unknown): unknown =>
    PROSE.has(key) && typeof value === 'string' ? expect.any(String) : value,
  ) as object

/** The changelog's step for 2.0.0: a program that reads skipped text asks for it. */
function upgrade(recorded: RecordedRun): string[] {
  const { skipped } = ('json' in recorded ? recorded.json : {}) as { skipped?: unknown }
  return Array.isArray(skipped) && skipped.length > 0 ? ['--show-secrets'] : []
}

/** Another step for 2.0.0: the CSV of records has a new last column, and the others stay. */
const withoutNewColumn = (out: string): string =>
  /^.*,marks,transaction\r\n/.test(out) ? out.replace(/,\w*\r\n/g, '\r\n') : out

/** Reads named files from the repository, and `input` as standard input. `goneFiles` are listed, but cannot be read. */
function withFiles({ input, goneFiles = [] }: RecordedRun): Partial<Io> {
  const read = (name = '-') =>
    goneFiles.includes(name)
      ? Promise.reject(new FileError(name, 'there is no such file'))
      : Promise.resolve(new Uint8Array(name === '-' ? Buffer.from(input) : readFileSync(name)))
  const list = (folder: string) => [
    ...listFolder(folder).map((file) => `${folder}/${file}`),
    ...goneFiles.filter((path) => posix.dirname(path) === folder),
  ]
  return {
    read,
    async *chunks(name) {
      yield await read(name)
    },
    filesIn: (name) =>
      Promise.resolve(statSync(name, { throwIfNoEntry: false })?.isDirectory() ? list(name) : undefined),
  }
}

async function listFrames(input: Buffer, ...options: readonly string[]): Promise<FrameLine[]> {
  const { out } = await runWith(['frames', '--format', 'jsonl', ...options], input)
  return parseJsonLines(out) as FrameLine[]
}

describe.each(CLI_RELEASES)('the CLI of %s', (release) => {
  const { flags, forms, formats } = readJson(release, 'names.json') as Names

  it.each(Object.entries(flags))('%s accepts every flag', async (command, known) => {
    const statusOf = async (flag: string) => (await runWith([command, ...flag.split(' '), '--help'])).status
    for (const flag of known) expect(await statusOf(flag), flag).toBe(0)
    expect(await statusOf('--unknown')).toBe(USAGE_ERROR)
  })

  it.each([
    ['--form=', forms],
    ['--layout=reading:', formats],
  ])('decode %s accepts every name', async (option, names) => {
    const statusOf = async (name: string) => (await runWith(['decode', option + name], '00000000')).status
    for (const name of names) expect(await statusOf(name), name).toBeLessThan(USAGE_ERROR)
    expect(await statusOf('unknown')).toBe(USAGE_ERROR)
  })

  const commands = parseJsonLines(withCurrentPaths(readFixture(release, 'commands.jsonl')))
  it.each(commands as RecordedRun[])('$command', async (recorded) => {
    const { status, out } = await runWith(
      [...recorded.command.split(' '), ...upgrade(recorded)],
      '',
      withFiles(recorded),
    )
    expect(status).toBe(recorded.status)
    const reviver = recorded.command.includes('failover.hex') ? keepReleased : keepBestReading
    if ('json' in recorded) expect(JSON.parse(out, reviver)).toMatchObject(withAnyWording(recorded.json))
    else if ('stdout' in recorded) expect(withoutNewColumn(out)).toBe(recorded.stdout)
    else expect(out).toContain(recorded.contains)
  })
})

describe.each(RELEASES)('the files of %s', (release) => {
  it('encode restores the bytes from the JSON Lines of decode', async () => {
    const saved = readFixture(release, 'decode.jsonl')
    const { bytes } = await runWith(['encode', '--to', 'raw'], saved)
    const frames = parseJsonLines(saved) as FrameLine[]
    expect(Buffer.from(bytes).toString('hex')).toBe(frames.map(({ hex }) => hex).join(''))
  })
})

describe('conversations of fea7e06', () => {
  it.each([
    ['frames.pcapng', 'frames.jsonl'],
    // That release read only direction, API, version and bytes from JSON Lines, which is what the page saved.
    ['frames.jsonl', 'page.jsonl'],
    ['page.jsonl', 'page.jsonl'],
  ])('%s has all frames of %s', async (saved, expected) => {
    const frames = await listFrames(readFixture('0.1.0-fea7e06', saved))
    expect(frames).toMatchObject(parseJsonLines(readFixture('0.1.0-fea7e06', expected)))
  })

  const filters = parseJsonLines(withCurrentPaths(readFixture('0.1.0-fea7e06', 'filters.jsonl')))
  it.each(filters as { file: string; filter: string; frames: string }[])(
    'the filter $filter selects the same frames',
    async ({ file, filter, frames }) => {
      const selected = await listFrames(readFileSync(file), `--filter=${filter}`)
      expect(selected.map(({ stream, n }) => `${stream}:${String(n)}`)).toEqual(frames.split(' '))
    },
  )
})

it('a saved part has the marks that 1.3.0 wrote', async () => {
  const frames = await listFrames(readFileSync('public/captures/ping.pcap'), '--filter=Metadata')
  expect(frames).toMatchObject(parseJsonLines(readFixture('1.3.0', 'part.jsonl')))
})
