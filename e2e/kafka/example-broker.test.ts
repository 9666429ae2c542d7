/** Real clients with examples/broker.mjs. e2e/package/example-broker.test.ts takes it through the stages. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { buildCommands } from '../../app/pages/exercises/client-commands.ts'
import { javaArguments } from '../../scripts/kafka/installed.mjs'
import { start } from '../../scripts/kafka/sessions.mjs'
import { startMistakenProxy } from './mistaken-proxy.ts'

const { brokerAddress, brokerCommand, clientCommands, tapAddress, tapCommand } = buildCommands()

/** What the commands find on their path: the built CLI, and no browser for `--open`. */
const PROGRAMS = { wirescope: `exec node '${resolve('lib/cli/wirescope.js')}' "$@"`, 'xdg-open': '', open: '' }

const folder = mkdtempSync(join(tmpdir(), 'wirescope-'))
beforeAll(() => {
  for (const [name, script] of Object.entries(PROGRAMS))
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
})
afterAll(() => rmSync(folder, { recursive: true }))

function startForTest(program: string, args: string[]) {
  const child = start(program, args)
  onTestFinished(async () => {
    child.stop()
    await Promise.allSettled([child.done])
  })
  return child
}

const shell = (command: string) =>
  startForTest('env', [`PATH=${folder}:${process.env.PATH!}`, `XDG_STATE_HOME=${folder}`, 'sh', '-c', command])

// If one of the two ports is taken, the test fails before kcat sends anything.
it('the commands of the last unit print what it says, on the ports 9092 and 19092', async () => {
  await shell(`exec ${brokerCommand}`).printed(/Listening/)
  const tap = shell(`exec ${tapCommand}`)
  await tap.printed(/Clients: \S+:19092/)
  for (const { command, verb, lines } of clientCommands) {
    const printed = (await shell(command).done).split('\n').slice(0, -1)
    if (verb === 'ends with') expect(printed.slice(-lines.length)).toEqual(lines.map((line) => `  ${line}`))
    // Only a terminal gets kcat's two streams in the order in which it writes them.
    else expect(printed.toSorted()).toEqual(lines.toSorted())
  }
  // If a command hangs, the unit says to repeat it through the tap.
  for (const { command } of clientCommands) await shell(command.replace(brokerAddress, tapAddress)).done
  await expect.poll(tap.output).toMatch(/Metadata +v4.*Produce +v3.*ListOffsets +v1.*Fetch +v4/s)
})

it.each([false, true])('the Java client lists, produces and consumes (a response is lost: %s)', async (losesOne) => {
  const broker = shell(`exec ${brokerCommand} 0`)
  await broker.printed(/Listening.*\n/)
  const direct = /Listening on (\S+)/.exec(broker.output())![1]!
  let count = 0
  const loseFirst = (): void => {
    if (count++ === 0) throw new Error('The connection ends before the response.')
  }
  const proxy = await startMistakenProxy(Number(direct.split(':')[1]), { responses: { Produce: loseFirst } })
  onTestFinished(proxy.stop)
  const address = losesOne ? proxy.address : direct
  const output = await startForTest('java', [...javaArguments('PlainClient.java'), address]).done
  expect(output.match(/^(listed|read) .*/gm)).toEqual([
    'listed [orders]',
    'read 0 a',
    'read 1 b',
    'read 2 c',
    'read 3 d',
    'read 4 e',
  ])
})
