/** The input of `wirescope frames`: files, folders and standard input, unpacked where they are compressed. */
import { createGunzip } from 'node:zlib'
import { Readable } from 'node:stream'
import { decompress, inStoredOrder, peek } from '../../codec/index.ts'
import { plainBytes, type Io } from '../io.ts'
import { UsageError } from '../usage-error.ts'

/** Unpacked bytes of a capture in zstd, which is unpacked in memory. */
const MOST_BYTES = 2 ** 31 - 1

export interface OpenInput {
  readonly name: string
  readonly chunks: AsyncIterable<Uint8Array>
}

/** One input for each file; folders give their files. Without names it is standard input. */
export async function* openInputs(names: readonly string[], io: Io): AsyncGenerator<OpenInput> {
  for await (const name of listInputs(names.length === 0 ? ['-'] : names, io))
    yield { name, chunks: unpacked(io.chunks(name), io) }
}

/** The names, with each folder replaced by its files. */
export async function* listInputs(names: readonly string[], io: Io): AsyncGenerator<string> {
  for (const name of names) {
    const inside = name === '-' ? undefined : await io.filesIn(name)
    const files = inside ? filesToRead(inside) : [name]
    if (files.length === 0) throw new UsageError(`${name} has neither files of a partition nor captures`)
    yield* files
  }
}

/** The files of a partition in their order, or captures by name. */
function filesToRead(paths: readonly string[]): readonly string[] {
  const stored = inStoredOrder(paths)
  return stored.length > 0 ? stored : paths.filter((path) => /\.(pcap|pcapng|cap)(\d+|\.\w+)?$/.test(path)).sort()
}

const GZIP = [0x1f, 0x8b]
const ZSTD = [0x28, 0xb5, 0x2f, 0xfd]

/** Decompresses gzip and zstd; other input passes unchanged. */
export async function* unpacked(chunks: AsyncIterable<Uint8Array>, io: Io): AsyncGenerator<Uint8Array> {
  const { head, chunks: all } = await peek(chunks, ZSTD.length)
  const begins = (magic: readonly number[]): boolean => magic.every((byte, i) => head[i] === byte)
  if (begins(GZIP)) yield* gunzipped(all, io)
  else if (begins(ZSTD)) {
    const packed: Uint8Array[] = []
    for await (const chunk of all) packed.push(chunk.slice())
    const { bytes, problem } = await decompress('zstd', new Uint8Array(Buffer.concat(packed)), { limit: MOST_BYTES })
    if (problem) io.note(`The input is zstd, but it cannot be unpacked to its end (${problem.code}).`)
    yield bytes
  } else yield* all
}

/** What comes before a damaged or missing part is given. */
async function* gunzipped(chunks: AsyncIterable<Uint8Array>, io: Io): AsyncGenerator<Uint8Array> {
  try {
    for await (const chunk of Readable.from(chunks).pipe(createGunzip())) yield plainBytes(chunk as Buffer)
  } catch (error) {
    io.note(`The input is gzip, but it cannot be unpacked to its end: ${(error as Error).message}.`)
  }
}
