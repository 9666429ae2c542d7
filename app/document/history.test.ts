import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createHistory, KEYSTROKE_PAUSE_MS, type UndoHistory, type Undoable } from './history.ts'
import { NO_FORMATS, type DocumentSource } from './source.ts'

interface Shown extends Undoable {
  /** The first byte, which identifies a state. */
  readonly at: () => number
  /** Changes the document and notes what it was. */
  readonly change: (to: number, key?: string) => void
}

function documentIn(history: UndoHistory, size = 1): Shown {
  const make = (first: number): DocumentSource => ({
    bytes: new Uint8Array(size).fill(first),
    spec: { format: 'recordset' },
    formats: NO_FORMATS,
  })
  let now = make(0)
  const document: Shown = {
    source: () => now,
    restore: (source) => (now = source),
    at: () => now.bytes[0]!,
    change(to, key) {
      history.record(document, now, key)
      now = make(to)
    },
  }
  return document
}

const undoAll = (history: UndoHistory): number => {
  let steps = 0
  while (history.undo()) steps++
  return steps
}

beforeEach(() => vi.useFakeTimers())
afterEach(() => vi.useRealTimers())

describe('a history', () => {
  it('goes back and forth through the steps of several documents in their order', () => {
    const history = createHistory()
    const [one, two] = [documentIn(history), documentIn(history)]
    one.change(1)
    two.change(5)
    one.change(2)
    const states = [[one.at(), two.at()]]
    while (history.undo()) states.push([one.at(), two.at()])
    expect(states).toEqual([
      [2, 5],
      [1, 5],
      [1, 0],
      [0, 0],
    ])
    while (history.redo()) states.pop()
    expect([states.length, one.at(), two.at()]).toEqual([1, 2, 5])
  })

  it('says what can be undone and redone', () => {
    const history = createHistory()
    const one = documentIn(history)
    const can = (): boolean[] => Object.values(history.store.getState())
    expect(can()).toEqual([false, false])
    one.change(1)
    expect(can()).toEqual([true, false])
    history.undo()
    expect(can()).toEqual([false, true])
    one.change(2)
    expect(can()).toEqual([true, false])
    expect(history.redo()).toBe(false)
    history.drop()
    expect(can()).toEqual([false, false])
  })
})

describe('keystrokes', () => {
  it('in one field are one step until there is a pause', () => {
    const history = createHistory()
    const one = documentIn(history)
    for (const to of [1, 2, 3]) {
      one.change(to, 'name')
      vi.advanceTimersByTime(KEYSTROKE_PAUSE_MS - 1)
    }
    vi.advanceTimersByTime(1)
    one.change(4, 'name')
    history.undo()
    expect(one.at()).toBe(3)
    history.undo()
    expect(one.at()).toBe(0)
  })

  it.each<[string, (history: UndoHistory, one: Shown, two: Shown) => void]>([
    ['in another field', (_, one) => one.change(2, 'other')],
    ['in another document', (_, __, two) => two.change(2, 'name')],
    [
      'after the field was left',
      (history, one) => {
        history.endRun()
        one.change(2, 'name')
      },
    ],
    [
      'after an undo',
      (history, one) => {
        one.change(9)
        history.undo()
        one.change(2, 'name')
      },
    ],
    ['of no field', (_, one) => one.change(2)],
  ])('%s are a step of their own', (_, next) => {
    const history = createHistory()
    const [one, two] = [documentIn(history), documentIn(history)]
    one.change(1, 'name')
    next(history, one, two)
    expect(undoAll(history)).toBe(2)
  })
})

describe('a group', () => {
  it('is one step, in which each document goes back to what it was first', () => {
    const history = createHistory()
    const [one, two] = [documentIn(history), documentIn(history)]
    history.group(() => {
      one.change(1)
      one.change(2)
      two.change(3)
    })
    history.undo()
    expect([one.at(), two.at(), history.undo()]).toEqual([0, 0, false])
  })

  it('without a change is no step, and ends where the change fails', () => {
    const history = createHistory()
    const one = documentIn(history)
    history.group(() => undefined)
    expect(history.store.getState().canUndo).toBe(false)
    const fail = (): never => {
      throw new Error('no')
    }
    expect(() => history.group(fail)).toThrow('no')
    one.change(1)
    expect(undoAll(history)).toBe(1)
  })
})

describe('the limits', () => {
  it('keep the newest steps', () => {
    const history = createHistory(3)
    const one = documentIn(history)
    for (const to of [1, 2, 3, 4, 5]) one.change(to)
    expect([undoAll(history), one.at()]).toEqual([3, 2])
  })

  it('count distinct bytes, and always keep one step', () => {
    const history = createHistory(100, 250)
    const one = documentIn(history, 100)
    for (const to of [1, 2, 3, 4]) one.change(to)
    expect([undoAll(history), one.at()]).toEqual([2, 2])
    const large = documentIn(history, 1000)
    large.change(1)
    large.change(2)
    expect([undoAll(history), large.at()]).toEqual([1, 1])
    const same = { ...documentIn(history, 200).source() }
    for (let i = 0; i < 5; i++) history.record(one, same)
    expect(undoAll(history)).toBe(5)
  })
})
