/**
 * The table of compression codecs. To add a codec, add a row here, its file in this folder, and its description in the
 * catalog.
 */
import { int32At } from '../../bytes/numbers.ts'
import type { HeaderChecksum } from './lz4.ts'
import type { Output } from './output.ts'
import type { SnappyFraming } from './xerial.ts'

/** The variant of a compressed stream, if its codec has several. */
export interface StreamForm {
  /** For snappy: whether the blocks are in the framing of the Java client. */
  framing?: SnappyFraming
  /**
   * For lz4: which bytes the checksum of the frame's header was computed over; `wrong` is accepted with magic 0 only.
   */
  headerChecksum?: HeaderChecksum
}

/** The implementation of a codec. `magic` is that of the batch or message that holds the bytes. */
export interface StreamCodec {
  /**
   * Reads the stream into `output` and notes its form. Throws StreamError; `output` has the part read before the error.
   */
  readonly decompress: (bytes: Uint8Array, output: Output, magic: number, form: StreamForm) => void
  /** The same for a file of any size, in constant memory. */
  readonly decompressChunks?: (chunks: AsyncIterable<Uint8Array>) => AsyncIterable<Uint8Array>
  /** Finds the damage that a host's decoder would read without an error. */
  readonly hasSilentDamage?: (bytes: Uint8Array) => boolean
  readonly compress: (bytes: Uint8Array, magic: number, form: StreamForm) => Uint8Array
}

interface CodecRow {
  readonly name: string
  /** The number in bits 0 to 2 of the attributes, and in the CompressionType of telemetry. */
  readonly id: number
  /** The first record format that allows the codec. */
  readonly firstMagic: number
  /** Loads the code. */
  readonly load: () => Promise<StreamCodec>
}

const CODECS = [
  { name: 'gzip', id: 1, firstMagic: 0, load: async () => (await import('./gzip.ts')).GZIP },
  { name: 'snappy', id: 2, firstMagic: 0, load: async () => (await import('./snappy.ts')).SNAPPY },
  { name: 'lz4', id: 3, firstMagic: 0, load: async () => (await import('./lz4.ts')).LZ4 },
  // KIP-110.
  { name: 'zstd', id: 4, firstMagic: 2, load: async () => (await import('./zstd.ts')).ZSTD },
] as const satisfies readonly CodecRow[]

export type Codec = (typeof CODECS)[number]['name']

/** All names. */
export const CODEC_NAMES: readonly Codec[] = CODECS.map(({ name }) => name)

/** Whether the text is the name of a codec. The type of a compressed row is such a name. */
export const isCodec = (text: string): text is Codec => (CODEC_NAMES as readonly string[]).includes(text)

/** The row of a codec in the table. */
export const codecNamed = (name: Codec): CodecRow => CODECS.find((codec) => codec.name === name)!

/** The codec with this number; undefined for 0 (no compression) and for unknown numbers. */
export const codecWithId = (number: number): Codec | undefined => CODECS.find(({ id }) => id === number)?.name

/** The codec in bits 0 to 2 of the attributes; undefined in the same cases as `codecWithId`. */
export const codecOf = (attributes: number): Codec | undefined => codecWithId(attributes & 7)

/** What bits 0 to 2 of the attributes mean: `none`, `zstd`, `unknown codec 5`. */
export const compressionOf = (attributes: number): string =>
  (attributes & 7) === 0 ? 'none' : (codecOf(attributes) ?? `unknown codec ${attributes & 7}`)

/** A value of bits 0 to 2 of the attributes. */
export interface Compression {
  readonly id: number
  readonly name: Codec | 'none'
}

/** The values that bits 0 to 2 of the attributes can have in records of this magic, `none` first. */
export const compressionsFor = (magic: number): readonly Compression[] => [
  { id: 0, name: 'none' },
  ...CODECS.filter(({ firstMagic }) => firstMagic <= magic),
]

/** Whether records of this magic can have the compression in the attributes. */
export const isAllowed = (magic: number, attributes: number): boolean =>
  compressionsFor(magic).some(({ id }) => id === (attributes & 7))

/** The codecs that records of this magic can be compressed with: `gzip, snappy or lz4`. */
export function describeCodecs(magic: number): string {
  const names = compressionsFor(magic)
    .slice(1)
    .map(({ name }) => name)
  return `${names.slice(0, -1).join(', ')} or ${names.at(-1)!}`
}

/** The first four bytes of the streams that clients write. Snappy has them only in the Java client's framing. */
export function codecStartingAt(bytes: Uint8Array, at: number): Codec | undefined {
  const start = int32At(bytes, at) >>> 0
  if (start === 0x1f8b0800) return 'gzip'
  if (start === 0x82534e41) return 'snappy'
  if (start === 0x04224d18) return 'lz4'
  return start === 0x28b52ffd ? 'zstd' : undefined
}
