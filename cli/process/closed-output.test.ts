import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { encodeFrame, hexEncode } from '../../codec/index.ts'
import { pcapFile } from '../../codec/testdata/traffic/files.ts'
import { exchanges, heartbeat, scripted, toPackets } from '../../codec/testdata/traffic/scripted.ts'
import { runWith } from '../testing/fake-io.ts'
import { type Io, OutputClosed } from './io.ts'
import { startScriptedBroker } from '../testing/scripted-broker.ts'

const fixture = (name: string) =>
  readFileSync(new URL(`../../codec/testdata/captures/damaged/${name}`, import.meta.url))
const write = () => Promise.reject(new OutputClosed())
/** Several chunks long. */
const HEALTHY = pcapFile(toPackets(scripted(exchanges(...Array.from({ length: 60 }, (_, i) => i + 1)))))
const REQUEST = hexEncode(heartbeat('request', 1))

describe('behind a closed pipe', () => {
  it.each<[string, string | Uint8Array, number]>([
    ['summary --fail-on error', fixture('denied.pcap'), 1],
    ['summary --fail-on error', HEALTHY, 0],
    ['versions -', pcapFile([]), 1],
    ['frames', HEALTHY.subarray(0, -5), 1],
    ['frames', HEALTHY, 0],
    ['records', fixture('wrong-crc.pcap'), 1],
    ['decode', `${REQUEST}\n${REQUEST.slice(0, -4)}`, 1],
    ['decode -f json', `${REQUEST}\n${REQUEST.slice(0, -4)}`, 1],
    ['decode -f json', HEALTHY, 0],
    ['picture', REQUEST.slice(0, -4), 1],
    ['frames --help', '', 0],
  ])('%s keeps its status (%#)', async (command, input, status) => {
    expect((await runWith(command.split(' '), input)).status).toBe(status)
    const closed = await runWith(command.split(' '), input, { write })
    expect(closed.status).toBe(status)
    if (status === 0) expect(closed.notes).toBe('')
  })

  it('compare still reports a difference', async () => {
    const chunks: Io['chunks'] = async function* (name) {
      yield await Promise.resolve(heartbeat('request', name === 'a' ? 1 : 2))
    }
    expect((await runWith(['compare', 'a', 'b'], '', { write, chunks })).status).toBe(1)
  })

  it.each(['frames', 'decode'])('%s does not wait for idle input', async (command) => {
    const chunks: Io['chunks'] = async function* () {
      yield HEALTHY.slice(0, -5)
      for (;;) yield await new Promise<Uint8Array>((resolve) => setTimeout(resolve, 1, new Uint8Array(0)))
    }
    expect(await runWith([command], '', { write, chunks })).toMatchObject({ status: 0, notes: '' })
  })
})

describe('send fails', () => {
  async function send(flags: readonly string[], io: Partial<Io>, addToId = 0) {
    const broker = await startScriptedBroker()
    broker.respond = (socket) => {
      const request = broker.received.at(-1)!
      const header = { correlationId: request.readInt32BE(8) + addToId }
      const [apiKey, version] = [request.readInt16BE(4), request.readInt16BE(6)]
      return void socket.write(encodeFrame({ side: 'response', apiKey, version, header, body: {} }))
    }
    const { status, notes } = await runWith(
      ['send', '--broker', broker.address, ...flags],
      fixture('three-requests.hex'),
      { stopped: () => new Promise(() => undefined), ...io },
    ).finally(broker.close)
    return { status, notes, sent: broker.received.length }
  }

  it('not if all is well', async () => expect(await send([], {})).toMatchObject({ status: 0, sent: 3 }))

  it.each(['tree', 'json'])('if its %s output closes before all requests are sent', async (format) => {
    expect((await send(['-f', format], { write })).status).toBe(1)
  })

  it('at a response with another correlation id', async () => {
    const { status, notes, sent } = await send([], {}, 1)
    expect([status, sent]).toEqual([1, 1])
    expect(notes).toMatch(/correlation id[^]*Not sent: 2 further requests/)
  })
})
