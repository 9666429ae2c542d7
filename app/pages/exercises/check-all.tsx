/** “Check all stages”: one command for the whole track, the box for its output, and a row for each stage. */
import { useId, useRef, useState } from 'react'
import { exerciseHref } from '../../text/course.ts'
import { articleHref } from '../../text/reference/articles.ts'
import { CopiedLine } from '../../ui/copied-line.tsx'
import { checkRun, type Row } from './check-run.ts'
import { STAGES } from './stages.ts'
import { buildTrackCommand, parsePort, readPort, readTrackOutput, savePort } from './track-run.ts'

interface Run {
  readonly text: string
  /** Absent if the text has no stage's label. */
  readonly rows?: readonly Row[] | undefined
}

export const CHECK_ALL_ID = 'check-all'

const MARKS = { passed: '✓', failed: '✗', silent: '✗', absent: '–' }

/** For Back from a stage. The text can have prompts, so it stays in the tab. */
let lastRun: Run = { text: '' }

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
  const checkCount = useRef(0)
  const [port, errorId] = [parsePort(portText), useId()]
  const changePort = (text: string): void => {
    setPortText(text)
    const typed = parsePort(text)
    if (typed === undefined) return
    savePort(typed)
    void check(run.text)
  }
  const check = async (text: string): Promise<void> => {
    const responses = readTrackOutput(text)
    const count = ++checkCount.current
    setRun((lastRun = { text, rows: responses.size > 0 ? (run.rows ?? []) : undefined }))
    if (responses.size === 0) return
    const rows = await checkRun(responses, readPort())
    if (checkCount.current === count) setRun((lastRun = { text, rows }))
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
    split requests, large and compressed batches, consumer groups and more.
  </p>
)
