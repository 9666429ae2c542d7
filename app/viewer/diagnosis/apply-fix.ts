import { selectionStore } from '../../document/selection.ts'
import { loadCode } from '../../ui/load-code.ts'
import { say } from '../../ui/messages.ts'
import type { JudgedFrame } from './use-verdicts.ts'
import type { Headline } from './verdict.ts'

/** Applies a fix, or decodes the frame in another way, as one step of undo, and marks what it changed. */
export function applyFix(
  { shown: { document, fault }, onStep, keepsSpec }: JudgedFrame,
  fix: NonNullable<Headline['fix']>,
): void {
  const before = document.store.getState()
  if (before.lockReason) return say(before.lockReason)
  if ('bytes' in fix) {
    const { bytes, spec, splices } = fix
    if (onStep) onStep({ bytes, spec })
    else document.amend(keepsSpec ? { bytes } : { bytes, spec })
    // `onStep` may have opened the bytes on another page.
    if (document.store.getState().bytes === bytes) document.markFix(before.layout, splices)
  } else {
    void document.edit({ ...fix[0]!, also: fix.length > 1 ? fix.slice(1) : undefined })
    document.settle()
    if (fix.length > 1) void document.flush().then(() => document.markFix(before.layout))
    // The row was unfolded only because it had a problem. Selecting it keeps it in view.
    if (fault) selectionStore.getState().select(document.id, fault.path, 'inspector')
  }
  void loadCode(() => import('./say-fixed.ts')).then(({ sayFixed }) => sayFixed(document, fix, before.bytes))
}
