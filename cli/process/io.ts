/**
 * All that a command needs of its process: files, standard streams, signals and the browser. Tests supply their own
 * `Io`.
 */
import {
  accessSync,
  closeSync,
  constants,
  createReadStream,
  fstatSync,
  openSync,
  read,
  readSync,
  realpathSync,
  type Stats,
  statSync,
} from 'node:fs'
import { open as openFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { markIdle, plainBytes, readAllBytes } from '../../codec/index.ts'
import { EXIT, FileError, UsageError } from './command.ts'
import { hexAdvice } from './arguments.ts'
import { listFolder } from './folders.ts'
import { Interrupt, openPipe } from './live-input.ts'
import { node } from './node-modules.ts'
import { readTerminal } from './terminal-input.ts'

/** The commands that open a URL. They run without a shell, so nothing in a URL can be executed. */
const OPENERS: Partial<Record<NodeJS.Platform, readonly string[]>> = {
  darwin: ['open'],
  win32: ['rundll32', 'url.dll,FileProtocolHandler'],
}

/** Resolves to whether the command was started. */
function openUrl(url: string): Promise<boolean> {
  const [program, ...args] = OPENERS[process.platform] ?? ['xdg-open']
  return new Promise((resolve) => {
    const opener = node.childProcess.spawn(program!, [...args, url], { detached: true, stdio: 'ignore' })
    opener.on('error', () => resolve(false)).on('spawn', () => resolve(true))
    opener.unref()
  })
}

export interface Io {
  /** The bytes of a file, or of standard input for `-` or without a name. */
  readonly read: (name: string | undefined) => Promise<Uint8Array>
  /** The same in chunks, as they arrive. An empty one means that a pipe is idle. With `mayReuse`, each can overwrite the last. */
  readonly chunks: (name: string | undefined, mayReuse?: boolean) => AsyncIterable<Uint8Array>
  /** The paths of a folder's entries; undefined for a file. */
  readonly filesIn: (name: string) => Promise<readonly string[] | undefined>
  /** Whether it is a readable regular file, which unlike a pipe can be read twice. */
  readonly isFile?: (name: string) => boolean
  /** Whether it exists, and may be read. */
  readonly isReadable?: (name: string) => boolean
  /** The absolute path without links. */
  readonly realPath?: (name: string) => string
  /** The current size of a regular file, in bytes. */
  readonly sizeOf?: (name: string) => number | undefined
  /** The same for a file that is redirected to standard input. */
  readonly sizeOfStdin?: () => number | undefined
  /** Writes to standard output; resolves when more can be written. */
  readonly write: (text: string | Uint8Array) => Promise<void>
  /** Writes a message for the user to standard error. */
  readonly note: (text: string) => void
  /** Writes a line to standard error that the next one replaces; undefined if standard error is not a terminal. */
  readonly status?: (text: string) => void
  /** Opens or creates a file. What it had stays until the first write. Rejects with UsageError. */
  readonly create: (name: string) => Promise<OutputFile>
  /** Resolves when the user ends the command with Ctrl+C, or the system does. */
  readonly stopped: () => Promise<void>
  /** From now on, the first Ctrl+C ends the input of a pipe instead of the process. */
  readonly endInputOnSignal?: () => void
  /** Whether Ctrl+C has ended the input, after `endInputOnSignal`. */
  readonly isInterrupted?: () => Promise<boolean>
  /** Whether output is discarded, so that it need not be made. */
  readonly isOutputClosed?: () => boolean
  /** Resolves to whether the system's command for opening URLs could be started. */
  readonly openUrl: (url: string) => Promise<boolean>
  /** The folder of the site that is part of the package. */
  readonly site: string
  readonly outIsTerminal: boolean
  readonly env: Readonly<Record<string, string | undefined>>
}

export interface OutputFile {
  /** Whether the first write will delete something. A pipe or a device has nothing to lose. */
  readonly hasContent?: boolean
  readonly write: (bytes: Uint8Array) => Promise<void>
  readonly close: () => Promise<void>
}

const CHUNK_BYTES = 1 << 20
/** A file can have more bytes than its size said, for example because it grows. */
const MIN_CHUNK_BYTES = 1 << 12

/** How long a stopped command waits for its output to be read. */
const READER_TIMEOUT_MS = 2000

/** Thrown when standard output is closed, for example after `| head`. */
export class OutputClosed extends Error {}

/** The input and output of this process. */
export function processIo(): Io & { readonly isGivenUp: () => boolean; readonly closePipes: () => void } {
  const { stdin, stdout, stderr, env } = process
  const interrupt = new Interrupt()
  async function* open(name = '-'): AsyncGenerator {
    if (name !== '-')
      yield* isFile(name)
        ? createReadStream(name, { highWaterMark: CHUNK_BYTES })
        : interrupt.follow(await openPipe(name))
    else if (stdin.isTTY) yield Buffer.from(await askForPaste())
    else yield* fstatSync(0).isFile() ? stdin : interrupt.follow(stdin)
  }
  let closed = false
  // Without this, a closed pipe would end the process with a stack trace.
  for (const stream of [stdout, stderr])
    stream.on('error', (error: NodeJS.ErrnoException) => {
      closed ||= stream === stdout
      if (error.code === 'EPIPE' || error.code === 'ERR_STREAM_DESTROYED') return
      if (stream === stdout) stderr.write(`wirescope: the output cannot be written: ${error.message}\n`)
      process.exitCode = EXIT.broken
    })
  const isClosed = (): boolean => closed
  const { promise: givenUp, resolve: giveUp }: PromiseWithResolvers<void> = Promise.withResolvers()
  /** Abandons the output if the reader makes no progress, as when `less` waits for a key. */
  const waitForReader = (before = -1): void => {
    const left = stdout.writableLength
    if (left > 0 && left === before) {
      closed = true
      giveUp()
    } else setTimeout(waitForReader, READER_TIMEOUT_MS, left).unref()
  }
  return {
    read: (name) => readAllBytes(readable(open(name), name)),
    chunks: (name = '-', mayReuse = false) => {
      if (mayReuse && name !== '-' && isFile(name)) return readable(readIntoOneBuffer(name), name)
      const chunks = readable(open(name), name === '-' ? undefined : name)
      return (name === '-' ? stdin.isTTY : isFile(name)) ? chunks : markIdle(chunks)
    },
    isFile,
    realPath: (name) => realpathSync(name),
    isReadable: (name) => statReadable(name) !== undefined,
    sizeOf: (name) => {
      const stats = statReadable(name)
      return stats?.isFile() ? stats.size : undefined
    },
    sizeOfStdin: () => {
      const stats = fstatSync(0)
      return stats.isFile() ? stats.size : undefined
    },
    filesIn: (name) => {
      try {
        // Most entries are files, and an exception for each would take longer.
        if (!statSync(name).isDirectory()) return Promise.resolve(undefined)
        return Promise.resolve(listFolder(name).map((file) => join(name, file)))
      } catch {
        return Promise.resolve(undefined)
      }
    },
    write: async (text) => {
      if (isClosed()) throw new OutputClosed()
      if (!stdout.write(text)) await Promise.race([waitForDrain(stdout), givenUp])
      // The error of a closed pipe arrives shortly after the write.
      if (isClosed()) throw new OutputClosed()
    },
    note: (text) => void stderr.write(`${text}\n`),
    ...(stderr.isTTY && { status: (text: string) => void stderr.write(`\r${text}\u001b[K`) }),
    create: openOutput,
    // Only once: a second Ctrl+C ends the process at once.
    stopped: () =>
      new Promise((resolve) => {
        for (const signal of ['SIGINT', 'SIGTERM'] as const)
          process.once(signal, () => {
            resolve()
            waitForReader()
          })
      }),
    endInputOnSignal: () => void (interrupt.isEnabled = true),
    isInterrupted: () => interrupt.hasHappened(),
    closePipes: () => interrupt.closePipes(),
    isGivenUp: () => closed && stdout.writableLength > 0,
    openUrl,
    // `lib/site/` is beside `lib/cli/`.
    site: join(import.meta.dirname, '../site'),
    outIsTerminal: stdout.isTTY,
    env,
  }
}

/** The file is written in place, so that it keeps its mode, owner and links. */
async function openOutput(name: string): Promise<OutputFile> {
  const file = await openFile(name, constants.O_WRONLY | constants.O_CREAT).catch((error: unknown) => {
    throw new UsageError(`${name} cannot be written: ${describeFileError(error as NodeJS.ErrnoException)}`)
  })
  const stats = await file.stat()
  let emptied: Promise<void> | undefined
  return {
    hasContent: stats.isFile() && stats.size > 0,
    write: async (bytes) => {
      if (stats.isFile()) await (emptied ??= file.truncate())
      await file.writeFile(bytes)
    },
    close: () => file.close(),
  }
}

function askForPaste(): Promise<string> {
  const { stdin, stdout, stderr } = process
  // The input can have secrets, so it is never echoed into a file.
  const screen = [stderr, stdout].find(({ isTTY }) => isTTY)
  const text = readTerminal({
    input: stdin,
    output: screen,
    interrupt: () => process.kill(process.pid, 'SIGINT'),
  })
  stderr.write('Paste the input, then press Ctrl+D.\n')
  return text
}

/** Fresh buffers would pile up between garbage collections. A FileHandle would warn if its reader stops early. */
async function* readIntoOneBuffer(name: string): AsyncGenerator<Uint8Array> {
  const file = openSync(name, 'r')
  try {
    const size = Math.min(CHUNK_BYTES, Math.max(MIN_CHUNK_BYTES, fstatSync(file).size))
    const buffer = new Uint8Array(size)
    // A broker has thousands of tiny files. Handing one to another thread takes longer than reading it.
    const next = async (): Promise<number> =>
      size < CHUNK_BYTES ? readSync(file, buffer) : (await promisify(read)(file, buffer, 0, size, null)).bytesRead
    for (let length = await next(); length > 0; length = await next()) yield buffer.subarray(0, length)
  } finally {
    closeSync(file)
  }
}

function statReadable(name: string): Stats | undefined {
  try {
    accessSync(name, constants.R_OK)
    return statSync(name)
  } catch {
    return undefined
  }
}

const isFile = (name: string): boolean => statReadable(name)?.isFile() === true

/** Resolves when the stream can take more, or is closed. */
const waitForDrain = (stream: NodeJS.WriteStream): Promise<void> =>
  new Promise((resolve) => {
    const done = (): void => {
      for (const event of EVENTS) stream.off(event, done)
      resolve()
    }
    for (const event of EVENTS) stream.once(event, done)
  })

const EVENTS = ['drain', 'close', 'error'] as const

/** The chunks of a stream. Throws FileError if it cannot be read. */
async function* readable(stream: AsyncIterable<unknown>, name: string | undefined): AsyncGenerator<Uint8Array> {
  try {
    for await (const chunk of stream) yield plainBytes(chunk as Buffer)
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    // An error without a code comes from the consumer, not from the file.
    if (code === undefined) throw error
    const reason = `${describeFileError(error as NodeJS.ErrnoException)}${hexAdvice(name ?? '')}`
    throw new FileError(name ?? 'standard input', reason)
  }
}

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file',
  EISDIR: 'it is a folder',
  EACCES: 'permission is denied',
  ENAMETOOLONG: 'the name is too long',
}

const describeFileError = ({ code, message }: NodeJS.ErrnoException): string => REASONS[code ?? ''] ?? message
