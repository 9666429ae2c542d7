import { spawn } from 'node:child_process'
import { once } from 'node:events'
import type { Socket } from 'node:net'
import { text } from 'node:stream/consumers'
import { expect, it, vi } from 'vitest'
import { measure } from './measure.mjs'

/** Measures three rounds, then prints the signals of the other build that it has not waited for. */
const BUILD = `
  import { readFileSync } from 'node:fs'
  import { measure } from ${JSON.stringify(new URL('measure.mjs', import.meta.url).href)}
  const run = () => Array.from({ length: 100_000 }, (_, index) => index).sort()
  await measure([{ name: 'sort', run }], 3)
  process.stdout.write(readFileSync(3))`

it.each([
  ['waits for the other build once in each round', 'abcde', 'de'],
  ['goes on alone when the other build has ended', 'a', ''],
])('a measurement %s', async (_, signals, unread) => {
  const child = spawn(process.execPath, ['--input-type=module', '-e', BUILD], {
    stdio: ['ignore', 'pipe', 'inherit', 'pipe'],
    env: { ...process.env, BENCH_PEER_FD: '3' },
  })
  const peer = (child.stdio[3] as Socket).end(signals)
  expect(await Promise.all([text(peer), text(child.stdout!), once(child, 'exit')])).toEqual(['...', unread, [0, null]])
})

it('measures a call of 1 ms with the coarse CPU clock of Windows', async () => {
  const TICK_MICROS = 15_625
  let micros = 0
  vi.spyOn(process, 'cpuUsage').mockImplementation((before) => ({
    user: micros - (micros % TICK_MICROS) - (before?.user ?? 0),
    system: 0,
  }))
  const run = (): void => {
    micros += 1000
    if (micros > 60_000_000) throw new Error('The measurement does not end.')
  }
  expect((await measure([{ name: 'call', run }], 3)).get('call')?.cpu).toBeCloseTo(1, 1)
})
