/** A URL or embed code to copy, with its length and a warning if it contains a secret. */
import { useRef, useState } from 'react'
import { formatNumber } from '../../../codec/index.ts'
import { strongestOf } from '../../../codec/index.ts'
import { documentSecrecy, nameSecrecy } from '../../document/secret-content.ts'
import { LACKS_SECRETS, lacksSecrets } from '../../document/stored-secrets.ts'
import { Button } from '../../ui/button.tsx'
import { copyText } from '../../ui/copy-text.ts'
import { keyLabel } from '../../ui/keys.ts'
import type { SharedFrame } from './shared-frame.ts'

/** Chat programs, mail and some servers truncate or reject longer links. */
export const MAX_SAFE_URL_LENGTH = 8000

interface CopyFieldProps {
  /** Names the field and the button that copies it, such as `Link`. */
  readonly label: string
  readonly text: string
  /** The frames whose bytes are in the URL, if it has any. */
  readonly frames: readonly Pick<SharedFrame, 'state'>[]
  readonly showSecrets: boolean
  readonly rows?: number
}

const describeOutcome = (isCopied: boolean): string =>
  isCopied ? 'Copied' : `The browser denied clipboard access. The text is selected: press ${keyLabel('Ctrl+C')}.`

export function CopyField({ label, text, frames, showSecrets, rows = 4 }: CopyFieldProps) {
  const [attempt, setAttempt] = useState<{ readonly text: string; readonly isCopied: boolean }>()
  const field = useRef<HTMLTextAreaElement>(null)
  const copy = async (): Promise<void> => {
    const isCopied = await copyText(text)
    setAttempt({ text, isCopied })
    if (!isCopied) field.current?.select()
  }
  // An option of the dialog can change the text after it was copied.
  const status = attempt?.text === text ? describeOutcome(attempt.isCopied) : `${formatNumber(text.length)} characters`
  const secrecy = strongestOf(frames.map(({ state }) => documentSecrecy(state)))
  return (
    <>
      <textarea
        ref={field}
        className="share-text"
        translate="no"
        aria-label={label}
        readOnly
        rows={rows}
        value={text}
        onFocus={(event) => event.target.select()}
      />
      <div className="share-actions">
        <p aria-live="polite">{status}</p>
        <Button variant="solid" onClick={() => void copy()}>{`Copy ${label.toLowerCase()}`}</Button>
      </div>
      {frames.some(({ state }) => lacksSecrets(state)) && <p className="share-warning">{LACKS_SECRETS}</p>}
      {showSecrets && text.includes('#') && secrecy && (
        <p className="share-warning">
          {`The bytes in this URL hold ${nameSecrecy(secrecy)}, even if the page masks it. Anyone with the URL can read it.`}
        </p>
      )}
    </>
  )
}
