/** Pastes in the shapes of bug reports, each with its right result. codec/testdata/README.md describes the file. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { runWith } from '../fake-io.ts'

interface Expected {
  readonly values?: Record<string, unknown>
  readonly noError?: true
  readonly causeAt?: number
  readonly readOrFixed?: { readonly hex: string }
}

interface Paste {
  readonly name: string
  readonly input: string
  readonly args: string[]
  readonly status?: number
  readonly frames?: Expected[]
  readonly says?: string[]
  readonly onlyApi?: string
}

interface Frame {
  readonly hex: string
  readonly nodes: { path: string; value: unknown }[]
  readonly problems: { severity: string; message: string }[]
  readonly rootCause: { start: number; message: string } | null
  readonly readings: { fix: { start: number; end: number; hex: string } }[]
}

const pastes = readFileSync(new URL('../../codec/testdata/misread-pastes.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Paste)

function expectFrame(frame: Frame, { values = {}, noError, causeAt, readOrFixed, ...identity }: Expected): void {
  expect(frame).toMatchObject(identity)
  for (const [end, value] of Object.entries(values))
    expect(frame.nodes.find(({ path }) => path.endsWith(end))?.value).toBe(value)
  if (noError) expect(frame.problems.filter(({ severity }) => severity === 'error')).toEqual([])
  if (causeAt !== undefined) expect(frame.rootCause?.start).toBe(causeAt)
  if (!readOrFixed) return
  const { start, end, hex } = frame.readings[0]!.fix
  expect(frame.hex.slice(0, 2 * start) + hex + frame.hex.slice(2 * end)).toBe(readOrFixed.hex)
}

it.each(pastes)('$name', async ({ input, args, status, frames: expected = [], says = [], onlyApi = '' }) => {
  const result = await runWith([...args, '--format', 'json'], input)
  const { frames } = JSON.parse(result.out) as { frames: Frame[] }
  expect(frames).toHaveLength(expected.length)
  for (const [i, frame] of frames.entries()) expectFrame(frame, expected[i]!)
  if (status !== undefined) expect(result.status).toBe(status)
  const messages = frames.flatMap(({ problems, rootCause }) => [...problems, rootCause].map((one) => one?.message))
  for (const pattern of [...says, onlyApi])
    expect([...messages, result.notes].join('\n')).toMatch(new RegExp(pattern, 'i'))
})
