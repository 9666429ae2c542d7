/**
 * The rules that a response breaks. A pair that arrives with them has a bar above both sides. An edit must not move the rows, so
 * what it breaks is listed behind a button in the verdict.
 */
import { useEffect, useLayoutEffect, useRef, useState, type ReactNode } from 'react'
import { plural, sameBytes, type ResponseMismatch } from '../../../codec/index.ts'
import { useBroker } from '../../document/broker-store.ts'
import { selectionStore } from '../../document/selection.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { Icon } from '../../ui/icons.tsx'
import { useOverlay } from '../../ui/overlay.ts'
import type { JudgedFrame } from './use-verdicts.ts'

export const selectMismatch = ({ shown }: JudgedFrame, { path }: ResponseMismatch): void =>
  selectionStore.getState().select(shown.document.id, path, 'inspector')

const useHasBytes = ({ shown }: JudgedFrame, wanted: Uint8Array | undefined): boolean =>
  useDocument(shown.document, ({ bytes }) => wanted !== undefined && sameBytes(bytes, wanted))

const useIsOriginal = (frame: JudgedFrame): boolean =>
  useHasBytes(frame, (frame.findOriginal?.() ?? frame.shown.document.original).bytes)

const useIsEdited = ({ shown }: JudgedFrame): boolean =>
  useDocument(shown.document, ({ lastEdit }) => lastEdit !== null)

/** A bar is `held` at its height once the pair is edited, even if the edit leaves no warning. */
type BarState = 'none' | 'fitted' | 'held'

export function useMismatchBar(frames: readonly JudgedFrame[]): BarState {
  const [first, last] = [frames[0]!, frames.at(-1)!]
  const sent = useBroker(({ attempts }) => attempts.get(first.shown.document))
  const isReceived = [useHasBytes(first, sent?.bytes), useHasBytes(last, sent?.result?.response?.bytes)].every(Boolean)
  const isOriginal = [useIsOriginal(first), useIsOriginal(last)].every(Boolean)
  const isEdited = [useIsEdited(first), useIsEdited(last)].some(Boolean)
  // A lone response, as in an exercise, is checked only when the user asks.
  const isAsArrived = isOriginal || isReceived || frames.length === 1
  const hasMismatches = frames.some(({ mismatches }) => mismatches)
  const [ownerOfBar, setOwnerOfBar] = useState<unknown>()
  const chooseState = (): BarState => {
    if (isAsArrived) return hasMismatches ? 'fitted' : 'none'
    return ownerOfBar === last.shown.document && (hasMismatches || isEdited) ? 'held' : 'none'
  }
  const state = chooseState()
  const owner = state === 'none' ? undefined : last.shown.document
  if (owner !== ownerOfBar) setOwnerOfBar(owner)
  return state
}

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
  const isSound = frames.every(({ verdict }) => verdict.level === 'ok')
  return (
    <div ref={box} className="mismatch-bar">
      {response ? <MismatchList response={response} /> : isSound && <p>No warning is left.</p>}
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
  const choose = (mismatch: ResponseMismatch): void => {
    selectMismatch(response, mismatch)
    onChosen?.()
  }
  return (
    <ol className="mismatch-list" aria-label="Broken rules">
      {mismatches.map((one, i) => (
        <li key={i}>
          <button type="button" onClick={() => choose(one)}>
            {mismatches.length > 1 && <span className="mistake-number">{i + 1}</span>} <b>{one.title}</b>{' '}
            {one.rule !== mismatches[i - 1]?.rule && one.rule}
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
          {plural(response.mismatches!.length, response.firstWarning ? 'warning' : 'remark')}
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
