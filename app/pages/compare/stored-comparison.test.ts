import { expect, it } from 'vitest'
import { BrowserTab } from '../../testing/browser-tab.ts'
import { createMemoryStorage } from '../../testing/memory-storage.ts'
import { flushWrites } from '../../ui/flush-writes.ts'
import { type ComparisonModel, exampleOf } from './comparison.ts'

it('has the edit of the side that is not shown after a reload', async () => {
  const tab = new BrowserTab(createMemoryStorage())
  const comparison = (await tab.go('compare/')) as ComparisonModel
  comparison.show('a', exampleOf({ side: 'response', apiKey: 12, version: 3 }))
  comparison.show('b', exampleOf({ side: 'response', apiKey: 12, version: 4 }))
  await comparison.store.getState().b!.edit({ op: 'set', path: 'body.ThrottleTimeMs', value: 4660 })
  comparison.showOtherSide()
  await flushWrites()
  const reloaded = (await tab.reload()) as ComparisonModel
  reloaded.showOtherSide()
  const { layout } = reloaded.store.getState().b!.store.getState()
  expect([layout.subject.side, layout.value(layout.row('body.ThrottleTimeMs'))]).toEqual(['response', 4660])
})
