/** Whether the words of a text may be stored. Its bytes always are. */
import type { InputResult } from '../../workers/paste-types.ts'

/** Why the storage may have a text, or `no`. Only with `approved` does it have what the box masks. */
export type Keeping = 'typed' | 'approved' | 'no'

export const mayKeepText = (keeping: Keeping, found: InputResult): boolean => keeping !== 'no' && !found.hasSecretBytes
