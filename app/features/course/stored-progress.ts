/** What this browser stores of a learner's progress: two preferences, each `{ version, entries }` with an entry for each id. */
import { readPreference, writePreference } from '../../ui/preferences.ts'

const VERSION = 1

/** `course` has an entry for each unit, `exercises` one for each exercise and stage. */
type Key = 'course' | 'exercises'
type Entry = Readonly<Record<string, unknown>>
type Entries = Readonly<Record<string, Entry | null | undefined>>

/** What could not be stored, because storage is blocked or full or has a newer format. It lasts until the page is closed. */
const unstored = new Map<Key, Entries>()
const listeners = new Set<() => void>()

function parse(key: Key): { readonly version?: unknown; readonly entries?: Entries | null } {
  try {
    return (JSON.parse(readPreference(key) ?? '{}') as object | null) ?? {}
  } catch {
    return {}
  }
}

/** The values come from storage, so check their types. */
export function readEntries(key: Key): Entries {
  const { version, entries } = parse(key)
  return unstored.get(key) ?? (version === VERSION ? entries : undefined) ?? {}
}

function writeEntries(key: Key, entries: Entries): void {
  const { version } = parse(key)
  const isNewer = typeof version === 'number' && version > VERSION
  const text = JSON.stringify({ version: VERSION, entries })
  if (!isNewer) writePreference(key, text)
  if (readPreference(key) === text) unstored.delete(key)
  else unstored.set(key, entries)
  for (const listener of listeners) listener()
}

/** Reads before it writes, since another tab may have changed other entries. */
export function updateEntry(key: Key, id: string, change: Entry): void {
  const entries = readEntries(key)
  writeEntries(key, { ...entries, [id]: { ...entries[id], ...change } })
}

/** Forgets all progress, with the answers to the exercises. Returns a function that brings it back. */
export function resetProgress(): () => void {
  const before = (['course', 'exercises'] as const).map((key) => [key, readEntries(key)] as const)
  for (const [key] of before) writeEntries(key, {})
  return () => before.forEach(([key, entries]) => writeEntries(key, entries))
}

/** Also reports what other tabs store. */
export function subscribeToProgress(listener: () => void): () => void {
  listeners.add(listener)
  addEventListener('storage', listener)
  return () => {
    listeners.delete(listener)
    removeEventListener('storage', listener)
  }
}
