/** The rules that a response breaks, above both sides. Selecting one selects its field. */
import { selectionStore } from '../../document/selection.ts'
import type { JudgedFrame } from './use-verdicts.ts'

export function MismatchBar({ frames }: { readonly frames: readonly JudgedFrame[] }) {
  const { mismatches, shown } = frames.find((frame) => frame.mismatches) ?? {}
  if (!mismatches || !shown) return null
  return (
    <ol className="mismatch-bar" aria-label="Broken rules">
      {mismatches.map(({ title, rule, path }, i) => (
        <li key={i}>
          <button type="button" onClick={() => selectionStore.getState().select(shown.document.id, path, 'inspector')}>
            {mismatches.length > 1 && <span className="mistake-number">{i + 1}</span>} <b>{title}</b>{' '}
            {rule !== mismatches[i - 1]?.rule && rule}
          </button>
        </li>
      ))}
    </ol>
  )
}
