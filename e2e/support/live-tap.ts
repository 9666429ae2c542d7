/** Replaces `wirescope tap` in tests: serves the built site, and sends the frames of a capture when a spec says so. */
import { createServer, type Server, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { FrameList, PcapngWriter, readConversation, type Connection } from '#sources'
import { createStaticServer } from '../../cli/server/static-server.ts'
import { captureBytes } from './conversation.ts'

const site = join(import.meta.dirname, '../../dist')
const SECRET = 'kettle-and-spoon'

interface Frame {
  readonly connection: Connection
  readonly isResponse: boolean
  readonly bytes: Uint8Array
}

async function framesOf(capture: string): Promise<readonly Frame[]> {
  const list = new FrameList()
  const frames: Frame[] = []
  async function* chunks(): AsyncGenerator<Uint8Array> {
    yield await Promise.resolve(new Uint8Array(captureBytes(capture)))
  }
  const sink = (index: number, bytes: Uint8Array): void => {
    const connection = list.connections[list.connection(index)]!
    frames.push({ connection, isResponse: list.isResponse(index), bytes: bytes.slice() })
  }
  await readConversation({ name: capture, chunks: chunks() }, list, { sink })
  return frames
}

export class LiveTap {
  /** `127.0.0.1:9092`, as the page shows it. */
  readonly address = '127.0.0.1:9092'
  secret = SECRET
  keep = 256 << 20
  readonly #frames: readonly Frame[]
  readonly #readers = new Map<ServerResponse, PcapngWriter>()
  #server: Server | undefined
  #port = 0
  /** How many frames were sent, and the index of the first that has not been cleared. */
  #sent = 0
  #first = 0

  static async start(capture = 'kcat-group-sll.pcap'): Promise<LiveTap> {
    const tap = new LiveTap(await framesOf(capture))
    await tap.listen()
    return tap
  }

  private constructor(frames: readonly Frame[]) {
    this.#frames = frames
  }

  /** The URL that the CLI prints. */
  get page(): string {
    return `${this.origin}?live#secret=${this.secret}`
  }
  get origin(): string {
    return `http://127.0.0.1:${String(this.#port)}/`
  }

  /** Starts, or starts again at the same port. */
  async listen(): Promise<void> {
    const files = createStaticServer(site)
    const server = createServer((request, response) => {
      if (!request.url!.startsWith('/live/')) files.emit('request', request, response)
      else if (request.headers['x-wirescope-secret'] !== this.secret) response.writeHead(403).end()
      else if (request.url === '/live/schemas') response.end('{"files":[]}')
      else if (request.method === 'POST') {
        this.#first = this.#sent
        response.writeHead(204).end()
      } else this.#follow(response)
    })
    await new Promise<void>((resolve) => server.listen(this.#port, '127.0.0.1', resolve))
    this.#server = server
    this.#port = (server.address() as AddressInfo).port
  }

  /** The number of frames in the capture. */
  get length(): number {
    return this.#frames.length
  }
  /** The number of requests that were sent. */
  get exchanges(): number {
    return Array.from({ length: this.#sent }, (_, i) => this.#frames[i % this.length]!).filter((one) => !one.isResponse)
      .length
  }

  /** Sends `count` more frames. After its last frame, the capture begins again with new connections. */
  send(count: number): void {
    for (let i = 0; i < count; i++, this.#sent++)
      for (const [response, writer] of this.#readers) response.write(this.#block(writer, this.#sent))
  }

  remark(text: string): void {
    for (const [response, writer] of this.#readers) response.write(writer.remark(text, Date.now() * 1000))
  }

  /** Acts as if the CLI had exited. */
  async end(): Promise<void> {
    for (const response of this.#readers.keys()) response.end()
    this.#readers.clear()
    this.#server?.closeAllConnections()
    await new Promise((resolve) => this.#server?.close(resolve))
  }

  #follow(response: ServerResponse): void {
    const writer = new PcapngWriter()
    const info = { address: this.address, brokers: ['kafka-1:9092'], dropped: 0, keep: this.keep }
    response.writeHead(200, { 'Content-Type': 'application/octet-stream', 'X-Wirescope-Tap': JSON.stringify(info) })
    response.write(writer.head)
    for (let index = this.#first; index < this.#sent; index++) response.write(this.#block(writer, index))
    this.#readers.set(response, writer)
    response.on('close', () => this.#readers.delete(response))
  }

  #block(writer: PcapngWriter, index: number): Uint8Array {
    const { length } = this.#frames
    const { connection, isResponse, bytes } = this.#frames[index % length]!
    const round = Math.floor(index / length)
    const own = { ...connection, names: connection.names, index: connection.index + round * 1000 }
    return writer.frame(own, isResponse, Date.now() * 1000 + (index % 1000), bytes)
  }
}
