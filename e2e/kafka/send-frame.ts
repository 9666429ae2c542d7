/** Sends one frame to a broker and reads the response. For tests. */
import { connect } from 'node:net'

/**
 * Returns the response frame. Rejects if the broker closes the connection instead; `request` names it in that error.
 */
export async function sendFrame(address: string, frame: Uint8Array, request: string): Promise<Buffer> {
  const [host, port] = address.split(':')
  const socket = connect(Number(port), host)
  socket.write(frame)
  try {
    let bytes = Buffer.alloc(0)
    for await (const chunk of socket as AsyncIterable<Buffer>) {
      bytes = Buffer.concat([bytes, chunk])
      if (bytes.length >= 4 && bytes.length >= 4 + bytes.readInt32BE()) return bytes
    }
  } finally {
    socket.destroy()
  }
  throw new Error(`the broker closed the connection after ${request}`)
}
