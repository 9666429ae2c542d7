/** The one way from a file to its content: decompresses it, detects text and its encoding, and streams it. */
import { concat } from '../bytes/byte-arrays.ts'
import { hexEncode } from '../bytes/hex.ts'
import {
  ChunkDecoder,
  detectEncoding,
  detectPaddedLog,
  SAMPLE_BYTES,
  type TextEncoding,
} from '../input/file/text-in-bytes.ts'
import { countLeadingZeros, MIN_PADDING_BYTES } from '../input/file/zero-padding.ts'
import { formatSkipped } from '../net/skipped.ts'
import { codecNamed, type StreamCodec } from '../records/compression/codecs.ts'
import { Output, StreamError } from '../records/compression/output.ts'
import { dropLeadingZeros, dropTrailingZeros, prependZeros } from './padded-chunks.ts'
import { peek, type Peeked } from './peek.ts'

/** A file is over a limit, or in a format that cannot be read. The message names the cause and the remedy. */
export class InputError extends Error {}

type Chunks = AsyncIterable<Uint8Array>

/** For what has to be in memory at once: raw frames, and the content of a zstd file. */
const MAX_BYTES = 2 ** 31 - 1
const CHUNK_BYTES = 1 << 20
const LF = 0x0a

/** A zstd file can begin with a skippable frame, as pzstd writes it. */
export function detectCompression(head: Uint8Array): 'gzip' | 'zstd' | undefined {
  const magic = hexEncode(head.subarray(0, 4))
  return magic.startsWith('1f8b') ? 'gzip' : /^(?:28b52ffd|5.2a4d18)/.test(magic) ? 'zstd' : undefined
}

/** `trace.pcap` for `trace.pcap.gz`. */
export const decompressedName = (name: string): string => name.replace(/(?<=.)\.(?:gz|gzip|zst|zstd)$/i, '')

/** Other input passes unchanged. A damaged file gives what precedes the damage, and a call of `onDamage`. Throws InputError. */
export async function* decompressFile(input: Chunks, onDamage?: (note: string) => void): AsyncGenerator<Uint8Array> {
  const { head, chunks } = await peek(input, 4)
  const name = detectCompression(head)
  if (name === undefined) {
    yield* chunks
    return
  }
  const codec = await codecNamed(name).load()
  try {
    yield* codec.decompressChunks?.(chunks) ?? decompressAtOnce(codec, chunks)
  } catch (error) {
    if (!(error instanceof StreamError)) throw error
    if (error.code === 'over-limit')
      throw new InputError(`The ${name} file exceeds the limit of 2 GiB when decompressed. Decompress it first.`)
    const cause = error.code === 'truncated' ? 'truncated' : 'corrupt'
    onDamage?.(`The ${name} data is ${cause} at byte ${String(error.offset)}. Only the part before it was read.`)
  }
}

async function* decompressAtOnce(codec: StreamCodec, chunks: Chunks): AsyncGenerator<Uint8Array> {
  const output = new Output(MAX_BYTES)
  let damage: StreamError | undefined
  try {
    codec.decompress(await readAllBytes(chunks), output, 2, {})
  } catch (error) {
    if (error instanceof RangeError) throw new InputError('The file does not fit in memory. Decompress it first.')
    if (!(error instanceof StreamError) || error.code === 'over-limit') throw error
    damage = error
  }
  for (let at = 0; at < output.length; at += CHUNK_BYTES) yield output.view(at).slice(0, CHUNK_BYTES)
  if (damage) throw damage
}

/** Throws InputError for an input that is too large to be read at once. */
export function checkWholeSize(size: number): void {
  if (size > MAX_BYTES)
    throw new InputError('The input exceeds the limit of 2 GiB for raw frames and zstd files. Split it.')
}

/** All bytes at once. Throws InputError. */
export async function readAllBytes(chunks: Chunks): Promise<Uint8Array> {
  const parts: Uint8Array[] = []
  let length = 0
  for await (const chunk of chunks) {
    checkWholeSize((length += chunk.length))
    parts.push(chunk.slice())
  }
  return parts.length === 1 ? parts[0]! : concat(parts)
}

