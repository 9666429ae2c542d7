/** Input from pipes, which can pause, and which the first Ctrl+C ends. */
import { createReadStream, fstatSync, open } from 'node:fs'
import type { Readable } from 'node:stream'
import { promisify } from 'node:util'
import { node } from './node-modules.ts'

/** A writer such as tcpdump gets the same signal, and then flushes its buffer. */
const FLUSH_MS = 300
/** `npx` passes on the signal that the terminal has sent to both. */
const ECHO_MS = 50

/** A read of a named pipe as a file could not be cancelled, and would keep the process alive. */
export async function openPipe(name: string): Promise<Readable> {
  const fd = await promisify(open)(name, 'r')
  const isFifo = process.platform !== 'win32' && fstatSync(fd).isFIFO()
  return isFifo ? new node.net.Socket({ fd, readable: true, writable: false }) : createReadStream(name, { fd })
}

export class Interrupt {
  isEnabled = false
  #hasHappened = false
  #hasReadPipe = false
  readonly #pipes = new Set<Readable>()

  /** The chunks of a pipe. Without a listener, a signal ends the process, so there is one only around the reading. */
  async *follow(pipe: Readable): AsyncGenerator {
    this.#pipes.add(pipe)
    const stopListening = (): void => void process.off('SIGINT', onSignal)
    const endAfterFlush = (): void => void setTimeout(() => this.#end(pipe), FLUSH_MS).unref()
    const onSignal = (): void => {
      this.#hasHappened = true
      setTimeout(stopListening, ECHO_MS).unref()
      endAfterFlush()
    }
    this.#hasReadPipe = true
    if (this.#hasHappened) endAfterFlush()
    else if (this.isEnabled) process.on('SIGINT', onSignal)
    try {
      yield* pipe
    } catch (error) {
      if (this.#pipes.has(pipe)) throw error
    } finally {
      this.#pipes.delete(pipe)
      setTimeout(stopListening, FLUSH_MS).unref()
    }
  }

  /**
   * The writer can exit before this process has handled the same signal, so this waits a moment before it returns
   * false.
   */
  async hasHappened(): Promise<boolean> {
    if (this.#hasReadPipe && !this.#hasHappened) await new Promise((resolve) => setTimeout(resolve, FLUSH_MS))
    return this.#hasHappened
  }

  /** A pending read would keep the process alive. */
  closePipes(): void {
    for (const pipe of this.#pipes) this.#end(pipe)
  }

  #end(pipe: Readable): void {
    if (this.#pipes.delete(pipe)) pipe.destroy()
  }
}
