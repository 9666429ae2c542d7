/** A proxy on loopback that makes one mistake in front of a sound broker. */
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { apiName, encodeFrame, responseSpec } from '../../codec/index.ts'
import { frameValue } from '../../codec/public/codec.ts'
import { findStructs, type PlantedMistake, type Struct } from '../../codec/testdata/broker-mistakes.ts'

type Mistake = Pick<PlantedMistake, 'requests' | 'responses'>

/** The responses that name the broker's port. */
const WITH_ADDRESS = ['Metadata', 'FindCoordinator', 'DescribeCluster']

async function forward(from: Socket, to: Socket, change: (frame: Buffer) => Promise<Uint8Array>): Promise<void> {
  let rest = Buffer.alloc(0)
  for await (const chunk of from) {
    rest = Buffer.concat([rest, chunk as Buffer])
    while (rest.length >= 4 && rest.length >= 4 + rest.readInt32BE()) {
      const end = 4 + rest.readInt32BE()
      to.write(await change(rest.subarray(0, end)))
      rest = rest.subarray(end)
    }
  }
}

export async function startMistakenProxy(brokerPort: number, { requests = {}, responses = {} }: Mistake, port = 0) {
  const sockets = new Set<Socket>()
  const server = createServer({ noDelay: true }, (client) => {
    const broker = connect({ host: '127.0.0.1', port: brokerPort, noDelay: true })
    const asked = new Map<number, Buffer>()
    const subjectOf = (request: Buffer) => ({ apiKey: request.readInt16BE(4), version: request.readInt16BE(6) })
    const changeRequest = async (frame: Buffer): Promise<Uint8Array> => {
      asked.set(frame.readInt32BE(8), frame)
      const { apiKey, version } = subjectOf(frame)
      const change = requests[apiName(apiKey)]
      if (!change) return frame
      const value = frameValue(Uint8Array.from(frame))
      await change(value.body as Struct, version)
      return encodeFrame({ side: 'request', apiKey, version, ...value })
    }
    const changeResponse = async (frame: Buffer): Promise<Uint8Array> => {
      const request = asked.get(frame.readInt32BE(4))!
      const subject = subjectOf(request)
      const api = apiName(subject.apiKey)
      if (!responses[api] && !WITH_ADDRESS.includes(api)) return frame
      const spec = { side: 'response', apiKey: subject.apiKey, version: responseSpec(subject, frame).version! } as const
      const value = frameValue(Uint8Array.from(frame), spec)
      const body = value.body as Struct
      for (const node of findStructs(body, 'port')) if (node.port === brokerPort) node.port = ownPort
      const requestBody = api === 'ApiVersions' ? {} : frameValue(Uint8Array.from(request)).body
      await responses[api]?.(body, requestBody as Struct, subject.version)
      return encodeFrame({ ...spec, ...value })
    }
    const close = (): void => {
      for (const socket of [client, broker]) sockets.delete(socket.destroy())
    }
    sockets.add(client).add(broker)
    Promise.race([forward(client, broker, changeRequest), forward(broker, client, changeResponse)]).then(close, close)
  })
  await once(server.listen(port, '127.0.0.1'), 'listening')
  const ownPort = (server.address() as AddressInfo).port
  const stop = (): void => {
    for (const socket of sockets) socket.destroy()
    server.close()
  }
  return { address: `127.0.0.1:${ownPort}`, stop }
}
