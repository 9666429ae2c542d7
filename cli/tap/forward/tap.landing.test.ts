import { once } from 'node:events'
import { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { TLSSocket } from 'node:tls'
import * as fc from 'fast-check'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import type { BrokerAddress } from '../../../codec/index.ts'
import { sweep } from '../../../codec/testdata/levels.ts'
import type { TapWatcher } from '../../broker/connection-watcher.ts'
import { TappedConversation } from '../tapped-conversation.ts'
import { sendRequest, connectTo, startBroker, startServer } from '../../testing/fake-broker.ts'
import type { KnownNode } from './node-memory.ts'
import { startTap, type TapOptions } from './tap.ts'
import { TEST_CERTIFICATE, TEST_KEY } from '../../testing/test-certificate.ts'

const closers: (() => Promise<void>)[] = []
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close()
})

/** Closes it after the test. */
async function used<Closable extends { close: () => Promise<void> }>(started: Promise<Closable>): Promise<Closable> {
  const closable = await started
  closers.push(() => closable.close())
  return closable
}

async function tapTo(brokers: TapOptions['brokers'], options: Partial<TapOptions> = {}, watcher?: Partial<TapWatcher>) {
  const remarks: string[] = []
  const watched = {
    connected: () => ({ bytes: () => undefined, closed: () => undefined }),
    remark: (text: string) => void remarks.push(text),
    ...watcher,
  }
  const tap = await used(startTap({ brokers, listen: '127.0.0.1', transparent: false, ...options }, watched))
  return { tap, remarks }
}

/** Everything that the other side sends. The socket can still send, unlike after a loop over it. */
function readAll(socket: Socket): Promise<Buffer> {
  const parts: Buffer[] = []
  return new Promise((resolve) => {
    socket.on('data', (part: Buffer) => parts.push(part)).on('end', () => resolve(Buffer.concat(parts)))
    socket.on('close', () => resolve(Buffer.concat(parts)))
  })
}

/** An address at which nothing listens. */
async function freeAddress(): Promise<BrokerAddress> {
  const { address, close } = await startServer(() => undefined)
  await close()
  return address
}

/** For a broker with TLS, and for the tap that trusts it. */
const own = { cert: TEST_CERTIFICATE, key: TEST_KEY }
const ca = TEST_CERTIFICATE

const metadata = (brokers: readonly { nodeId: number; host: string; port: number }[]) => ({ brokers, topics: [] })
const brokersOf = (body: unknown) => (body as { brokers: { nodeId: number; host: string; port: number }[] }).brokers

