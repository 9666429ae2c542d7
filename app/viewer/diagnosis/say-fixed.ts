/** The message after Apply fix. It loads with the first fix. */
import { specLabel } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { say, sayUndoable } from '../../ui/messages.ts'
import type { Headline } from './verdict.ts'

/** `before` are the bytes without the fix. The message is true only until the bytes change again. */
export async function sayFixed(
  document: ByteDocument,
  fix: NonNullable<Headline['fix']>,
  before: Uint8Array,
): Promise<void> {
  if ('bytes' in fix && fix.bytes === before) {
    say(`Decoded as ${specLabel(fix.spec)}.`)
    return
  }
  const retract = sayUndoable(`Fix applied${'bytes' in fix ? '' : nameFields(fix)}. Undo restores the bytes.`)
  await document.flush()
  // An edit can be undone before this module has loaded.
  if (!('bytes' in fix) && document.store.getState().bytes === before) {
    retract()
    return
  }
  const stop = document.store.subscribe((now, previous) => {
    if (now.bytes === previous.bytes) return
    retract()
    stop()
  })
}

/** ` to A and B`, if a fix changes more than the field that the verdict names. */
function nameFields(edits: readonly { readonly path: string }[]): string {
  if (edits.length < 2) return ''
  const names = new Set(edits.map(({ path }) => path.split('.').at(-1)))
  return ` to ${edits.length === 2 && names.size === 2 ? [...names].join(' and ') : `${edits.length} fields`}`
}
