/** Routes pasted, dropped or chosen input to the paste box, the schemas or the conversation page. */
import { looksLikeSchema } from '../../../codec/index.ts'
import { loadCode } from '../../ui/load-code.ts'
import { warn } from '../../ui/messages.ts'
import { openFiles } from '../conversation/open-files.ts'
import { addPastedSchema } from '../schemas/accept-schemas.ts'
import { pasteStore } from './paste-store.ts'

/** Binary data up to this size is put into the box as hex, where it can be edited. */
export const MAX_HEX_TEXT_BYTES = 1 << 20

type PasteTarget = Pick<ReturnType<typeof pasteStore.getState>, 'setText' | 'setFile'>

/**
 * Starts reading a text or files. Schemas and key logs are added to this tab. Captures, log segments and several files
 * at once go to `open`. Anything else goes to `box`, and only then does it resolve to true.
 */
export async function acceptInput(
  from: string | readonly File[],
  open = openFiles,
  box: PasteTarget = pasteStore.getState(),
): Promise<boolean> {
  if (typeof from === 'string' && looksLikeSchema(from)) {
    const refusal = await addPastedSchema(from)
    if (refusal !== undefined) warn(refusal)
    return false
  }
  if (typeof from === 'string') {
    box.setText(withLineFeeds(from), true)
    return true
  }
  const { acceptFiles } = await loadCode(() => import('./accept-files.ts'), 'The file reader')
  const setText = (text: string): void => box.setText(withLineFeeds(text), true)
  return acceptFiles(from, open, { setText, setFile: box.setFile, maxAsText: MAX_HEX_TEXT_BYTES })
}

/** Normalises line endings to LF, as a textarea does, so that offsets in its text match those in the store. */
export const withLineFeeds = (text: string): string => text.replace(/\r\n?/g, '\n')
