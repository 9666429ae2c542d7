/** The Zstandard decoder and encoder, which are loaded together. */
import type { StreamCodec } from './codecs.ts'
import { hasSilentDamage, zstdDecompress } from './zstd-decode.ts'
import { zstdCompress } from './zstd-encode.ts'

export const ZSTD: StreamCodec = { decompress: zstdDecompress, hasSilentDamage, compress: zstdCompress }
