/** What is wrong or odd with the bytes of a side, the worst first; a click selects the place. */
import { bySeverity, formatProblem, isBroken, isValueProblem, type Edit, type Problem } from '../../codec/index.ts'
import { selectionStore } from '../document/selection.ts'
import { useShownBytes, useShownLayout } from '../document/shown-bytes.ts'
import { Button } from '../ui/button.tsx'
import './problem-list.css'

const SHOWN = 3

/** Writes the checksum that was computed. */
const rightCrc = ({ path, expected }: Problem): Edit => ({ op: 'set', path, value: Number(expected) })

/** ValueNotes shows those of keys and values. */
export function ProblemList() {
  const { document, title } = useShownBytes()
  const layout = useShownLayout()
  const problems = layout.problems.filter((problem) => !isValueProblem(problem)).sort(bySeverity)
  if (problems.length === 0) return null
  return (
    <ul className="problems" aria-label={`Problems of the ${title.toLowerCase()}`}>
      {problems.slice(0, SHOWN).map((problem) => (
        <li
          key={`${problem.code} ${problem.start} ${problem.path}`}
          className={isBroken(problem.severity) ? 'is-bad' : undefined}
        >
          <button type="button" onClick={() => selectionStore.getState().select(document.id, problem.path, 'readout')}>
            {formatProblem(problem)}
          </button>
          {problem.code === 'crc-mismatch' && (
            <Button look="line" onClick={() => void document.edit(rightCrc(problem))}>
              Correct the CRC
            </Button>
          )}
        </li>
      ))}
      {problems.length > SHOWN && (
        <li>
          <small>and {problems.length - SHOWN} more</small>
        </li>
      )}
    </ul>
  )
}
