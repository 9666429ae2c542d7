/** The choices behind Change: the input format, the frame's API and version, and the text that was skipped. */
import {
  CLIENT_LABELS,
  CLIENTS,
  describeReading,
  describeSkips,
  formatCount,
  formatNumber,
  type InputForm,
  type InputProblem,
  isInputProblem,
  type KafkaClient,
  type TextExplanation,
  listInputForms,
  type Range,
  visibleText,
} from '../../../../codec/index.ts'
import { usePaste, usePasteState } from '../../../features/paste/paste.ts'
import { selectText } from '../../../features/paste/recognised.tsx'
import { Choice, SpecChoice } from '../../../features/paste/spec-choice.tsx'
import { useView } from '../../../ui/view-store.ts'
import type { FoundFrame, InputResult, RecognisedInput } from '../../../workers/paste-types.ts'
import { OtherCandidates } from '../other-candidates.tsx'
import { chosenClientStore, useChosenClient } from './errors/client-choice.tsx'

/** How many skipped parts are listed. A log can have thousands. */
const MAX_LISTED_SKIPS = 100

interface PasteChoicesProps {
  readonly found: InputResult
  readonly frame: FoundFrame | undefined
}

export function PasteChoices({ found, frame }: PasteChoicesProps) {
  const paste = usePaste()
  const { documents } = paste
  const { parsed } = found
  const hasBytes = frame !== undefined && frame.printed?.record[frame.printed.part] !== null
  return (
    <div className="paste-choices" role="group" aria-label="How the text is read" tabIndex={-1}>
      {hasBytes && <OtherCandidates frame={frame} document={documents.of(frame)} />}
      {found.explanation && !frame && <ClientChoice answers={found.explanation.answers} />}
      <FormChoice parsed={parsed} onChoose={(form) => paste.change({ form })} />
      {hasBytes && <SpecChoice document={documents.of(frame)} found={frame} />}
      {!isInputProblem(parsed) && describeReading(parsed).map((sentence) => <p key={sentence}>{sentence}</p>)}
      <Skipped found={found} move={paste.showText().move} />
      <p>If the wrong lines were decoded, select the right ones in the text.</p>
    </div>
  )
}

interface FormChoiceProps {
  readonly parsed: RecognisedInput | InputProblem
  readonly onChoose: (form: InputForm | null) => void
}

/** The choice of input format. Other formats that fit come first in the list. */
function FormChoice({ parsed, onChoose }: FormChoiceProps) {
  const form = usePasteState((state) => state.form)
  const forms = listInputForms()
  const labelOf = (wanted: InputForm | undefined): string =>
    forms.find((one) => one.form === wanted)?.label ?? 'Not detected'
  const groups = [...new Set(forms.map(({ group }) => group))]
  return (
    <Choice
      label="Input format"
      origin={form === null ? 'detected' : 'chosen'}
      value={form ?? ''}
      onChoose={(value) => onChoose((value || null) as InputForm | null)}
    >
      <option value="">{form === null ? labelOf(parsed.form) : 'Detect automatically'}</option>
      {parsed.alternatives.length > 0 && (
        <optgroup label="Also fits">
          {parsed.alternatives.map((other) => (
            <option key={other} value={other}>
              {labelOf(other)}
            </option>
          ))}
        </optgroup>
      )}
      {groups.map((group) => (
        <optgroup key={group} label={group}>
          {forms
            .filter((one) => one.group === group && !parsed.alternatives.includes(one.form))
            .map((one) => (
              <option key={one.form} value={one.form}>
                {one.label}
              </option>
            ))}
        </optgroup>
      ))}
    </Choice>
  )
}

interface SkippedProps {
  readonly found: InputResult
  /** Gives the place of a range in the box. */
  readonly move: (range: Range) => Range
}

function Skipped({ found, move }: SkippedProps) {
  const { parsed, skippedLines = 0 } = found
  const paste = usePaste()
  const isShown = useView((view) => view.secretsShown) || paste.showText().masks.length === 0
  const skipped = isInputProblem(parsed) ? [] : describeSkips(parsed.skipped)
  if (skipped.length === 0) return null
  return (
    <details className="paste-skipped">
      <summary>{skippedLines === 0 ? 'Ignored text' : `${formatCount(skippedLines, 'line')} skipped`}</summary>
      <ol>
        {skipped.slice(0, MAX_LISTED_SKIPS).map(({ start, end, line, column, text, why, reason }) => (
          <li key={`${start} ${why}`}>
            <button type="button" onClick={() => selectText(move({ start, end }))}>{`${line}:${column}`}</button>
            <span>{reason}</span>
            {isShown && <code>{visibleText(text.replace(/[ \t\r\n]+/g, ' '))}</code>}
          </li>
        ))}
        {skipped.length > MAX_LISTED_SKIPS && <li>{`and ${formatNumber(skipped.length - MAX_LISTED_SKIPS)} more`}</li>}
      </ol>
    </details>
  )
}

function ClientChoice({ answers }: Pick<TextExplanation, 'answers'>) {
  const detected = [...new Set(answers.flatMap(({ client }) => (client ? CLIENT_LABELS[client] : [])))].join(', ')
  const chosen = useChosenClient()
  return (
    <Choice
      label="Client"
      origin={chosen ? 'chosen' : detected ? 'detected' : ''}
      value={chosen ?? ''}
      onChoose={(value) => chosenClientStore.setState((value || null) as KafkaClient | null, true)}
    >
      <option value="">{chosen ? 'Detect automatically' : detected || 'Not detected'}</option>
      {CLIENTS.map((client) => (
        <option key={client} value={client}>
          {CLIENT_LABELS[client]}
        </option>
      ))}
    </Choice>
  )
}
