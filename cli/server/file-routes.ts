/** The routes by which the page gets the files of `wirescope serve`. */
import type { ServerResponse } from 'node:http'
import { pipeline } from 'node:stream/promises'
import { isPreallocatedIndex, peek, UnreadableFile } from '../../codec/index.ts'
import type { RouteHandler, Routes } from './page-server.ts'

export interface ServedFile {
  /** Without its path, which the page has no need to know. */
  readonly name: string
  /** The decompressed content, from its start. Each chunk can overwrite the last. */
  readonly read: () => AsyncIterable<Uint8Array>
}

/** The status for a folder's file that cannot be read. The page skips it. */
const GONE = 410
const BINARY = { 'content-type': 'application/octet-stream' }
const ZEROS = Buffer.alloc(1 << 14)

/** Files are requested by index, so no part of a URL ever becomes a path. */
export function fileRoutes(files: readonly ServedFile[], topicNames: ReadonlyMap<string, string>): Routes {
  const json =
    (value: unknown): RouteHandler =>
    (response) =>
      void response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(value))
  return {
    'GET /live/files': json(files.map(({ name }) => name)),
    'GET /live/topic-names': json([...topicNames]),
    ...Object.fromEntries(files.map((file, index) => [`GET /live/files/${index}`, fileRoute(file)])),
  }
}

function fileRoute(file: ServedFile): RouteHandler {
  return async (response) => {
    try {
      await (isPreallocatedIndex(file.name) ? sendIndex : sendFile)(file, response)
    } catch (error) {
      if (!(error instanceof UnreadableFile) || response.headersSent) throw error
      response.writeHead(GONE, { 'content-type': 'text/plain; charset=utf-8' }).end(error.message)
    }
  }
}

async function sendFile(file: ServedFile, response: ServerResponse): Promise<void> {
  // Reads before the status is sent: the file may have been deleted since the start.
  const { chunks } = await peek(file.read(), 1)
  async function* copy(): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) yield chunk.slice()
  }
  await pipeline(copy(), response.writeHead(200, BINARY))
}

/** A running broker has 20 MiB of zeros in the indexes of each partition. The page gets their number, and adds them again. */
async function sendIndex(file: ServedFile, response: ServerResponse): Promise<void> {
  const parts: Uint8Array[] = []
  let zeros = 0
  for await (const chunk of file.read())
    for (let at = 0; at < chunk.length; at += ZEROS.length) {
      const block = chunk.subarray(at, at + ZEROS.length)
      if (ZEROS.compare(block, 0, block.length, 0, block.length) === 0) zeros += block.length
      else {
        parts.push(new Uint8Array(zeros), Buffer.from(block))
        zeros = 0
      }
    }
  response.writeHead(200, { ...BINARY, 'x-wirescope-zeros': zeros }).end(Buffer.concat(parts))
}
