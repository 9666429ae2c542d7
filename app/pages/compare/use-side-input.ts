/**
 * Reads what is typed or dropped into one side of a comparison. The side's document has the bytes, and the input lasts
 * only while it agrees with them: while it is being read, while it holds the shown frame, or while it is half-typed
 * and nothing else has changed the frame.
 */
import { useCallback, useEffect, useEffectEvent, useRef, useState, useSyncExternalStore } from 'react'
import { useStore } from 'zustand'
import { borrowSpec, formatInputProblem, formatQuantity, sameBytes } from '../../../codec/index.ts'
import { formatsOf } from '../../document/source.ts'
import type { FoundFrame, InputResult } from '../../workers/paste-types.ts'
import { readInWorker } from '../../workers/run-job.ts'
import { type ComparisonModel, otherSlot, type Slot } from './comparison.ts'

const TYPING_PAUSE_MS = 150

/** A new object for each change, so that pasting the same text again reads it again. */
interface Draft {
  readonly input: string | File
  /** The side's bytes when it was typed. */
  readonly before: Uint8Array | undefined
  /** Whether only keystrokes have led to it from the side's frame. */
  readonly isTyped: boolean
}

interface Reading {
  readonly draft: Draft
  /** Undefined if the box is empty, or reading has failed. */
  readonly found?: InputResult
  readonly message: string
  /** The index of the frame that was chosen last. Several can have the same bytes. */
  readonly chosen: number
}

const subscribeToNothing = () => (): void => undefined

export function useSideInput(comparison: ComparisonModel, slot: Slot) {
  const document = useStore(comparison.store, (documents) => documents[slot])
  const getFrame = () => document?.store.getState()
  const frame = useSyncExternalStore(document?.store.subscribe ?? subscribeToNothing, getFrame, getFrame)
  const [draft, setDraft] = useState<Draft>()
  const [lastReading, setReading] = useState<Reading>()
  /** The last reading that changed the side's bytes. */
  const [applied, setApplied] = useState<Reading>()
  /** Whether the box has got a text that is not yet the side's frame, other than by keystrokes. */
  const isReplaced = useRef(false)
  const reading = lastReading?.draft === draft ? lastReading : undefined

  const show = (found: FoundFrame | undefined, isTyped = false): void => {
    if (!found) return
    const other = comparison.store.getState()[otherSlot(slot)]?.store.getState()
    const spec = (other && borrowSpec(found, other)) ?? found.spec
    comparison.enter(
      slot,
      { bytes: found.bytes, spec, formats: formatsOf(found), topicNames: found.topics?.names },
      isTyped,
    )
    isReplaced.current = false
  }
  const onRead = useEffectEvent((read: Draft, found: InputResult) => {
    const next = { draft: read, found, message: describeInput(found), chosen: 0 }
    setReading(next)
    const [first] = found.frames
    if (first && !(read.before && sameBytes(first.bytes, read.before))) setApplied(next)
    show(first, read.isTyped)
  })
  const isRead = reading !== undefined
  useEffect(() => {
    if (!draft || isRead) return
    const controller = new AbortController()
    const { signal } = controller
    const onError = (error: unknown): void => {
      if (!signal.aborted)
        setReading({ draft, message: error instanceof Error ? error.message : String(error), chosen: 0 })
    }
    const timer = setTimeout(
      () => void readInWorker(draft.input, undefined, { signal }).then((found) => onRead(draft, found), onError),
      TYPING_PAUSE_MS,
    )
    return () => {
      clearTimeout(timer)
      controller.abort()
    }
  }, [draft, isRead])

  const setInput = useCallback(
    (input: string | File, isKeystroke = false): void => {
      isReplaced.current ||= !isKeystroke
      const before = comparison.store.getState()[slot]?.store.getState().bytes
      const next = { input, before, isTyped: !isReplaced.current }
      setDraft(next)
      if (input === '') setReading({ draft: next, message: '', chosen: 0 })
    },
    [comparison, slot],
  )

  const frames = reading?.found?.frames ?? []
  const isShown = (found?: FoundFrame): boolean => Boolean(found && frame && sameBytes(found.bytes, frame.bytes))
  const shownIndex = reading && isShown(frames[reading.chosen]) ? reading.chosen : frames.findIndex(isShown)
  // A text with frames comes back with them, as after an undo. A half-typed one does not.
  if (reading && frames.length === 0 && frame?.bytes !== reading.draft.before) setDraft(undefined)
  const agrees = frames.length === 0 || shownIndex >= 0

  return {
    frame,
    /** Undefined if the box has to show the frame's bytes. */
    draft: agrees ? draft : undefined,
    /** Undefined until the draft has been read. */
    reading: agrees ? reading : undefined,
    /** The index of the shown frame among those that were found, or -1. */
    shownIndex,
    setInput,
    discard: (): void => setDraft(undefined),
    /** Takes back typing that changed no byte. The text before it can hold other frames too. */
    revert: (): void => {
      setDraft(applied?.draft === draft ? undefined : applied?.draft)
      setReading(applied)
    },
    showFrame: (chosen: number): void => {
      setReading(reading && { ...reading, chosen })
      show(frames[chosen])
    },
  }
}

function describeInput({ parsed, frames, refused, skippedLines = 0 }: InputResult): string {
  if (!('chunks' in parsed)) return formatInputProblem(parsed)
  const guess = frames[0]?.sure === false ? ['The API is a guess; correct it below.'] : []
  return [
    `${formatQuantity(frames.length, 'frame')}${skippedLines > 0 ? `, ${formatQuantity(skippedLines, 'line')} skipped` : ''}.`,
    ...guess,
    ...refused.slice(0, 1),
  ].join(' ')
}
