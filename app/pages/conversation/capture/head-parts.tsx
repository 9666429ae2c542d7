/** The parts that the headings of a file and of live traffic share: the Save menu and the coverage notes. */
import { type Coverage, describeCoverage, formatCount, visibleText } from '../../../../codec/index.ts'
import { Menu } from '../../../ui/menu.tsx'
import type { ConversationState } from '../../../workers/conversation/types.ts'
import { ExportMenu } from './export-menu.tsx'

export const SaveMenu = ({ isLog = false }) => (
  <Menu label="Save" name={isLog ? 'Save batches' : 'Save exchanges'} Open={ExportMenu} />
)

/** The frames of a log are its batches. */
function withBatches(coverage: Coverage): Coverage {
  const { 'truncated-frame': frames = 0, 'truncated-batch': batches = 0, ...others } = coverage.truncated
  return frames === 0 ? coverage : { ...coverage, truncated: { ...others, 'truncated-batch': frames + batches } }
}

/** Notes on what could not be read. The counts are always shown, and the details fold. */
export function CoverageNotes({ state, isOpen }: { readonly state: ConversationState; readonly isOpen?: boolean }) {
  const counts = describeCoverage(state.log ? withBatches(state.coverage) : state.coverage).join(' ')
  const [first, ...details] = counts === '' ? state.remarks : [counts, ...state.remarks]
  if (first === undefined) return null
  if (details.length === 0) return <p className="list-note">{visibleText(first)}</p>
  return (
    <details className="list-note" open={isOpen}>
      <summary>{`${visibleText(first)} ${formatCount(details.length, 'more note')}`}</summary>
      <ul>
        {details.map((text) => (
          <li key={text}>{visibleText(text)}</li>
        ))}
      </ul>
    </details>
  )
}
