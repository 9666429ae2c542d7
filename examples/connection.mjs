/**
 * A minimal Kafka client connection on Wirescope's codec. It sends one request at a time, and waits for its response.
 */
import { once } from 'node:events'
import { connect } from 'node:net'
import { encodeFrame, frameValue, getApi } from 'wirescope/codec'

/** Opens a connection to `host:port`. `clientId` is the name that the broker writes into its logs. */
export async function openConnection(address, clientId) {
  const [host, port] = address.split(':')
  const socket = connect(Number(port), host)
  await once(socket, 'connect')
  const frames = framesFrom(socket)
  let correlationId = 0

  /** Sends an encoded frame, and returns the bytes of the response. */
  async function send(frame) {
    socket.write(frame)
    const { value: response } = await frames.next()
    if (response === undefined) throw new Error('The broker closed the connection without a response.')
    return response
  }

  /** Encodes and sends a request to the API `name`, and returns the decoded body of the response. */
  async function request(name, version, body) {
    const { apiKey } = getApi(name)
    const header = { correlationId: ++correlationId, clientId }
    const response = await send(encodeFrame({ side: 'request', apiKey, version, header, body }))
    return frameValue(response, { side: 'response', apiKey, version }).body
  }

  return { request, send, close: () => socket.end() }
}

/** Splits the TCP stream into frames. Each begins with its size as an int32, and can arrive in any number of chunks. */
async function* framesFrom(socket) {
  let bytes = Buffer.alloc(0)
  for await (const chunk of socket) {
    bytes = Buffer.concat([bytes, chunk])
    while (bytes.length >= 4 && bytes.length >= 4 + bytes.readInt32BE()) {
      const end = 4 + bytes.readInt32BE()
      yield bytes.subarray(0, end)
      bytes = bytes.subarray(end)
    }
  }
}
