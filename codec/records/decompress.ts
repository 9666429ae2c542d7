/** Compresses and decompresses with any codec. On the site, the code of a codec is loaded when it is first needed. */
import { BUILT_IN_CODECS } from './compression/built-in.ts'
import type { Codec, StreamCodec, StreamForm } from './compression/codecs.ts'
import { CODEC_NAMES, codecNamed } from './compression/codecs.ts'
import type { Deviation, StreamProblemCode } from './compression/output.ts'
import { Output, StreamError } from './compression/output.ts'
import type { SnappyFraming } from './compression/xerial.ts'

/** The default limit for decompressed bytes: 64 MiB. */
export const DECOMPRESSED_LIMIT = 64 * 1024 * 1024

/** Why a stream could not be read to its end, as data that can be sent from a worker. */
export interface StreamProblem {
  readonly code: StreamProblemCode
  /** The offset in the compressed bytes. */
  readonly offset: number
  readonly expected: string | number
  readonly actual: string | number
}

export interface Decompressed extends Readonly<StreamForm> {
  /** The whole content, or the part before the problem. */
  readonly bytes: Uint8Array
  readonly problem?: StreamProblem
  readonly deviations?: readonly Deviation[]
}

export interface DecompressOptions {
  readonly limit?: number
  /** The magic of the batch or message that holds the bytes; 2 by default. */
  readonly magic?: number
}

/** The codecs of batches, and those of AWS Glue's values and Avro's container files. */
export type AnyCodec = Codec | 'zlib' | 'deflate'

const loaded = /* @__PURE__ */ new Map(/* @__PURE__ */ Object.entries(BUILT_IN_CODECS))

export async function loadCodec(name: AnyCodec): Promise<StreamCodec> {
  if (loaded.has(name)) return loaded.get(name)!
  if (name === 'zlib' || name === 'deflate') {
    const { ZLIB, DEFLATE } = await import('./compression/gzip.ts')
    loaded.set(name, name === 'zlib' ? ZLIB : DEFLATE)
  } else loaded.set(name, await codecNamed(name).load())
  return loaded.get(name)!
}

/** Loads the code that `decompressLoaded` needs. */
export async function loadCodecs(): Promise<void> {
  await Promise.all([...CODEC_NAMES, ...(['zlib', 'deflate'] as const)].map(loadCodec))
}

/** Never rejects because of the bytes. Memory use is at most a small multiple of the result. */
export async function decompress(
  codec: AnyCodec,
  bytes: Uint8Array,
  options?: DecompressOptions,
): Promise<Decompressed> {
  await loadCodec(codec)
  return decompressLoaded(codec, bytes, options)!
}

/** The same for callers that cannot wait, such as filters. Undefined if the codec is not loaded. */
export function decompressLoaded(
  codec: AnyCodec,
  bytes: Uint8Array,
  options: DecompressOptions = {},
): Decompressed | undefined {
  return decompressInto(undefined, codec, bytes, options)
}

function decompressInto(
  scratch: Uint8Array | undefined,
  codec: AnyCodec,
  bytes: Uint8Array,
  { limit = DECOMPRESSED_LIMIT, magic = 2 }: DecompressOptions,
): Decompressed | undefined {
  const read = loaded.get(codec)?.decompress
  if (!read) return undefined
  const output = scratch ? Output.into(scratch, limit) : new Output(limit, bytes.length * 4)
  const form: StreamForm = {}
  let problem: StreamProblem | undefined
  try {
    read(bytes, output, magic, form)
  } catch (error) {
    if (!(error instanceof StreamError)) throw error
    const { code, offset, expected, actual } = error
    problem = { code, offset, expected, actual }
  }
  const { deviations } = output
  const content = scratch ? output.view() : output.finish()
  return { bytes: content, ...form, ...(deviations.length > 0 && { deviations }), ...(problem && { problem }) }
}

/**
 * A faster decoder that the host has, such as Node's zlib. It throws if the stream is corrupt, if bytes follow it, or if
 * the content is longer than `limit`.
 */
export type Decompressor = (bytes: Uint8Array, limit: number) => Uint8Array
export type Decompressors = Readonly<Partial<Record<Codec, Decompressor>>>

export interface ContentOptions extends DecompressOptions {
  readonly decompressors?: Decompressors | undefined
  /** A buffer that our decoders overwrite. Content that fits is returned as a view of it. */
  readonly scratch?: Uint8Array | undefined
}

/**
 * For lists and searches, which need only the content and not the form of a stream. The host's decoder is tried first.
 * Whatever it rejects goes to ours, which names the problem and returns the content before it.
 */
export function decompressContent(
  codec: Codec,
  bytes: Uint8Array,
  options: ContentOptions,
): Pick<Decompressed, 'bytes' | 'problem'> | undefined {
  const { decompressors, limit = DECOMPRESSED_LIMIT } = options
  const supplied = decompressors?.[codec]
  if (supplied && loaded.get(codec)?.hasSilentDamage?.(bytes) !== true) {
    try {
      return { bytes: supplied(bytes, limit) }
    } catch {
      // Our decoder finds the same problem below.
    }
  }
  return decompressInto(options.scratch, codec, bytes, options)
}

export interface CompressOptions {
  /**
   * The magic of the batch or message that will hold the bytes. For 0, the LZ4 header checksum is wrong in the same way
   * as that of old clients.
   */
  readonly magic?: number
  /** For snappy; `xerial` by default. */
  readonly framing?: SnappyFraming
}

/** Compresses the bytes in the same form as Kafka's Java client. The output is not byte for byte the same. */
export async function compress(codec: AnyCodec, bytes: Uint8Array, options?: CompressOptions): Promise<Uint8Array> {
  await loadCodec(codec)
  return compressLoaded(codec, bytes, options)
}

/** The same for callers that cannot wait. Throws RangeError if the codec is not loaded. */
export function compressLoaded(
  codec: AnyCodec,
  bytes: Uint8Array,
  { magic = 2, framing = 'xerial' }: CompressOptions = {},
): Uint8Array {
  const write = loaded.get(codec)?.compress
  if (!write) throw new RangeError(`The ${codec} codec is not loaded`)
  return write(bytes, magic, { framing })
}
