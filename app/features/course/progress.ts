/** A learner's progress through the course: which units are done, and where Continue leads. */
import { useMemo, useSyncExternalStore } from 'react'
import { exerciseHref, type Unit, UNITS } from '../../text/course.ts'
import { readEntries, subscribeToProgress, updateEntry } from './stored-progress.ts'

/** Where a story was left. */
interface StoryPlace {
  /** The URL of the step, in its variant. */
  readonly href: string
  readonly step: number
  readonly steps: number
}

export interface UnitProgress {
  readonly unit: Unit
  readonly isDone: boolean
  /** Where to go on: an unfinished story's step, the first unsolved exercise, or else the unit's first page. */
  readonly href: string
  /** How far an unfinished unit is, such as `at step 4 of 6` or `1 solved`. */
  readonly status: string | undefined
  /** Higher for a unit that was opened later; 0 if it never was. */
  readonly visit: number
}

export interface Progress {
  /** In the order of `UNITS`. */
  readonly units: readonly UnitProgress[]
  readonly doneCount: number
  /** False for a new visitor, in the build, and in the first render over the built HTML. */
  readonly isStarted: boolean
  /** What Start or Continue opens; undefined once every unit is done. */
  readonly current: UnitProgress | undefined
  /** The ids of the solved exercises and stages. */
  readonly solved: ReadonlySet<string>
}

/** What progress depends on. The answers to the exercises are left out, so typing one renders nothing again. */
interface Snapshot {
  readonly course: ReturnType<typeof readEntries>
  readonly solved: readonly string[]
}

const NO_PROGRESS = JSON.stringify({ course: {}, solved: [] } satisfies Snapshot)

function takeSnapshot(): string {
  const exercises = readEntries('exercises')
  const solved = Object.keys(exercises).filter((id) => exercises[id]?.isSolved === true)
  return JSON.stringify({ course: readEntries('course'), solved } satisfies Snapshot)
}

function isPlaceIn(unit: Unit, place: unknown): place is StoryPlace {
  const { href, step, steps } = (place ?? {}) as Record<string, unknown>
  return typeof href === 'string' && href.startsWith(unit.href) && Number.isInteger(step) && Number.isInteger(steps)
}

function progressOf(unit: Unit, { course, solved }: Snapshot): UnitProgress {
  const { isDone, place, visit } = course[unit.id] ?? {}
  const atStart = { unit, href: unit.href, status: undefined, visit: typeof visit === 'number' ? visit : 0 }
  if (unit.exercises) {
    const unsolved = unit.exercises.filter((id) => !solved.includes(id))
    const solvedCount = unit.exercises.length - unsolved.length
    if (unsolved.length === 0 || solvedCount === 0) return { ...atStart, isDone: unsolved.length === 0 }
    return { ...atStart, isDone: false, href: exerciseHref(unsolved[0]!), status: `${solvedCount} solved` }
  }
  if (isDone === true || !isPlaceIn(unit, place)) return { ...atStart, isDone: isDone === true }
  return { ...atStart, isDone: false, href: place.href, status: `at step ${place.step} of ${place.steps}` }
}

const lastOpened = (units: readonly UnitProgress[]): UnitProgress | undefined =>
  units.filter(({ visit }) => visit > 0).sort((a, b) => b.visit - a.visit)[0]

/** The unfinished unit that was opened last. If all that were opened are done, the next one after them. */
function findCurrent(units: readonly UnitProgress[]): UnitProgress | undefined {
  const unfinished = units.filter(({ isDone }) => !isDone)
  const lastNumber = lastOpened(units)?.unit.number ?? 0
  return lastOpened(unfinished) ?? unfinished.find(({ unit }) => unit.number > lastNumber) ?? unfinished[0]
}

function toProgress(text: string): Progress {
  const snapshot = JSON.parse(text) as Snapshot
  const units = UNITS.map((unit) => progressOf(unit, snapshot))
  return {
    units,
    doneCount: units.filter(({ isDone }) => isDone).length,
    isStarted: units.some(({ isDone, status, visit }) => isDone || status !== undefined || visit > 0),
    current: findCurrent(units),
    solved: new Set(snapshot.solved),
  }
}

export const readCourseProgress = (): Progress => toProgress(takeSnapshot())

export function useProgress(): Progress {
  const snapshot = useSyncExternalStore(subscribeToProgress, takeSnapshot, () => NO_PROGRESS)
  return useMemo(() => toProgress(snapshot), [snapshot])
}

/** Notes that a unit is open, and for a story at which step. Without `place`, the one stored before stays. */
export function markOpened({ id }: Unit, place?: StoryPlace): void {
  const visit = (lastOpened(readCourseProgress().units)?.visit ?? 0) + 1
  updateEntry('course', id, place ? { visit, place } : { visit })
}

/** For units without exercises. The others are done when their exercises are solved. */
export const markDone = ({ id }: Unit): void => updateEntry('course', id, { isDone: true, place: undefined })

export const markSolved = (exercise: string): void => updateEntry('exercises', exercise, { isSolved: true })
