import { expect, it } from 'vitest'
import { readStep } from '../../../../scripts/stories/story-text.ts'

it('eager: the leader hands out the partitions', async () => {
  expect((await readStep('group/eager', 'assign')).state).toMatchInlineSnapshot(`
    [
      "*Stable 2; shipping-1 2 *orders: 0-1; shipping-2 2 *orders: 2",
    ]
  `)
})
