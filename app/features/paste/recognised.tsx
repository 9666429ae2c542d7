/** The progress, errors and remarks of reading a pasted text. */
import { useEffect, useState } from 'react'
import {
  describeCaveats,
  describeStrays,
  formatCount,
  formatInputProblem,
  formatNewline,
  formatUnderstood,
  hexDigits,
  type InputProblem,
  isAnsweredByErrors,
  isInputProblem,
  placeHoles,
  type Range,
} from '../../../codec/index.ts'
import { Button } from '../../ui/button.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import { usePaste, usePasteState } from './paste.ts'
import { PASTE_FIELD } from './show-paste-box.ts'
import { type InputResult, type RecognisedInput } from '../../workers/paste-types.ts'

/** Progress appears only after this time, so that it does not flash at each keystroke. */
const PROGRESS_DELAY_MS = 400
const MAX_LISTED_HOLES = 3

/** Progress, errors, and remarks on the bytes of the text while some are shown. */
export function InputNotes({ showsBytes }: { readonly showsBytes: boolean }) {
  const status = usePasteState((state) => state.status)
  const failure = usePasteState((state) => state.failure)
  const found = usePasteState((state) => state.found)
  if (status === 'failed') return <p className="error-note">{failure}</p>
  if (status === 'stopped') return <p>Decoding was cancelled. Edit the text to start again.</p>
  return (
    <>
      {status === 'reading' && <Progress />}
      {found &&
        !lacksBytes(found) &&
        (isInputProblem(found.parsed) ? (
          <Problem problem={found.parsed} />
        ) : (
          showsBytes && <Remarks parsed={found.parsed} found={found} />
        ))}
      {found?.strays && <p className="paste-remark">{describeStrays(found.strays)}</p>}
      {found?.refused.map((sentence) => (
        <p key={sentence} className="error-note">
          {sentence}
        </p>
      ))}
    </>
  )
}

/** Whether a text has no bytes at all, as opposed to bytes that cannot be read. */
export function lacksBytes({ parsed, frames, refused, explanation }: InputResult): boolean {
  if (!isInputProblem(parsed)) return frames.length + refused.length === 0
  return explanation ? isAnsweredByErrors(parsed) : parsed.problem === 'no-bytes'
}

function Progress() {
  const step = usePasteState((state) => state.step)
  const paste = usePaste()
  const [isSlow, setSlow] = useState(false)
  useEffect(() => {
    const timer = setTimeout(() => setSlow(true), PROGRESS_DELAY_MS)
    return () => clearTimeout(timer)
  }, [])
  if (!isSlow) return null
  return (
    <div className="paste-wait">
      <progress aria-label="Decoding the text" />
      {/* Before the step, whose text changes and would move it. */}
      <Button variant="line" onClick={() => paste.cancel()}>
        Cancel
      </Button>
      <Phrase>{step}</Phrase>
    </div>
  )
}

export function selectText({ start, end }: Range): void {
  const box = document.getElementById(PASTE_FIELD)
  if (!(box instanceof HTMLTextAreaElement)) return
  // Browsers scroll to the caret on focus, but not to a selection.
  box.setSelectionRange(start, start)
  box.focus()
  box.setSelectionRange(start, end)
}

function Problem({ problem }: { readonly problem: InputProblem }) {
  const { line, column, offset, token } = problem
  return (
    <>
      <p className="error-note" role="alert">
        {formatInputProblem(problem)}
      </p>
      <div className="paste-line">
        {problem.problem !== 'empty' && (
          <Button
            variant="line"
            onClick={() => selectText({ start: offset, end: offset + Math.max(1, token.length) })}
          >{`Go to line ${line}, column ${column}`}</Button>
        )}
      </div>
    </>
  )
}

/** Remarks on missing bytes, and on records that a request log omits. */
function Remarks({ parsed, found }: { readonly parsed: RecognisedInput; readonly found: InputResult }) {
  const all = parsed.chunks.flatMap((chunk) => placeHoles(chunk.holes, chunk.length))
  const holes = all.filter(({ isReplaced }) => !isReplaced)
  const omitted = holes.slice(0, MAX_LISTED_HOLES).map(({ at, length, isAtEnd }) => {
    const amount = length === undefined ? 'some bytes' : formatCount(length, 'byte')
    return isAtEnd ? `${amount} from 0x${hexDigits(at)} to the end` : `${amount} at 0x${hexDigits(at)}`
  })
  const newline = found.frames.find((frame) => frame.newline !== undefined)?.newline
  const leftOut = found.frames.reduce((sum, frame) => sum + frame.leftOut.length, 0)
  return (
    <>
      {parsed.understood && <p className="paste-remark">{formatUnderstood(parsed.understood).join(' ')}</p>}
      {all.length > holes.length && (
        <p className="paste-remark">The text has replacement characters (U+FFFD) in place of some bytes.</p>
      )}
      {holes.length > 0 && (
        <Phrase as="p" className="paste-remark">
          The text omits {[...new Set(omitted)].join(', ')}
          {holes.length > omitted.length && ` and more in ${formatCount(holes.length - omitted.length, 'place')}`}.{' '}
          {parsed.form === 'strace' && 'Run strace with -s 65536 to get whole buffers.'}
        </Phrase>
      )}
      {describeCaveats(parsed.form, parsed.chunks).map((sentence) => (
        <p key={sentence} className="paste-remark">
          {sentence}
        </p>
      ))}
      {parsed.documents && (
        <Phrase as="p" className="paste-remark">
          The bytes were re-encoded from the logged values.
          {leftOut > 0 &&
            ` The log omits records: ${formatCount(leftOut, 'place')} ${leftOut === 1 ? 'has' : 'have'} an empty batch of 61 bytes instead.`}
        </Phrase>
      )}
      {newline !== undefined && <p className="paste-remark">{formatNewline(newline)}</p>}
    </>
  )
}