describe('a connection through the tap', () => {
  it('has the same bytes in both directions, whatever they are, if it is transparent', async () => {
    // The broker sends everything back when the client has ended its direction.
    const echo = await used(startServer((socket) => void readAll(socket).then((all) => socket.end(all))))
    const { tap } = await tapTo([echo.address], { transparent: true })
    const pieces = fc.array(fc.uint8Array({ minLength: 1, maxLength: 300 }), { maxLength: 8 })
    await fc.assert(
      fc.property(pieces, async (all) => {
        const client = connectTo(tap.address)
        for (const piece of all) client.write(piece)
        client.end()
        expect((await readAll(client)).equals(Buffer.concat(all))).toBe(true)
      }),
      { numRuns: sweep(200) },
    )
  })

  it.each([true, false])('holds little for a reader that does not read: transparent %s', async (transparent) => {
    let sent = 0
    const chunk = Buffer.alloc(1 << 16)
    // A frame of 1 GB that belongs to no request.
    chunk.writeInt32BE(1 << 30)
    const source = await used(
      startServer((socket) => {
        const send = (): void => {
          do sent += chunk.length
          while (socket.write(chunk))
        }
        socket.on('drain', send)
        send()
      }),
    )
    const { tap } = await tapTo([source.address], { transparent })
    const client = connectTo(tap.address)
    await once(client, 'readable')
    let before = -1
    while (before !== sent) {
      before = sent
      await sleep(300)
    }
    // Most of it is in the operating system's buffers for three connections.
    expect(sent).toBeLessThan(40e6)
    client.destroy()
  })

  it('gives all that a broker has sent before it ended', async () => {
    const all = Buffer.alloc(3e6, 'x')
    const source = await used(startServer((socket) => socket.end(all)))
    const { tap } = await tapTo([source.address], { transparent: true })
    const client = connectTo(tap.address)
    await sleep(100)
    expect((await readAll(client)).equals(all)).toBe(true)
  })

  it('goes to the first broker that responds, and the others are remarked once', async () => {
    const gone = await freeAddress()
    const broker = await used(startBroker('Metadata', () => metadata([])))
    const { tap, remarks } = await tapTo([gone, broker.address])
    for (let i = 0; i < 2; i++)
      expect(brokersOf(await sendRequest(tap.address, 'Metadata', { topics: [] }))).toEqual([])
    expect(remarks).toEqual([`Cannot connect to 127.0.0.1:${String(gone.port)}: connection refused.`])
  })

  it('does not wait for a broker that is silent if another one responds, and tries that one first from then on', async () => {
    let tries = 0
    const silent = await startServer(() => tries++)
    const broker = await used(startBroker('Metadata', () => metadata([]), own))
    const { tap, remarks } = await tapTo([silent.address, broker.address], { tls: { ca, servername: 'broker.test' } })
    for (let i = 0; i < 2; i++)
      expect(brokersOf(await sendRequest(tap.address, 'Metadata', { topics: [] }))).toEqual([])
    expect(tries).toBe(1)
    await silent.close()
    await expect.poll(() => remarks.join()).toContain(`Cannot connect to 127.0.0.1:${String(silent.address.port)}: `)
  })

  it.each([
    ['127.0.0.1', 'localhost'],
    ['127.0.0.1', '0.0.0.0'],
    ['0.0.0.0', '127.0.1.1'],
  ])('does not lead from %s to the tap itself at %s', async (listen, host) => {
    const { port } = await freeAddress()
    let shown = 0
    const connected = () => ({ bytes: () => shown++, closed: () => undefined })
    const { remarks } = await tapTo([{ host, port }], { listen, port }, { connected })
    await expect(sendRequest(`127.0.0.1:${String(port)}`, 'Metadata', { topics: [] })).rejects.toThrow(
      'without an answer',
    )
    expect(remarks).toEqual([
      `Cannot connect to ${host}:${String(port)}: the tap itself listens there. Start it with another --port.`,
    ])
    expect(shown).toBe(0)
  })

  it('stays open for a moment where no broker responds, so that the client does not try again at once', async () => {
    const gone = await freeAddress()
    const { tap, remarks } = await tapTo([gone])
    const client = connectTo(tap.address)
    const closed = once(client.resume(), 'end')
    await expect.poll(() => remarks).toHaveLength(1)
    expect(await Promise.race([closed, sleep(100, 'open')])).toBe('open')
    await closed
  })

  it.each([false, true])('reports that the broker ended it, with reset: %s', async (reset) => {
    const broker = await used(
      startServer((socket) => socket.once('data', () => (reset ? socket.resetAndDestroy() : socket.end()))),
    )
    const conversation = new TappedConversation({ keep: 1 << 20, showSecrets: false, note: () => undefined })
    const { tap } = await tapTo([broker.address], {}, { connected: conversation.connected })
    await expect(sendRequest(tap.address, 'Metadata', { topics: [] })).rejects.toThrow('without an answer')
    await expect
      .poll(() => conversation.list.connections[0]?.closed, { timeout: 30_000 })
      .toMatchObject({ by: 'broker', reset })
  })

  it('works when its watcher fails', async () => {
    const broker = await used(startBroker('Metadata', () => metadata([])))
    const fail = (): never => {
      throw new Error('no room')
    }
    const { tap, remarks } = await tapTo([broker.address], {}, { connected: () => ({ bytes: fail, closed: fail }) })
    expect(brokersOf(await sendRequest(tap.address, 'Metadata', { topics: [] }))).toEqual([])
    expect(remarks).toEqual(['Frames are forwarded but not shown: no room.'])
  })

  it('ends if the broker requires TLS and the tap does not use it', async () => {
    const broker = await used(startServer((socket) => socket.write(Buffer.from('15030300020250', 'hex'))))
    const { tap, remarks } = await tapTo([broker.address])
    expect(await readAll(connectTo(tap.address))).toHaveLength(0)
    expect(remarks).toEqual([`127.0.0.1:${String(broker.address.port)} requires TLS: start the tap with --tls.`])
  })
})

