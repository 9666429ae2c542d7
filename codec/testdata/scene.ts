/** Made-up traffic for tests of the model and its findings. Times are in milliseconds. */
import {
  ConversationWriter,
  decodeAs,
  encodeFrame,
  FrameList,
  getApi,
  Inspection,
  specOf,
  summarise,
  type Value,
} from '../index.ts'
import { listEvidenceFaults } from './evidence.ts'

export type Body = Record<string, Value>

export class Scene {
  readonly list = Object.assign(new FrameList(), { start: 1 })
  readonly inspection = new Inspection(this.list)
  readonly model = this.inspection.model
  /** By connection: its frames. */
  readonly #frames: { readonly index: number; readonly bytes: Uint8Array }[][] = []

  constructor() {
    this.model.keepHistory()
  }

  /** Broker N is at 10.0.0.N:9092. */
  connect(clientId = 'shop', broker = 1, ms = 0) {
    const { list } = this
    const names = [`10.0.1.7:${40_000 + list.connections.length}`, `10.0.0.${broker}:9092`] as const
    const connection = Object.assign(list.connect(names), { clientId, time: ms * 1000 })
    const add = (at: number, api: string, body: Body, request?: number): number => {
      const [name, version] = api.split(' v')
      const message = { apiKey: getApi(name!)!.apiKey, version: Number(version) }
      const isResponse = request !== undefined
      const side = isResponse ? 'response' : 'request'
      const bytes = encodeFrame({ ...message, side, header: isResponse ? {} : { clientId }, body })
      const index = list.add({
        ...message,
        connection: connection.index,
        correlationId: 0,
        place: 0,
        mark: 0,
        isComplete: true,
        isResponse,
        time: at * 1000,
        size: bytes.length,
      })
      if (isResponse) list.pair(request, index)
      ;(this.#frames[connection.index] ??= []).push({ index, bytes })
      this.inspection.add(index, bytes, [])
      return index
    }
    /** Returns the function that responds. */
    const send = (at: number, api: string, body: Body = {}) => {
      const request = add(at, api, body)
      return (later: number, response: Body = {}): number => add(later, api, response, request)
    }
    return {
      send,
      /** With a response after a millisecond. */
      call: (at: number, api: string, body: Body = {}, response: Body = {}): number =>
        send(at, api, body)(at + 1, response),
      close: (at: number, by: 'client' | 'broker'): void => {
        connection.closed = { by, reset: false, time: at * 1000 }
      },
      refuse: (): void => {
        connection.failure = 'refused'
      },
    }
  }

  /** In the order of the list. */
  get frames(): Uint8Array[] {
    return this.#frames
      .flat()
      .sort((a, b) => a.index - b.index)
      .map(({ bytes }) => bytes)
  }

  /** Unlike the product, it fails if a rule has thrown, or if evidence names a field that is not there. */
  readonly summary = () => {
    const summary = summarise(this.inspection)
    for (const error of this.inspection.findings.failures.values()) throw error
    const faults = listEvidenceFaults(summary, (stream, n) => {
      const { index, bytes } = this.#frames[stream]![n]!
      return decodeAs(bytes, specOf(this.list, index, bytes))
    })
    if (faults.length > 0) throw new Error(faults.join('\n'))
    return summary
  }

  /** `warning retries`, or `effect retries`. */
  readonly findings = (): string[] =>
    this.summary().findings.map(({ severity, code, cause }) => `${cause === null ? severity : 'effect'} ${code}`)
}
/** The scene as a pcapng file. Each exchange gets a correlation id of its own. */
export function toCapture({ list, frames }: Scene): Uint8Array {
  const writer = new ConversationWriter(list, { format: 'pcapng' })
  for (const [index, bytes] of frames.entries()) {
    const [at, id] = list.isResponse(index) ? [4, list.partner(index)] : [8, index]
    const numbered = bytes.slice()
    new DataView(numbered.buffer).setInt32(at, id)
    writer.take(index, numbered, [])
  }
  for (const connection of list.connections) writer.close(connection)
  writer.end()
  return writer.output()
}