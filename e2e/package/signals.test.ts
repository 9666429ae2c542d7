/** Tests Ctrl+C on the built CLI while it reads a pipe. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { pcapFile } from '../../codec/testdata/traffic/files.ts'
import { exchanges, scripted, toPackets } from '../../codec/testdata/traffic/scripted.ts'
import { HAS_SIGNALS } from '../../codec/testdata/shell.ts'

const COMMAND = join(import.meta.dirname, '../../lib/cli/wirescope.js')
const PACKETS = toPackets(scripted(exchanges(1, 2)))
/** More than a pipe holds, so that the CLI is reading once they are written. They are not IP. */
const FILLER = Array.from({ length: 1000 }, () => ({ time: PACKETS[0]!.time, bytes: new Uint8Array(1400) }))
const CAPTURE = pcapFile([...FILLER, ...PACKETS, FILLER[0]!])

async function interrupt(args: string, input: Uint8Array, doesWriterExit = false) {
  const child = spawn(process.execPath, [COMMAND, ...args.split(' ')])
  const output = Promise.all([child.stdout.toArray(), child.stderr.toArray()])
  await new Promise((resolve) => child.stdin.write(input, resolve))
  child.kill('SIGINT')
  if (doesWriterExit) child.stdin.end()
  const [status, signal] = (await once(child, 'exit')) as [number | null, string | null]
  const [out, notes] = (await output).map((chunks) => chunks.join(''))
  return { status, signal, out, notes }
}

describe.runIf(HAS_SIGNALS)('Ctrl+C', () => {
  it.each([
    ['summary -', 'No findings. Checked 2 requests and 2 responses.'],
    ['versions -', 'by 0 of 1 client'],
    ['decode', 'Heartbeat response v1, correlation id 2'],
  ])('ends the input of %s, which prints its result', async (args, result) => {
    const { status, out } = await interrupt(args, CAPTURE)
    expect(status).toBe(0)
    expect(out).toContain(result)
  })

  it('ends the input of serve, which serves it until the next Ctrl+C', async () => {
    const child = spawn(process.execPath, [COMMAND, 'serve', '-'])
    onTestFinished(() => void child.kill())
    let notes = ''
    child.stderr.on('data', (chunk) => (notes += String(chunk)))
    await new Promise((resolve) => child.stdin.write(CAPTURE, resolve))
    child.kill('SIGINT')
    await expect.poll(() => notes, { timeout: 20_000 }).toContain('Press Ctrl+C')
    const [, origin, secret] = /(http:[^?]+)\?serve#secret=(\S+)/.exec(notes)!
    const response = await fetch(`${origin!}live/files/0`, { headers: { 'x-wirescope-secret': secret! } })
    expect((await response.arrayBuffer()).byteLength).toBe(CAPTURE.length)
    child.kill('SIGINT')
    expect(await once(child, 'exit')).toEqual([0, null])
  })

  it.each([true, false])('excuses a truncated last packet (the writer exits: %s)', async (doesWriterExit) => {
    const { status, notes } = await interrupt('summary -', CAPTURE.subarray(0, -5), doesWriterExit)
    expect(status).toBe(0)
    expect(notes).toContain('1 packet or line was incomplete at Ctrl+C')
  })
})