describe('a broker with TLS', () => {
  it('gets each part of a request at once', async () => {
    const setNoDelay = vi.spyOn(Socket.prototype, 'setNoDelay')
    onTestFinished(() => setNoDelay.mockRestore())
    const broker = await used(startBroker('Metadata', () => metadata([]), own))
    const { tap } = await tapTo([broker.address], { tls: { ca, servername: 'broker.test' } })
    await sendRequest(tap.address, 'Metadata', { topics: [] })
    expect(setNoDelay.mock.calls.filter((_, i) => setNoDelay.mock.contexts[i] instanceof TLSSocket)).toContainEqual([
      true,
    ])
  })

  it('gets the certificate of the tap, and has to have the right name', async () => {
    const broker = await used(
      startBroker('Metadata', () => metadata([]), { ...own, ca, requestCert: true, rejectUnauthorized: true }),
    )
    const { tap } = await tapTo([broker.address], { tls: { ...own, ca, servername: 'broker.test' } })
    expect(brokersOf(await sendRequest(tap.address, 'Metadata', { topics: [] }))).toEqual([])
  })

  it('can refuse the tap after the handshake, and the tap says why', async () => {
    const strict = { ...own, requestCert: true, rejectUnauthorized: true }
    const broker = await used(startServer((socket) => void socket.resume(), strict))
    const { tap, remarks } = await tapTo([broker.address], { tls: { ca: TEST_CERTIFICATE, servername: 'broker.test' } })
    connectTo(tap.address)
    await expect.poll(() => remarks.join()).toContain('it requires a client certificate; see --cert and --key')
  })

  it.each([
    ['has another name', own, { ca }, '--servername (DNS:broker.test)'],
    ['is not trusted', own, {}, '--ca'],
    ['does not use TLS', undefined, {}, 'leave out --tls'],
  ])('gets no connection if it %s, and the tap names the option that helps', async (_, its, tls, help) => {
    const broker = await used(startServer((socket) => socket.on('data', () => socket.destroy()), its))
    const { tap, remarks } = await tapTo([broker.address], { tls })
    await expect(sendRequest(tap.address, 'Metadata', { topics: [] })).rejects.toThrow('ended without an answer')
    expect(remarks).toHaveLength(1)
    expect(remarks[0]).toContain(help)
  })
})

