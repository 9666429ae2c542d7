/** `wirescope tap --example`: stand-ins for clients and a broker, which replay the sample captures through the tap. */
import { once } from 'node:events'
import type { AddressInfo, Socket } from 'node:net'
import { basename, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { FrameList, readConversation } from '../../codec/index.ts'
import type { Io } from '../process/io.ts'
import { UsageError } from '../process/command.ts'
import type { TapOptions } from './forward/tap.ts'
import { parseBrokerAddress } from '../broker/broker-address.ts'
import { node } from '../process/node-modules.ts'

interface RecordedFrame {
  readonly connection: number
  readonly isResponse: boolean
  /** Milliseconds since the start of its file. */
  readonly time: number
  readonly bytes: Uint8Array
}

/** Both ends of a connection through the tap. */
interface SocketPair {
  readonly client: Socket
  readonly broker: Socket
  /** Bytes of its requests so far. */
  requestBytes: number
}

export interface Example {
  readonly broker: TapOptions['brokers'][number]
  /** Replays the recordings to the tap at this address, at their original speed, until `signal` aborts. */
  readonly play: (address: string, signal: AbortSignal) => Promise<void>
  readonly close: () => void
}

/** The recordings are the examples of the site. */
export async function openExample(io: Io): Promise<Example> {
  const samples = (await io.filesIn(join(io.site, 'captures', 'samples'))) ?? []
  // A sample can have its schemas beside it.
  const files = samples.filter((file) => /\.pcap(?:\.gz)?$/.test(file)).toSorted()
  if (files.length === 0) throw new UsageError('this build has no examples: "npm run build" adds them')
  const recordings = await Promise.all(files.map((file) => read(file, io)))
  const sockets = new Set<Socket>()
  // After an error in the options, it must not keep the process alive.
  const server = node.net.createServer({ noDelay: true }).unref()
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    broker: { host: '127.0.0.1', port: (server.address() as AddressInfo).port },
    close: () => {
      server.close()
      for (const socket of sockets) socket.destroy()
    },
    play: async (address, signal) => {
      const { host, port } = parseBrokerAddress(address)
      const open = async (): Promise<SocketPair> => {
        const accepted = once(server, 'connection', { signal })
        const client = node.net.connect({ host, port, noDelay: true })
        const [broker] = (await accepted) as [Socket]
        for (const socket of [client, broker]) {
          sockets.add(socket.resume())
          socket.on('error', () => undefined).on('close', () => sockets.delete(socket))
        }
        return { client, broker, requestBytes: 0 }
      }
      for (const frames of recordings) await playOne(frames, open, signal)
    },
  }
}

async function read(file: string, io: Io): Promise<RecordedFrame[]> {
  const list = new FrameList()
  const frames: RecordedFrame[] = []
  await readConversation({ name: basename(file), chunks: io.chunks(file) }, list, {
    sink: (index, bytes) => {
      const [connection, isResponse, time] = [list.connection(index), list.isResponse(index), list.time(index) / 1000]
      frames.push({ connection, isResponse, time, bytes: bytes.slice() })
    },
  })
  return frames
}

async function playOne(
  frames: readonly RecordedFrame[],
  open: () => Promise<SocketPair>,
  signal: AbortSignal,
): Promise<void> {
  const connections = new Map<number, SocketPair>()
  const started = performance.now()
  for (const { connection, isResponse, time, bytes } of frames) {
    await sleep(Math.max(0, started + time - performance.now()), undefined, { signal })
    const ends = connections.get(connection) ?? (await open())
    connections.set(connection, ends)
    // A response must not overtake its request.
    while (isResponse && ends.broker.bytesRead < ends.requestBytes) await once(ends.broker, 'data', { signal })
    if (!isResponse) ends.requestBytes += bytes.length
    ;(isResponse ? ends.broker : ends.client).write(bytes)
  }
  for (const { client } of connections.values()) client.end()
}
