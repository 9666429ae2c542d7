/** The secrets of a document: what leaves the page has them masked. */
import {
  findMarkedSecrets,
  findSecrets,
  type Layout,
  maskBytes,
  type Range,
  type Secrecy,
  secrecyOfLayout,
  strongestOf,
} from '../../codec/index.ts'
import type { DocumentState } from './byte-document.ts'

const openedLayouts = ({ opened }: DocumentState): Layout[] => opened.flatMap((row) => row.layout ?? [])

/** Why something of a document is masked, in what is open of its compressed rows too. */
export function documentSecrecy(state: DocumentState): Secrecy | undefined {
  // A SASL format that the user chose counts too: it can be in a compressed row that is closed by now.
  if ([...state.formats.values()].some((format) => format.startsWith('sasl'))) return 'secret'
  return strongestOf([state.layout, ...openedLayouts(state)].map(secrecyOfLayout))
}

export const documentHasSecrets = (state: DocumentState): boolean => documentSecrecy(state) !== undefined

/** The secret bytes of the document, or of one of its opened rows. Closed batches are opened for it. */
export const documentSecrets = (state: DocumentState, layout = state.layout): Range[] =>
  findSecrets(layout, openedLayouts(state))

/** The same for drawing, which opens nothing. */
export const shownSecrets = (state: DocumentState, layout = state.layout): Range[] =>
  findMarkedSecrets(layout, openedLayouts(state))

/** What bytes or a text hold, for a sentence. */
export const nameSecrecy = (secrecy: Secrecy | undefined): string =>
  secrecy === 'unvetted' ? 'a value that is not known to be harmless' : 'a password or a token'

/** The bytes for a URL, an embed or a file, with secrets masked unless `showSecrets` is set. */
export const sharedBytes = (state: DocumentState, showSecrets: boolean): Uint8Array =>
  showSecrets ? state.bytes : maskBytes(state.bytes, documentSecrets(state))

/** The choices for secrets that Save and Share offer. The first is the default. */
export const SECRET_CHOICES = [
  { value: 'mask', label: 'Mask secrets' },
  { value: 'include', label: 'Include secrets' },
] as const
