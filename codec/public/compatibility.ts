/** Keeps programs working that were written for earlier releases. Only the root entry imports this file. */
import { getApi } from '../catalog/apis.ts'
import { MEANINGS, type Meanings } from '../catalog/meaning-tables.ts'
import { addMessages } from '../catalog/message-facts.ts'
import { decodePlainFrame as decodePlain } from '../frame/decode-frame.ts'
import { openedAs } from '../inside/choose-format.ts'
import * as codec from './released.ts'

/** @deprecated All schemas are always there. Use `getApi` to see whether an API exists. */
export const hasFacts = (keyOrName: number | string): boolean => getApi(keyOrName) !== undefined

/** @deprecated Use `parseSchema` for a message of your own. */
export const provideFacts: (text: string) => void = addMessages

/** @deprecated Nothing has to be loaded. */
export const loadFacts = (): Promise<void> => Promise.resolve()

/** @deprecated Nothing has to be loaded. */
export const loadRecords = (): Promise<void> => Promise.resolve()

/** @deprecated Nothing has to be loaded for `meaningOf` and `valueMeaningOf`. */
export const loadMeanings = (): Promise<Meanings> => Promise.resolve(MEANINGS)

/** @deprecated Use `readAs`. */
export type PayloadOpener = typeof openedAs

/** @deprecated `decodeFrame` opens nested formats, and `readAs` chooses one. */
export const loadPayloads = (): Promise<PayloadOpener> => Promise.resolve(openedAs)

/** @deprecated Use `decodeFrame`, which also opens nested formats. */
export const decodePlainFrame: typeof decodePlain = decodePlain

/** @deprecated Use `sampleValue`. */
export const plainSampleValue: (
  schema: codec.MessageSchema,
  version: number,
  kind: codec.PlainSampleKind,
) => codec.Value = codec.sampleValue
