/** The verdict's fixed place in the pane's bar: one short sentence, with Apply fix. */
import { useRef } from 'react'
import { selectionStore } from '../../document/selection.ts'
import { titleOfCause } from '../../text/hedged-cause.ts'
import { Button } from '../../ui/button.tsx'
import { Icon } from '../../ui/icons.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import { NARROW, useMedia } from '../../ui/use-media.ts'
import { applyFix } from './apply-fix.ts'
import { MismatchButton } from './mismatch-slots.ts'
import { type JudgedFrame, WITHHELD } from './use-verdicts.ts'
import type { Headline } from './verdict.ts'
import './verdict-slot.css'

/** Shown instead of the sentence when the slot is too narrow for it. */
const SHORT_TITLES = { ok: 'Well-formed', warning: 'Warning', error: 'Malformed' } as const

/** Tab reaches Apply fix before the diagnosis, so the button says what it fixes. */
const describeFix = ({ mistakes, fault }: Headline): string | undefined =>
  mistakes?.map((one) => `${titleOfCause(one)}.`).join(' ') ?? fault?.remedy

/** What stands before a title that must name its frame, and the title. `Malformed` has a colon of its own. */
function withSubject(name: string, title: string): [lead: string, title: string] {
  const sentence = title.replace(/^Malformed(?=[:.])/, `${name} is malformed`)
  return [sentence === title ? `${name}: ` : '', sentence]
}

/** A sentence up to an error's name, that name with its alternative, and the rest. */
const AROUND_ERROR = /^(.*? )([A-Z]+(?:_[A-Z]+)+(?: or [A-Z_]+)?)(.*)$/

/** One line, which loses its end and then the words before the error's name, if room is short. */
function NamedError({ parts: [, before, name, after] }: { readonly parts: RegExpExecArray }) {
  return (
    <span className="verdict-error">
      <span>{` ${before}`}</span>
      <span translate="no">{name}</span>
      <span>{after}</span>
    </span>
  )
}

interface VerdictSlotProps {
  readonly frame: JudgedFrame
  /** Whether a problem has to name its frame, because two are shown. */
  readonly namesFrame: boolean
  /** A response whose broken rules have no bar. */
  readonly mismatched?: JudgedFrame | undefined
}

export function VerdictSlot({ frame, namesFrame, mismatched }: VerdictSlotProps) {
  const { verdict, isPending } = frame
  const { level, note, fix } = verdict
  const sentence = useRef<HTMLParagraphElement>(null)
  // There the panel has the button.
  const isPhone = useMedia(NARROW)
  const isOk = level === 'ok'
  const warning = mismatched === frame ? frame.firstWarning : undefined
  const isNamed = namesFrame && !verdict.namesSide && (!isOk || verdict.isCalm)
  const [lead, title] = isNamed ? withSubject(frame.name, verdict.title) : ['', verdict.title]
  const reaction = AROUND_ERROR.exec(note ?? '')
  const onFix = (): void => {
    if (fix) applyFix(frame, fix)
    // The button is about to unmount, which would lose the focus.
    sentence.current?.focus()
  }
  if (verdict === WITHHELD) return <div className="verdict" />
  return (
    <div className="verdict" role="group" aria-label="Verdict" aria-busy={isPending} data-level={level}>
      <Icon name={verdict.isCalm ? 'info' : level} />
      <p ref={sentence} role="status" tabIndex={-1} title={verdict.mistakes ? note : (verdict.fault?.text ?? note)}>
        {warning ? (
          <button
            type="button"
            tabIndex={isPhone ? -1 : undefined}
            title={warning.rule}
            onClick={() => selectionStore.getState().select(frame.shown.document.id, warning.path, 'inspector')}
          >
            <Phrase>{lead}</Phrase>
            <b>{warning.title}</b>
          </button>
        ) : (
          <>
            <span>
              <Phrase>{lead}</Phrase>
              <b>{title}</b>
            </span>
            {reaction ? <NamedError parts={reaction} /> : <Phrase> {note}</Phrase>}
          </>
        )}
      </p>
      {!isPhone && frame.report}
      <b className="verdict-short" aria-hidden="true" data-text={verdict.shortTitle ?? SHORT_TITLES[level]} />
      {mismatched && <MismatchButton response={mismatched} />}
      {fix !== undefined && !isPhone && (
        <Button
          variant="solid"
          className="verdict-fix"
          title={describeFix(verdict)}
          aria-description={describeFix(verdict)}
          onClick={onFix}
        >
          Apply fix
        </Button>
      )}
    </div>
  )
}
