/** What a walk remembers does not grow with the frame. */
import { expect, it } from 'vitest'
import { grammarOf } from './grammar.ts'
import { MAX_RECORDED_SLOTS, Walk } from './walk.ts'

it('reads a huge frame to its end, but records only its start', { tags: 'landing' }, () => {
  const spec = { format: 'body', side: 'response', apiKey: 18, version: 0 } as const
  const count = MAX_RECORDED_SLOTS / 2
  const bytes = new Uint8Array(6 + 6 * count)
  new DataView(bytes.buffer).setInt32(2, count)
  const trail: Walk[] = []
  const fits = new Walk({ bytes, spec, maxPenalty: Infinity, steps: 0 }, [], grammarOf(spec), 0, 0).finish(trail)
  expect([fits, trail.length]).toEqual([true, MAX_RECORDED_SLOTS])
})
