/**
 * The part of a frame that this page copied last. Its text alone is ambiguous: a field that begins with its length looks
 * like a frame, and the text of a value does not always give its bytes back.
 */
import { sameBytes, type Layout, type Range, secrecyOf } from '../../../codec/index.ts'
import { nameSecrecy } from '../../document/secret-content.ts'

export interface CopiedPart {
  readonly bytes: Uint8Array
  /** Set for a null and for the content of a string or byte array, whose text another field may read differently. */
  readonly kind?: 'null' | 'content' | undefined
}

let copied: (CopiedPart & { readonly text: string }) | undefined

/** The clipboard of Windows changes line endings. */
const withLineFeeds = (text: string): string => text.replace(/\r\n?/g, '\n')

/** Call it when `text` goes to the clipboard, with the bytes of `layout` that it stands for. A whole frame is no part. */
export function rememberCopy(text: string, bytes: Uint8Array, layout: Layout, kind?: CopiedPart['kind']): void {
  copied = bytes.length < layout.bytes.length ? { text: withLineFeeds(text), bytes: bytes.slice(), kind } : undefined
}

/** The part that a pasted text was copied from; undefined for any other text. */
export const findCopiedPart = (text: string): CopiedPart | undefined =>
  copied?.text === withLineFeeds(text) ? copied : undefined

/** Whether a row has exactly these bytes, with or without its length. */
export function hasBytes(layout: Layout, row: number, bytes: Uint8Array): boolean {
  const forms = [layout.bytes.subarray(layout.start(row), layout.end(row)), layout.content(row)]
  return forms.some((form) => form && sameBytes(form, bytes))
}

export const SAME_BYTES_NOTE = 'The pasted bytes are already there'

/** Why masked bytes do not leave the page. */
export const explainRefusal = (secrets: readonly Range[], done: 'copied' | 'saved' = 'copied'): string =>
  `Not ${done}: these bytes hold ${nameSecrecy(secrecyOf(secrets))}. Choose Show secrets first`
