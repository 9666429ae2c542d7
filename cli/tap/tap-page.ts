/** The tap's page: its options, its stored token, and the routes that give it the frames. */
import { readFile, writeFile } from 'node:fs/promises'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { flagOption, integerOption } from '../process/arguments.ts'
import type { Arguments } from '../process/command.ts'
import type { Io } from '../process/io.ts'
import { captureStream } from './capture-stream.ts'
import type { FrameBuffer } from './frame-buffer.ts'
import { stateFile } from './state-file.ts'
import { newSecret, openPage, type Page, type Routes } from '../server/page-server.ts'

export const PAGE_OPTIONS = { open: { type: 'boolean' }, 'page-port': { type: 'string' } } as const

/** Mostly the same port, so that an open page finds the tap again after a restart. Browsers refuse some ports, such as 4190. */
const DEFAULT_PORT = 4181

interface TapSource {
  readonly buffer: FrameBuffer
  /** What the page shows about the tap. */
  readonly tap: {
    readonly address: string
    readonly brokers: readonly string[]
    readonly keep: number
    readonly topicNames?: readonly (readonly [id: string, name: string])[]
  }
}

export async function openTapPage(args: Arguments, io: Io, source: TapSource, routes: Routes): Promise<Page> {
  return openPage(io, {
    port: integerOption(args, 'page-port', 1, 65535),
    defaultPort: DEFAULT_PORT,
    opensBrowser: flagOption(args, 'open'),
    secret: await loadSecret(io.env),
    query: 'live',
    routes: { ...routes, ...tapRoutes(source) },
  })
}

export function tapRoutes({ buffer, tap }: TapSource): Routes {
  return {
    'GET /live/frames': (response) => {
      const summary = { ...tap, dropped: buffer.dropped, since: Math.round(buffer.list.start / 1000) }
      response.writeHead(200, { 'content-type': 'application/octet-stream', 'x-wirescope-tap': asciiJson(summary) })
      return pipeline(Readable.from(captureStream(buffer, { skipsCleared: true })), response)
    },
    'POST /live/clear': (response) => {
      buffer.cleared = buffer.list.length
      response.writeHead(204).end()
    },
  }
}

/** Headers have only ASCII. */
const asciiJson = (value: unknown): string =>
  JSON.stringify(value).replace(/[^ -~]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)

/**
 * The token stays the same, so that an open page can reconnect after a restart. It is stored in a file that only this user can
 * read. If the file cannot be written, the token is new each time.
 */
async function loadSecret(env: Io['env']): Promise<string> {
  const secret = newSecret()
  const file = stateFile(env, 'page-secret')
  if (file === undefined) return secret
  try {
    await writeFile(file, secret, { mode: 0o600, flag: 'wx' })
    return secret
  } catch {
    const known = await readFile(file, 'utf8').catch(() => '')
    return /^[\w-]{32}$/.test(known) ? known : secret
  }
}