describe('the port of a broker', () => {
  it('leads to that broker, also when it has moved, and is the same in the next tap', async () => {
    const respondAs = (nodeId: number) => () => metadata([{ nodeId, host: 'this is broker', port: nodeId }])
    const [one, two, moved] = await Promise.all([1, 2, 2].map((id) => used(startBroker('Metadata', respondAs(id)))))
    let brokers = [one!, two!]
    const named = () => metadata(brokers.map(({ address }, i) => ({ nodeId: i + 1, ...address })))
    const first = await used(startBroker('Metadata', named))
    const requestBrokers = async (address: string) => brokersOf(await sendRequest(address, 'Metadata', { topics: [] }))

    const { tap } = await tapTo([first.address])
    const before = await requestBrokers(tap.address)
    expect(before.map(({ nodeId, host }) => [nodeId, host])).toEqual([1, 2].map((id) => [id, '127.0.0.1']))
    const ids = async () =>
      Promise.all(before.map(async ({ port }) => (await requestBrokers(`127.0.0.1:${String(port)}`))[0]!.nodeId))
    expect(await ids()).toEqual([1, 2])

    brokers = [one!, moved!]
    expect(await requestBrokers(tap.address)).toEqual(before)
    await two!.close()
    closers.splice(1, 1)
    expect(await ids()).toEqual([1, 2])

    await tap.close()
    const again = await startTap(
      { brokers: [first.address], listen: '127.0.0.1', port: Number(tap.address.split(':')[1]), transparent: false },
      { connected: () => ({ bytes: () => undefined, closed: () => undefined }), remark: () => undefined },
    )
    closers.push(() => again.close())
    expect(await requestBrokers(again.address)).toEqual(before)
  })

  it('is its own for every id, also where brokers share an address', async () => {
    const ids = [0, 1, 1001, -5, 2 ** 31 - 1, -(2 ** 31), 64_512, 64_513]
    const named = () => metadata(ids.map((nodeId) => ({ nodeId, host: 'kafka', port: 9092 })))
    const broker = await used(startBroker('Metadata', named))
    const { tap } = await tapTo([broker.address])
    const ports = brokersOf(await sendRequest(tap.address, 'Metadata', { topics: [] })).map(({ port }) => port)
    expect(new Set([...ports, Number(tap.address.split(':')[1])]).size).toBe(ids.length + 1)
  })

  it('is open from the start if the last tap knew it, and never leads to where the broker was', async () => {
    const right = await used(startBroker('Metadata', () => metadata([])))
    const moved = { nodeId: 1, ...right.address }
    const other = await used(startBroker('Metadata', () => metadata([moved])))
    const { port: at } = await freeAddress()
    const second = { nodeId: 2, ...other.address, at: (await freeAddress()).port }
    let retained: readonly KnownNode[] = []
    const memory = {
      // No response names the second node here, but the next tap still needs it.
      nodes: [{ nodeId: 1, ...other.address, at }, second],
      save: (nodes: readonly KnownNode[]) => void (retained = nodes),
    }
    await tapTo([other.address], { memory })
    const requestBrokers = () => sendRequest(`127.0.0.1:${String(at)}`, 'Metadata', { topics: [] })
    await expect(requestBrokers()).rejects.toThrow('without an answer')
    expect(retained).toEqual([{ ...moved, at }, second])
    expect(brokersOf(await requestBrokers())).toEqual([])
  })
})

it('closes the connection to the broker if the client is gone before the broker responds', async () => {
  let open = 0
  const broker = await used(
    // Its handshake takes longer than the client stays.
    startServer(
      (socket) => {
        open++
        socket.resume().on('end', () => socket.end())
        socket.on('close', () => open--)
      },
      { cert: TEST_CERTIFICATE, key: TEST_KEY },
    ),
  )
  let shown = 0
  const connected = () => {
    shown++
    return { bytes: () => undefined, closed: () => undefined }
  }
  const { tap } = await tapTo(
    [broker.address],
    { tls: { ca: TEST_CERTIFICATE, servername: 'broker.test' } },
    { connected },
  )
  const clients = Array.from({ length: 100 }, () => connectTo(tap.address))
  await Promise.all(
    clients.map(async (client) => {
      await once(client, 'connect')
      client.resetAndDestroy()
    }),
  )
  // One more connection shows that the tap has dealt with those before it.
  const last = connectTo(tap.address)
  await once(last, 'connect')
  await expect.poll(() => open).toBe(1)
  last.destroy()
  await expect.poll(() => open).toBe(0)
  expect(shown).toBe(0)
})

it('says why it cannot listen', async () => {
  const other = await used(startServer(() => undefined))
  const { port } = other.address
  const watcher = { connected: () => ({ bytes: () => undefined, closed: () => undefined }), remark: () => undefined }
  const start = (listen: string) => startTap({ brokers: [], listen, port, transparent: false }, watcher)
  await expect(start('127.0.0.1')).rejects.toThrow(
    `cannot listen on 127.0.0.1:${String(port)}: the port is already in use`,
  )
  await expect(start('192.0.2.1')).rejects.toThrow('this machine does not have this address')
})
