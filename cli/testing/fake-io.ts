/** Input and output for tests: reads from memory and collects the output. */
import type { Io } from '../process/io.ts'
import { run } from '../run.ts'

/** Chunks are small, so that frames begin and end inside them. */
const CHUNK = 5000

export interface Outcome {
  readonly status: number
  readonly out: string
  readonly bytes: Uint8Array
  readonly notes: string
}

/** Runs the CLI with this input and returns its status and output. */
export async function runWith(
  args: readonly string[],
  input: string | Uint8Array = '',
  world: Partial<Io> = {},
): Promise<Outcome> {
  const chunks: Buffer[] = []
  const notes: string[] = []
  const io: Io = {
    read: () => Promise.resolve(new Uint8Array(Buffer.from(input))),
    chunks: async function* () {
      const bytes = new Uint8Array(Buffer.from(input))
      for (let at = 0; at < bytes.length; at += CHUNK) yield await Promise.resolve(bytes.slice(at, at + CHUNK))
    },
    filesIn: () => Promise.resolve(undefined),
    write: (text) => {
      chunks.push(Buffer.from(text))
      return Promise.resolve()
    },
    note: (text) => void notes.push(text),
    create: () => Promise.reject(new Error('No test writes a file unless it says where')),
    stopped: () => Promise.resolve(),
    openUrl: () => Promise.resolve(false),
    site: '',
    outIsTerminal: false,
    env: {},
    ...world,
  }
  const status = await run(args, io)
  const bytes = Buffer.concat(chunks)
  return { status, bytes, out: bytes.toString('utf8'), notes: notes.join('\n') }
}
