/** Whether the words of a text may be stored. Its bytes always are. */
import type { InputResult } from '../../workers/paste-types.ts'

/** Why the storage may have a text, or `no`. Only `approved` holds for words that look like a password. */
export type Keeping = 'typed' | 'approved' | 'no'

export function mayKeepText(keeping: Keeping, found: InputResult): boolean {
  const showsSecret = found.hasSecrets && found.isUnvetted !== true
  return keeping === 'approved' ? !found.hasSecretBytes : keeping === 'typed' && !showsSecret
}
