/** Whether a document holds a password, a token or a key, so that it is not kept. In doubt it does. */
import { hasSecrets } from '../../codec/index.ts'
import type { DocumentState } from './byte-document.ts'

/** Whether a document holds secrets, in what is open of its compressed rows too. */
export const documentHasSecrets = ({ layout, formats, opened }: DocumentState): boolean =>
  // What was chosen by hand can be in a compressed row that is closed by now.
  [...formats.values()].some((format) => format.startsWith('sasl')) ||
  hasSecrets(layout) ||
  opened.some((row) => row.layout !== null && hasSecrets(row.layout))
