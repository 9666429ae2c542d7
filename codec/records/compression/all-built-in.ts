/** The package has every codec from the start, so that no synchronous function depends on what was loaded before. */
import type { AnyCodec } from '../decompress.ts'
import type { StreamCodec } from './codecs.ts'
import { DEFLATE, GZIP, ZLIB } from './gzip.ts'
import { LZ4 } from './lz4.ts'
import { SNAPPY } from './snappy.ts'
import { ZSTD } from './zstd.ts'

export const BUILT_IN_CODECS: Readonly<Record<AnyCodec, StreamCodec>> = {
  gzip: GZIP,
  snappy: SNAPPY,
  lz4: LZ4,
  zstd: ZSTD,
  zlib: ZLIB,
  deflate: DEFLATE,
}
