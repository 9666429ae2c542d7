/** Passes bytes between a client and a broker, at the pace of the slower one. */
import type { Socket } from 'node:net'

/** Turns the bytes that one side sends into those that are forwarded. */
export interface ByteTransform {
  readonly push: (data: Buffer) => readonly Uint8Array[] | Promise<readonly Uint8Array[]>
  /** Returns what is still buffered when the side ends. */
  readonly end: () => readonly Uint8Array[]
}

/** Joins two sockets. Either side can end its own direction before the other. An error of a direction ends both. */
export function relay(
  client: Socket,
  broker: Socket,
  directions: { readonly requests: ByteTransform; readonly responses: ByteTransform },
  onError: (error: unknown) => void,
): void {
  pass(client, broker, directions.requests, onError)
  pass(broker, client, directions.responses, onError)
}

/** Uses no Transform stream, which would double the time for small frames. */
function pass(from: Socket, to: Socket, direction: ByteTransform, onError: (error: unknown) => void): void {
  /** A rewrite in progress. Reading pauses until it is done. */
  let work: Promise<void> | undefined
  let hasEnded = false

  const send = (parts: readonly Uint8Array[]): void => {
    if (parts.length > 1) to.cork()
    for (const part of parts) if (part.length > 0) to.write(part)
    if (parts.length > 1) to.uncork()
    if (to.writableNeedDrain) from.pause()
  }
  const fail = (error: unknown): void => {
    onError(error)
    from.destroy()
    to.destroy()
  }
  const onData = (data: Buffer): void => {
    const parts = direction.push(data)
    if (!(parts instanceof Promise)) {
      send(parts)
      return
    }
    from.pause()
    work = parts
      .then((all) => {
        work = undefined
        send(all)
        if (!to.writableNeedDrain) from.resume()
      })
      .catch(fail)
  }
  const end = async (): Promise<void> => {
    if (hasEnded) return
    hasEnded = true
    await work
    send(direction.end())
    to.end()
  }
  from.on('data', (data: Buffer) => {
    try {
      onData(data)
    } catch (error) {
      fail(error)
    }
  })
  to.on('drain', () => {
    if (!work) from.resume()
  })
  from.on('end', () => void end())
  // It can have ended while the broker was not connected yet.
  if (from.readableEnded) void end()
  from.on('close', () => {
    // Forwards what has arrived, and then closes the other socket, whose data would have no receiver.
    void end()
    if (to.writableFinished) to.destroy()
    else to.once('finish', () => to.destroy())
  })
}
