/**
 * The part of a frame that this page copied last. Its text alone is ambiguous: a field that begins with its length looks
 * like a frame, and the text of a value does not always give its bytes back.
 */
import { ASTERISK, sameBytes, type Layout, type Range, secrecyOf } from '../../../codec/index.ts'
import type { DocumentState } from '../../document/byte-document.ts'
import { nameSecrecy } from '../../document/secret-content.ts'
import { LACKS_SECRETS, lacksSecrets } from '../../document/stored-secrets.ts'
import { offer, warn } from '../../ui/messages.ts'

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

/** Whether these secrets are only the asterisks of a stored document, so that there is nothing to refuse. */
export const lacksAll = (state: DocumentState, { bytes }: Layout, secrets: readonly Range[]): boolean =>
  lacksSecrets(state) &&
  secrets.every(({ start, end }) => bytes.subarray(start, end).every((byte) => byte === ASTERISK))

/** Call it after bytes of a document have left the page. */
export function warnOfMasks(state: DocumentState, bytes: Uint8Array): void {
  if (bytes.includes(ASTERISK) && lacksSecrets(state)) warn(`${LACKS_SECRETS} Type it again for the real bytes.`)
}

/** Says why masked bytes do not leave the page, and offers to `run` the command anyway. */
export function refuseSecrets(secrets: readonly Range[], run: () => void, done: 'copied' | 'saved' = 'copied'): void {
  const label = done === 'copied' ? 'Copy anyway' : 'Save anyway'
  offer(`Not ${done}: these bytes hold ${nameSecrecy(secrecyOf(secrets))}.`, { label, run })
}
