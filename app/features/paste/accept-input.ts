/** Routes pasted, dropped or chosen input to the paste box, the schemas or the conversation page. */
import { looksLikeSchema } from '../../../codec/index.ts'
import { loadCode } from '../../ui/load-code.ts'
import { warn } from '../../ui/messages.ts'
import { retractFileWarnings } from '../conversation/file-warnings.ts'
import type { openFiles } from '../conversation/open-files.ts'

/** Binary data up to this size is put into the box as hex, where it can be edited. */
export const MAX_HEX_TEXT_BYTES = 1 << 20

/**
 * Starts reading a text or files. Schemas and key logs are added to this tab. Captures, log segments and several files
 * at once go to `open`. Anything else goes to `paste`.
 */
export async function acceptInput(
  from: string | readonly File[],
  paste: (input: string | File) => void,
  open?: typeof openFiles,
): Promise<void> {
  retractFileWarnings()
  const accept = (input: string | File): void => paste(typeof input === 'string' ? withLineFeeds(input) : input)
  if (typeof from !== 'string') {
    const { acceptFiles } = await loadCode(() => import('./accept-files.ts'), 'The file reader')
    await acceptFiles(from, { accept, maxAsText: MAX_HEX_TEXT_BYTES }, open)
  } else if (looksLikeSchema(from)) await acceptSchema(from)
  else accept(from)
}

export async function acceptSchema(text: string): Promise<void> {
  const { addPastedSchema } = await loadCode(() => import('../schemas/accept-schemas.ts'), 'The schema reader')
  const refusal = await addPastedSchema(text)
  if (refusal !== undefined) warn(refusal)
}

/** Normalises line endings to LF, as a textarea does, so that offsets in its text match those in the store. */
export const withLineFeeds = (text: string): string => text.replace(/\r\n?/g, '\n')
