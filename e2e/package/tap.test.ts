/** The built `wirescope tap` as a process. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { connectTo, startServer } from '../../cli/testing/fake-broker.ts'
import { encodeFrame } from '../../codec/index.ts'
import { HAS_SIGNALS } from '../../codec/testdata/shell.ts'

/** More lines than a pipe holds. */
const REQUESTS = 20_000

it.runIf(HAS_SIGNALS)('ends when it is stopped, also if nobody reads its output', async () => {
  const broker = await startServer((socket) => socket.resume())
  const args = ['lib/cli/wirescope.js', 'tap', `127.0.0.1:${String(broker.address.port)}`, '--format', 'jsonl']
  const tap = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe'] })
  const ended = once(tap, 'exit')
  let notes = ''
  tap.stderr.on('data', (data) => (notes += String(data)))
  try {
    await expect.poll(() => notes).toContain('Page:')
    const client = connectTo(/^Clients: (\S+),/.exec(notes)![1]!)
    const frame = encodeFrame({ side: 'request', apiKey: 12, version: 0, header: { correlationId: 1 }, body: {} })
    for (let i = 0; i < REQUESTS; i++) client.write(frame)
    await once(client.end(), 'finish')
    await sleep(2000)
    tap.kill('SIGINT')
    expect(await ended).toEqual([0, null])
  } finally {
    tap.kill('SIGKILL')
    await broker.close()
  }
})
