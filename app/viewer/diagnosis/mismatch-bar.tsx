/** The rules that a response breaks, as a bar or behind a button. mismatch-slots.ts chooses between them. */
import { useEffect, useLayoutEffect, useRef, useState, type ReactNode } from 'react'
import { formatQuantity, type ResponseMismatch } from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import { Button } from '../../ui/button.tsx'
import { Icon } from '../../ui/icons.tsx'
import { useOverlay } from '../../ui/overlay.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { NARROW, useMedia } from '../../ui/use-media.ts'
import type { JudgedFrame } from './use-verdicts.ts'
import { applyFix } from './apply-fix.ts'

export function MismatchBar({ frames, isHeld }: { readonly frames: readonly JudgedFrame[]; readonly isHeld: boolean }) {
  const box = useRef<HTMLDivElement>(null)
  const height = useRef(0)
  useLayoutEffect(() => {
    const element = box.current!
    element.style.height = isHeld ? `${height.current}px` : ''
    if (isHeld) return undefined
    const observer = new ResizeObserver(() => (height.current = element.getBoundingClientRect().height))
    observer.observe(element)
    return () => observer.disconnect()
  }, [isHeld])
  const response = frames.find(({ mismatches }) => mismatches)
  const fix = response?.verdict.fix
  // There the verdict has no room for its button.
  const isPhone = useMedia(NARROW)
  const isSound = frames.every(({ verdict }) => verdict.level === 'ok')
  return (
    <div ref={box} className="mismatch-bar">
      {response ? <MismatchList response={response} /> : isSound && <p>No warning is left.</p>}
      {isPhone && response && fix && (
        <Button variant="solid" className="diagnosis-fix" onClick={() => applyFix(response, fix)}>
          Apply fix
        </Button>
      )}
    </div>
  )
}

interface MismatchListProps {
  readonly response: JudgedFrame
  readonly onChosen?: () => void
}

/** Choosing a rule selects its field. */
function MismatchList({ response, onChosen }: MismatchListProps) {
  const { mismatches = [] } = response
  const choose = ({ path }: ResponseMismatch): void => {
    selectionStore.getState().select(response.shown.document.id, path, 'inspector')
    onChosen?.()
  }
  return (
    <ol className="mismatch-list" aria-label="Broken rules">
      {mismatches.map((one, i) => (
        <li key={i}>
          <button type="button" onClick={() => choose(one)}>
            <Phrase>
              {mismatches.length > 1 && <span className="mistake-number">{i + 1}</span>} <b>{one.title}</b>{' '}
              {one.rule !== mismatches[i - 1]?.rule && one.rule}
            </Phrase>
          </button>
        </li>
      ))}
    </ol>
  )
}

/** The number of warnings, or of remarks if there are only those. It opens their list over the panes. */
export function MismatchButton({ response }: { readonly response: JudgedFrame }) {
  const button = useRef<HTMLButtonElement>(null)
  const [isOpen, setOpen] = useState(false)
  const close = (): void => {
    setOpen(false)
    button.current?.focus()
  }
  return (
    <div className="mismatch-menu">
      <button
        ref={button}
        type="button"
        className="menu-button"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        <span className="menu-label">
          {formatQuantity(response.mismatches!.length, response.firstWarning ? 'warning' : 'remark')}
        </span>
        <Icon name="down" size={12} />
      </button>
      {isOpen && (
        <Popover onEscape={close} onLeave={() => setOpen(false)}>
          <MismatchList response={response} onChosen={close} />
        </Popover>
      )}
    </div>
  )
}

interface PopoverProps {
  readonly onEscape: () => void
  /** Called for a press or a focus outside the popover and its button. */
  readonly onLeave: () => void
  readonly children: ReactNode
}

function Popover({ onEscape, onLeave, children }: PopoverProps) {
  useOverlay()
  useEffect(() => {
    const stop = new AbortController()
    const options = { capture: true, signal: stop.signal }
    const leaveIfOutside = ({ target }: Event): void => {
      if (!(target as Element).closest('.mismatch-menu')) onLeave()
    }
    const onKey = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape') return
      event.stopPropagation()
      onEscape()
    }
    for (const type of ['pointerdown', 'focusin']) document.addEventListener(type, leaveIfOutside, options)
    document.addEventListener('keydown', onKey, options)
    return () => stop.abort()
  })
  return <div className="mismatch-popover">{children}</div>
}
