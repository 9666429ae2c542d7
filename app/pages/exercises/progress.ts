/** The solved exercises and the last answers, stored in this browser. */
import { useSyncExternalStore } from 'react'
import { decodeFrame, hasSecrets } from '../../../codec/index.ts'
import { readPreference, writePreference } from '../../ui/preferences.ts'

const KEY = 'exercises'
const VERSION = 1
export const MAX_ANSWER_LENGTH = 65_536

interface ExerciseProgress {
  readonly isSolved?: boolean
  readonly text?: string | undefined
  /** Whether the text is the whole frame, also where the exercise asks only for a gap. */
  readonly isWholeFrame?: boolean
}

interface StoredProgress {
  readonly version?: unknown
  readonly entries?: Readonly<Record<string, Readonly<Record<string, unknown>> | null>> | null
}

/** The exercises solved since the page loaded, so that their ticks show even if storage is blocked or full. */
const solvedSinceLoad = new Set<string>()
const listeners = new Set<() => void>()

function readStored(): StoredProgress {
  try {
    return (JSON.parse(readPreference(KEY) ?? '{}') as StoredProgress | null) ?? {}
  } catch {
    return {}
  }
}

export function readProgress(id: string): ExerciseProgress {
  const { version, entries } = readStored()
  const { isSolved, text, isWholeFrame } = (version === VERSION ? entries?.[id] : undefined) ?? {}
  return {
    isSolved: isSolved === true,
    text: typeof text === 'string' ? text : undefined,
    isWholeFrame: isWholeFrame === true,
  }
}

/** Reads before it writes, since another tab may have changed other entries. A newer format is left alone. */
function update(id: string, change: ExerciseProgress): void {
  const { version, entries } = readStored()
  if (typeof version === 'number' && version > VERSION) return
  const stored = version === VERSION ? entries : undefined
  writePreference(
    KEY,
    JSON.stringify({ version: VERSION, entries: { ...stored, [id]: { ...readProgress(id), ...change } } }),
  )
}

/** Stores an answer, unless it is too long or has a secret. `frame` is the frame that `text` encodes. */
export function saveAnswer(id: string, text: string | undefined, frame: Uint8Array, isWholeFrame = false): void {
  const isStored = text !== undefined && text.length <= MAX_ANSWER_LENGTH && !hasSecrets(decodeFrame(frame))
  update(id, { text: isStored ? text : undefined, isWholeFrame })
}

export function markSolved(id: string): void {
  solvedSinceLoad.add(id)
  update(id, { isSolved: true })
  for (const listener of listeners) listener()
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

export const useIsSolved = (id: string): boolean =>
  useSyncExternalStore(
    subscribe,
    () => solvedSinceLoad.has(id) || readProgress(id).isSolved === true,
    () => false,
  )
