/** Finds the exit status of a command whose reader has gone, as after `| head`. */
import { EXIT } from './command.ts'
import { type Io, OutputClosed } from './io.ts'

/** The rest of the input can hold a failure, but `| head` should return soon. */
const MAX_CPU_MICROS = 2e6

/**
 * Lets the command go on without output, until its CPU time is up or live input is idle. Only then do `write` and
 * `chunks` throw OutputClosed. Notes after the close are printed only if the command fails.
 */
export async function outliveReader(io: Io, run: (io: Io) => Promise<number>): Promise<number> {
  let atClose: NodeJS.CpuUsage | undefined
  const notes: string[] = []
  const isOver = (): boolean => atClose !== undefined && process.cpuUsage(atClose).user > MAX_CPU_MICROS
  let status: number = EXIT.broken
  try {
    return (status = await run({
      ...io,
      isOutputClosed: () => atClose !== undefined,
      note: (text) => (atClose ? void notes.push(text) : io.note(text)),
      write: async (text) => {
        if (isOver()) throw new OutputClosed()
        if (!atClose && !(await whileOutputIsOpen(() => io.write(text)))) atClose = process.cpuUsage()
      },
      chunks: async function* (...source) {
        for await (const chunk of io.chunks(...source)) {
          if (isOver() || (atClose && chunk.length === 0)) throw new OutputClosed()
          yield chunk
        }
      },
    }))
  } finally {
    if (status !== EXIT.decoded) for (const text of notes) io.note(text)
  }
}

/** Resolves to false if the work was abandoned. The command then exits with the status of what it has read. */
export async function whileOutputIsOpen(work: () => Promise<unknown>): Promise<boolean> {
  try {
    await work()
    return true
  } catch (error) {
    if (error instanceof OutputClosed) return false
    throw error
  }
}
