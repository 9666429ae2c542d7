/** The codecs that need no loading. The site has none; the package's build takes `all-built-in.ts` in place of this file. */
import type { AnyCodec } from '../decompress.ts'
import type { StreamCodec } from './codecs.ts'

export const BUILT_IN_CODECS: Readonly<Partial<Record<AnyCodec, StreamCodec>>> = {}
