/** The Zstandard decoder and encoder, which are loaded together. */
import type { StreamCodec } from './codecs.ts'
import { isZstdTruncated, zstdDecompress } from './zstd-decode.ts'
import { zstdCompress } from './zstd-encode.ts'

export const ZSTD: StreamCodec = { decompress: zstdDecompress, isTruncated: isZstdTruncated, compress: zstdCompress }
