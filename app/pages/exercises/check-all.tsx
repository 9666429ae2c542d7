/** “Check all stages”: one command for the whole track, the box for its output, and a row for each stage. */
import { useId, useRef, useState } from 'react'
import { markSolved } from '../../features/course/progress.ts'
import { exerciseHref } from '../../text/course.ts'
import { articleHref } from '../../text/reference/articles.ts'
import { CopiedLine } from '../../ui/copied-line.tsx'
import { findAnswerMistake, readResponse } from './check-response.ts'
import { saveAnswer } from './progress.ts'
import { STAGES, type Stage } from './stages.ts'
import { buildTrackCommand, parsePort, readPort, readTrackOutput, savePort } from './track-run.ts'

interface Row {
  readonly outcome: 'passed' | 'failed' | 'silent' | 'absent'
  readonly sentence: string
}

interface Run {
  readonly text: string
  /** Absent if the text has no stage's label. */
  readonly rows?: readonly Row[] | undefined
}

const MARKS = { passed: '✓', failed: '✗', silent: '✗', absent: '–' }

/** For Back from a stage. The text can have prompts, so it stays in the tab. */
let lastRun: Run = { text: '' }

/** Stores the response as the stage's answer. A failure takes no tick away, and no response erases no answer. */
async function checkStage(stage: Stage, hex: string | undefined): Promise<Row> {
  if (hex === undefined) return { outcome: 'absent', sentence: 'Not in the paste.' }
  if (hex === '') return { outcome: 'silent', sentence: 'No response.' }
  const response = readResponse(stage, hex)
  if (response.problem === undefined) saveAnswer(stage.id, hex, response.bytes)
  const mistake = await findAnswerMistake(stage, response)
  if (mistake) return { outcome: 'failed', sentence: mistake.cause }
  markSolved(stage.id)
  return { outcome: 'passed', sentence: 'Correct.' }
}

/** Later stages read what earlier ones have stored, so the first failure matters most. */
function summarise(rows: readonly Row[], port: number): string {
  const count = (outcome: Row['outcome']): number => rows.filter((row) => row.outcome === outcome).length
  if (count('passed') + count('failed') === 0)
    return `No stage got a response. Check that your broker is running, and listens on port ${port}.`
  const first = rows.findIndex(({ outcome }) => outcome === 'failed' || outcome === 'silent')
  const score = `${count('passed')} of ${rows.length} stages pass.`
  return first < 0 ? score : `${score} Start with stage ${first + 1}, the first that fails.`
}

export function CheckAll() {
  const [portText, setPortText] = useState(() => String(readPort()))
  const [run, setRun] = useState(lastRun)
  const latest = useRef(run.text)
  const [port, errorId] = [parsePort(portText), useId()]
  const changePort = (text: string): void => {
    setPortText(text)
    const typed = parsePort(text)
    if (typed !== undefined) savePort(typed)
  }
  const check = async (text: string): Promise<void> => {
    const responses = readTrackOutput(text)
    latest.current = text
    setRun((lastRun = { text, rows: responses.size > 0 ? (run.rows ?? []) : undefined }))
    if (responses.size === 0) return
    const rows = await Promise.all(STAGES.map((stage, i) => checkStage(stage, responses.get(i))))
    if (latest.current === text) setRun((lastRun = { text, rows }))
  }
  const { text, rows } = run
  const hasRows = rows !== undefined && rows.length > 0
  return (
    <section className="check-all">
      <h2>Check all stages</h2>
      <p>
        After each change to your broker, run this command to see whether an earlier stage broke. It sends the requests
        of all stages with nc and xxd, one per second, and so produces records to “orders”. On Windows, use WSL.
      </p>
      <label className="check-all-port">
        Port
        <input
          className="code-input"
          inputMode="numeric"
          value={portText}
          aria-invalid={port === undefined}
          aria-describedby={port === undefined ? errorId : undefined}
          onChange={({ target }) => changePort(target.value)}
        />
      </label>
      {port === undefined ? (
        <p id={errorId} className="error-note" role="alert">
          The port must be a number from 1 to 65535.
        </p>
      ) : (
        <CopiedLine what="The command" text={buildTrackCommand(port)} />
      )}
      <label className="exercise-hex">
        Paste the output of the command.
        <textarea
          className="code-input"
          translate="no"
          rows={3}
          autoCapitalize="off"
          spellCheck={false}
          value={text}
          onChange={({ target }) => void check(target.value)}
        />
      </label>
      <div role="status" aria-label="Result">
        {hasRows && <p className="check-all-summary">{summarise(rows, port ?? readPort())}</p>}
        {!rows && text.trim() !== '' && (
          <p className="error-note">
            The text has no stage. Paste the lines that the command prints, such as{' '}
            <code>stage 1: 000000041a2b3c4d</code>.
          </p>
        )}
      </div>
      {hasRows && (
        <ol className="check-all-rows" aria-label="Stages">
          {STAGES.map(({ id, title }, i) => (
            <li key={id} data-outcome={rows[i]!.outcome}>
              <span aria-hidden>{MARKS[rows[i]!.outcome]}</span>
              <a href={exerciseHref(id)}>{title}</a>
              <span>{rows[i]!.sentence}</span>
            </li>
          ))}
        </ol>
      )}
      <BeyondTrack />
    </section>
  )
}

export const BeyondTrack = () => (
  <p className="check-all-beyond">
    When all stages pass, <a href={articleHref('manual', 'check')}>wirescope check</a> tests your broker further: with
    split requests, large and compressed batches, waiting consumers and more.
  </p>
)
