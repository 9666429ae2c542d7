import { readFileSync } from 'node:fs'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { StoredConversation } from '../../../codec/index.ts'
import { ConversationReader } from './conversation-reader.ts'
import { ListAnalysis } from './list-analysis.ts'
import { OverviewRun } from './overview-run.ts'
import { ShownList } from './shown-list.ts'
import { pause } from './time-slices.ts'
import { storedFile } from './stored-inputs.ts'

const sample = (name: string): File =>
  new File([readFileSync(new URL(`../../../public/captures/samples/${name}`, import.meta.url))], name)

afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
})

describe('an overview that takes 10 ms', () => {
  async function watched(phase: 'reading' | 'searching') {
    const stored = new StoredConversation()
    const analysis = new ListAnalysis(stored)
    await stored.addAll([storedFile(sample('first-steps.pcap'))], {})
    const shown = new ShownList({
      stored,
      analysis,
      known: () => Infinity,
      isComplete: () => true,
      more: pause,
      onFiltered: vi.fn(),
      onFailure: vi.fn(),
    })
    shown.grow()
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
    const emit = vi.fn(() => vi.advanceTimersByTime(10))
    const state = { isFinal: false }
    const run = new OverviewRun(
      analysis.inspection,
      shown,
      emit,
      () => state.isFinal,
      () => phase === 'searching',
    )
    const countRunsAfter = async (ms: number) => {
      vi.advanceTimersByTime(ms)
      await pause()
      return emit.mock.calls.length
    }
    run.watch(true)
    expect(await countRunsAfter(0)).toBe(1)
    return { run, state, countRunsAfter }
  }

  it.each([
    ['reading', 40],
    ['searching', 200],
  ] as const)('is repeated in the phase %s after %i ms', async (phase, restMs) => {
    const { run, countRunsAfter } = await watched(phase)
    run.update()
    expect(await countRunsAfter(restMs - 1)).toBe(1)
    expect(await countRunsAfter(1)).toBe(2)
  })

  it('is repeated at once when the search has ended', async () => {
    const { run, state, countRunsAfter } = await watched('searching')
    state.isFinal = true
    run.update()
    expect(await countRunsAfter(0)).toBe(2)
  })
})

describe('a search that takes 1 ms for each frame', () => {
  /** The times between its reports. */
  async function measureIntervals(filter: string) {
    const search = vi.spyOn(ListAnalysis.prototype, 'search')
    vi.spyOn(performance, 'now').mockImplementation(() => search.mock.calls.length)
    const times = new Set<number>()
    const reader = new ConversationReader((reply) => {
      if ('state' in reply && reply.state.phase === 'searching') times.add(performance.now())
    })
    await reader.open(
      Array.from({ length: 8 }, () => sample('rebalance.pcap')),
      filter,
    )
    expect(times.size).toBeGreaterThan(2)
    return [...times].slice(1).map((time, i) => time - [...times][i]!)
  }

  it('is reported every 500 ms', async () => {
    expect(Math.min(...(await measureIntervals('')))).toBeGreaterThanOrEqual(500)
  })

  it('is reported more often with a filter, whose rows depend on it', async () => {
    expect(Math.max(...(await measureIntervals('error')))).toBeLessThan(500)
  })
})
