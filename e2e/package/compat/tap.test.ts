/** The built tap starts from the state files of an earlier release. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { sendRequest, startBroker } from '../../../cli/testing/fake-broker.ts'
import { freePort } from '../../support/free-port.ts'
import { readFixture } from './fixtures.ts'

it('reopens the broker ports of fea7e06 and accepts its page token', async () => {
  const broker = await startBroker('Heartbeat', () => ({ throttleTimeMs: 250 }))
  const [firstPort, nodePort] = await Promise.all([freePort(), freePort()])
  const token = readFixture('0.1.0-fea7e06', 'page-secret').toString()
  // The recorded ports may be in use on this machine.
  const nodes = readFixture('0.1.0-fea7e06', 'nodes-29392.json')
    .toString()
    .replace(/(?<=127\.0\.0\.1:|"port":)\d+/g, String(broker.address.port))
    .replace(/(?<="at":)\d+/, String(nodePort))
  const state = mkdtempSync(join(tmpdir(), 'wirescope-'))
  mkdirSync(join(state, 'wirescope'))
  writeFileSync(join(state, 'wirescope', `nodes-${firstPort}.json`), nodes, { mode: 0o600 })
  writeFileSync(join(state, 'wirescope', 'page-secret'), token, { mode: 0o600 })

  const args = ['lib/cli/wirescope.js', 'tap', `127.0.0.1:${broker.address.port}`, '--port', String(firstPort)]
  const tap = spawn(process.execPath, args, { env: { XDG_STATE_HOME: state } })
  const exited = once(tap, 'exit')
  onTestFinished(async () => {
    tap.kill('SIGKILL')
    await Promise.all([exited, broker.close()])
    rmSync(state, { recursive: true })
  })
  let stderr = ''
  tap.stderr.on('data', (data) => (stderr += String(data)))
  await expect.poll(() => stderr).toContain(`?live#secret=${token}`)

  // No response has named this broker yet, so only the file can have opened its port.
  expect(await sendRequest(`127.0.0.1:${nodePort}`, 'Heartbeat', {})).toMatchObject({ throttleTimeMs: 250 })
  const page = /http:\S+/.exec(stderr)![0]
  const live = await fetch(new URL('/live/frames', page), { headers: { 'x-wirescope-secret': token } })
  expect(live.status).toBe(200)
  await live.body!.cancel()
})