/** By the first bytes, in hex. */
const UNSUPPORTED: readonly (readonly [RegExp, string])[] = [
  [/^504b0304/, 'a zip archive. Extract it first'],
  [/^526172211a07/, 'a rar archive. Extract it first'],
  [/^377abcaf271c/, 'a 7z archive. Extract it first'],
  [/^(?!00).{514}7573746172(?:0030|202000)/, 'a tar archive. Extract it first'],
  // The oldest format has no magic: a padded name, then octal numbers up to the checksum.
  [/^(?!00).{198}00(?:3[0-7]|20|00){48}(?:3[0-7]){6}0020/, 'a tar archive. Extract it first'],
  [/^fd377a585a00/, 'compressed with xz. Decompress it first'],
  [/^425a683.314159265359/, 'compressed with bzip2. Decompress it first'],
  [/^04224d18/, 'compressed with lz4. Decompress it first'],
  [/^(?:1f8b08|28b52ffd)/, 'still compressed with gzip or zstd. Decompress it first'],
  [
    /^(?:(?:0[9ad]|[2-7c-f].)00){8}|^(?:00(?:0[9ad]|[2-7].)){8}/,
    'UTF-16 text without a byte order mark. Save it as UTF-8',
  ],
  [/^(?:fffe0000..000000|0000feff(?:000000(?!00)..){3})/, 'UTF-32 text. Save it as UTF-8'],
]

/** Why a file with these first bytes cannot be read, and the remedy; undefined for any other file. */
export function describeUnsupported(head: Uint8Array): string | undefined {
  const magic = hexEncode(head.subarray(0, 272))
  const [, what] = UNSUPPORTED.find(([pattern]) => pattern.test(magic)) ?? []
  return what && `The file is ${what}.`
}

/** Only one of `chunks` and `text` can be read, once. */
export interface FileContent {
  readonly head: Uint8Array
  readonly chunks: Chunks
  /** Undefined for binary data. An empty string means that live input is idle. */
  readonly text: AsyncIterable<string> | undefined
}

/** The refusal where text becomes data. */
export const describeInvalidUtf8 = (line: number): string =>
  `Line ${String(line)} is not valid UTF-8. Save the file as UTF-8.`

/** The note where such text is only read. */
export const describeReplaced = (line: number): string =>
  `Line ${String(line)} is not valid UTF-8, so some characters are unknown. The bytes of a logged message or value with such a character are not exact. Save the file as UTF-8.`

interface ContentListeners {
  readonly onZeros?: (count: number) => void
  readonly onInvalid?: ((line: number) => void) | undefined
}

/**
 * Opens decompressed bytes. By default, `onNote` reports the zeros around a text and its first line that is not UTF-8.
 * Throws InputError.
 */
export async function openContent(
  input: Chunks,
  onNote?: (note: string) => void,
  {
    onZeros = (count) => onNote?.(formatSkipped({ 'zero-bytes': count })!),
    onInvalid = (line) => onNote?.(describeReplaced(line)),
  }: ContentListeners = {},
): Promise<FileContent> {
  const start = await peekText(input)
  const refusal = describeUnsupported(start.head)
  if (refusal !== undefined) throw new InputError(refusal)
  // Reading on can overwrite the first chunk.
  const firstBytes = start.head.slice(0, SAMPLE_BYTES)
  const { zeros, head, chunks } = await skipPadding(start)
  const encoding = (zeros === 0 ? detectEncoding(head) : undefined) ?? detectPaddedLog(head)
  async function* readText(as: TextEncoding): AsyncGenerator<string> {
    let skipped = zeros
    // In UTF-16 and in the console consumer's raw values, zeros are content.
    const content = as === 'utf-8' ? dropTrailingZeros(chunks, (count) => (skipped += count)) : chunks
    yield* decodeChunks(content, new ChunkDecoder(as, onInvalid))
    if (skipped > 0) onZeros(skipped)
  }
  return { head: firstBytes, chunks: prependZeros(zeros, chunks), text: encoding && readText(encoding) }
}

const peekText = (chunks: Chunks): Promise<Peeked> => peek(chunks, SAMPLE_BYTES, (start) => start.includes(LF))

/** What follows a run of zeros at the start. Throws InputError. */
async function skipPadding(start: Peeked): Promise<Peeked & { readonly zeros: number }> {
  let zeros = 0
  const add = (count: number): void => {
    if ((zeros += count) > MAX_BYTES)
      throw new InputError(
        `The file starts with over 2 GiB of zeros. If it is a text, remove them with "tr -d '\\000'".`,
      )
  }
  const isPadded = countLeadingZeros(start.head) >= MIN_PADDING_BYTES
  const rest = isPadded ? await peekText(dropLeadingZeros(start.chunks, add)) : start
  return { ...rest, zeros }
}

async function* decodeChunks(chunks: Chunks, decoder: ChunkDecoder): AsyncGenerator<string> {
  for await (const chunk of chunks) {
    if (chunk.length === 0) yield ''
    for (let at = 0; at < chunk.length; at += CHUNK_BYTES) {
      const text = decoder.decode(chunk.subarray(at, at + CHUNK_BYTES), false)
      if (text !== '') yield text
    }
  }
  const rest = decoder.decode(new Uint8Array(0), true)
  if (rest !== '') yield rest
}
