/** The secrets of a document: with any it is not stored, and what leaves the page has them masked. */
import { findSecrets, hasSecrets, maskBytes, type Range } from '../../codec/index.ts'
import type { DocumentState } from './byte-document.ts'

/** Whether a document holds secrets, in what is open of its compressed rows too. */
export const documentHasSecrets = ({ layout, formats, opened }: DocumentState): boolean =>
  // A SASL format that the user chose counts too: it can be in a compressed row that is closed by now.
  [...formats.values()].some((format) => format.startsWith('sasl')) ||
  hasSecrets(layout) ||
  opened.some((row) => row.layout !== null && hasSecrets(row.layout))

/** The secret bytes of the document, or of one of its opened rows. */
export const documentSecrets = (state: DocumentState, layout = state.layout): Range[] =>
  findSecrets(
    layout,
    state.opened.flatMap((row) => row.layout ?? []),
  )

/** The bytes for a URL, an embed or a file, with secrets masked unless `showSecrets` is set. */
export const sharedBytes = (state: DocumentState, showSecrets: boolean): Uint8Array =>
  showSecrets ? state.bytes : maskBytes(state.bytes, documentSecrets(state))

/** The choices for secrets that Save and Share offer. The first is the default. */
export const SECRET_CHOICES = [
  { value: 'mask', label: 'Mask secrets' },
  { value: 'include', label: 'Include secrets' },
] as const
