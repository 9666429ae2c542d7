/** A response of millions of elements is refused before anything is built for each of them. */
import { expect, it, onTestFinished } from 'vitest'
import { startServer } from '../../testing/fake-broker.ts'
import { runWith } from '../../testing/fake-io.ts'
import { requestOf } from '../../testing/scripted-broker.ts'

/** The header and error code of ApiVersions, the count, and zeros for more than that many elements. */
async function startBroker(): Promise<string> {
  const server = await startServer((socket) =>
    socket.on('data', (request: Buffer) => {
      const response = Buffer.alloc(12_000_000)
      response.writeInt32BE(response.length - 4)
      request.copy(response, 4, 8, 12)
      if (request.readInt16BE(6) < 3) response.writeInt32BE(1_500_000, 10)
      else response.write('e1c65b', 10, 'hex')
      socket.write(response)
    }),
  )
  onTestFinished(server.close)
  return `127.0.0.1:${server.address.port}`
}

it.each([['check'], ['send', '--broker'], ['send', '--node', '1', '--broker']])(
  '%s %s names the limit',
  async (...args) => {
    const stopped = () => new Promise<void>(() => undefined)
    const line = [...args, await startBroker(), '--timeout', '600']
    const { status, out, notes } = await runWith(line, requestOf('ApiVersions', 0), { stopped })
    expect([status, out + notes]).toEqual([1, expect.stringContaining('fields, over the limit of 5,000,000')])
  },
)
