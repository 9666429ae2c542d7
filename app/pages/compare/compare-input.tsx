/** One side's input: pasted text or files, in any format that the paste box takes. */
import {
  useEffect,
  useImperativeHandle,
  useLayoutEffect,
  useRef,
  useState,
  type DragEvent,
  type KeyboardEvent,
  type Ref,
} from 'react'
import { useStore } from 'zustand'
import { describeCoverage, formatQuantity, hexEncode, specLabel } from '../../../codec/index.ts'
import { sharedBytes } from '../../document/secret-content.ts'
import type { Conversation } from '../../features/conversation/conversation-store.ts'
import { SpecChoice } from '../../features/paste/spec-choice.tsx'
import { acceptInput } from '../../features/paste/accept-input.ts'
import { isRetyped } from '../../features/paste/text-change.ts'
import { Button } from '../../ui/button.tsx'
import { FileButton } from '../../ui/file-button.tsx'
import { undoDirection } from '../../ui/keys.ts'
import { useView } from '../../ui/view-store.ts'
import { otherSlot, type ComparisonModel, type Slot } from './comparison.ts'
import { useSideInput } from './use-side-input.ts'

const MAX_SHOWN_BYTES = 16_384

export interface InputHandle {
  readonly isEmpty: boolean
  readonly accept: (input: string | readonly File[]) => void
}

interface CompareInputProps {
  readonly ref: Ref<InputHandle>
  readonly comparison: ComparisonModel
  readonly slot: Slot
  /** Gets the files if they are a capture. */
  readonly conversation: Conversation
}

export function CompareInput({ ref, comparison, slot, conversation }: CompareInputProps) {
  const name = slot.toUpperCase()
  const document = useStore(comparison.store, (documents) => documents[slot])
  const { files, failure, overview, state } = useStore(conversation.store)
  const { frame, draft, reading, shownIndex, setInput, discard, revert, showFrame } = useSideInput(comparison, slot)
  const showsSecrets = useView((view) => view.secretsShown)
  const [isJustPasted, setJustPasted] = useState(false)
  const frames = reading?.found?.frames ?? []
  const isMasked = !showsSecrets && reading?.found?.hasSecrets === true
  const [capture] = files
  const getText = (): string => {
    if (draft) return typeof draft.input === 'string' ? draft.input : ''
    const fitsBox = frame !== undefined && !capture && frame.bytes.length <= MAX_SHOWN_BYTES
    return fitsBox ? hexEncode(sharedBytes(frame, showsSecrets), ' ') : ''
  }

  // The box may have got text before hydration.
  const area = useRef<HTMLTextAreaElement>(null)
  useLayoutEffect(() => {
    const { value } = area.current!
    if (!comparison.store.getState()[slot] && value !== '') setInput(value)
  }, [comparison, slot, setInput])
  useEffect(() => {
    const { [slot]: own, [otherSlot(slot)]: other } = comparison.store.getState()
    const isUndone = comparison.history.store.getState().canRedo
    if (own || !(other ?? isUndone)) return undefined
    // The shell focuses the heading of a new page first.
    const request = requestAnimationFrame(() => area.current?.focus())
    return () => cancelAnimationFrame(request)
  }, [comparison, slot, document])

  const change = (next: string | File, isKeystroke = false): void => {
    conversation.close()
    setInput(next, isKeystroke)
  }
  const close = (): void => {
    conversation.close()
    discard()
  }
  // The browser's undo would bring back an earlier text, which the page would record as one more edit.
  const undoOnKey = (event: KeyboardEvent): void => {
    const direction = undoDirection(event)
    const hasOnlyText = !frame && draft !== undefined
    if (!direction || hasOnlyText) return
    event.preventDefault()
    const isOnlyInBox = draft !== undefined && (shownIndex < 0 || draft.before === frame?.bytes)
    if (direction === 'redo') comparison.history.redo()
    else if (isOnlyInBox) revert()
    else comparison.history.undo()
  }
  const openCapture = (chosen: readonly File[]): void => {
    discard()
    conversation.open(chosen, { filter: '', selected: null })
    conversation.watchOverview(true)
  }
  const accept: InputHandle['accept'] = (input) => void acceptInput(input, change, openCapture)
  // A file, a capture or a large frame fills a side without any text.
  const isEmpty = draft ? typeof draft.input === 'string' && draft.input.trim() === '' : !frame && !capture
  useImperativeHandle(ref, () => ({ isEmpty, accept }))
  const onDrop = (event: DragEvent): void => {
    if (event.dataTransfer.files.length === 0) return
    event.preventDefault()
    accept([...event.dataTransfer.files])
  }
  const isReading = capture ? failure === '' && !overview?.isFinal : draft !== undefined && !reading
  const withoutKey = state?.withoutKey ?? 0
  const advice = withoutKey > 0 ? [`Drop a key log to decrypt ${formatQuantity(withoutKey, 'TLS connection')}.`] : []
  const notes = [...(state && !isReading ? describeCoverage(state.coverage) : []), ...advice].join(' ')
  const status = capture
    ? failure || `${capture.name}: ${formatQuantity(overview?.profiles.length ?? 0, 'client')}${notes && `. ${notes}`}`
    : reading?.message

  return (
    <div className="compare-input" onDrop={onDrop}>
      <textarea
        ref={area}
        aria-label={`Input ${name}`}
        placeholder={`${name}: paste hex, a dump, base64 or a log line, or drop a file or a capture`}
        className={isMasked ? 'is-masked' : undefined}
        translate="no"
        spellCheck={false}
        value={getText()}
        onKeyDown={undoOnKey}
        onChange={({ target }) => change(target.value, isRetyped(getText(), target.value))}
        onInput={({ nativeEvent }) => setJustPasted(nativeEvent.inputType === 'insertFromPaste')}
        onClick={() => setJustPasted(false)}
        data-just-pasted={isJustPasted || undefined}
      />
      <div className="compare-input-tools">
        <FileButton variant="line" label={`File for ${name}`} onFiles={accept}>
          Open a file
        </FileButton>
        {frames.length > 1 && (
          <select
            translate="no"
            aria-label={`Frame of ${name}`}
            value={shownIndex}
            onChange={({ target }) => showFrame(target.selectedIndex)}
          >
            {frames.map(({ spec }, i) => (
              <option key={i} value={i}>
                {i + 1}. {specLabel(spec)}
              </option>
            ))}
          </select>
        )}
        {isReading && <progress aria-label={`Reading ${name}`} />}
        {(isReading || capture) && (
          <Button variant="line" onClick={close}>
            {isReading ? 'Cancel' : 'Close'}
          </Button>
        )}
        <p role="status">{status}</p>
      </div>
      {document && !capture && <SpecChoice document={document} />}
    </div>
  )
}
