import { expect, test } from 'vitest'
import { getApi } from '../../../codec/index.ts'
import { createExchange } from './exchange.ts'
import { followVersion } from './follow-version.ts'
import { selectionStore } from '../../document/selection.ts'

test.each([
  [4, 18, 'since v7'],
  [4, 7, 'new in v7'],
  [6, 7, 'new in v7'],
])('a step from Fetch v%i to v%i says when SessionId came', (from, to, label) => {
  const exchange = createExchange(getApi('Fetch')!, from)
  followVersion(exchange)
  exchange.setVersion(to)
  const { layout } = exchange.request.store.getState()
  expect(exchange.store.getState().steps.request?.(layout, layout.row('body.SessionId'))?.label).toBe(label)
})

test('a step that loses a selected element names its array', () => {
  const exchange = createExchange(getApi('ListGroups')!, 4, { filling: 'example' })
  followVersion(exchange)
  selectionStore.getState().select('request', 'body.StatesFilter[0]', 'tree')
  exchange.setVersion(3)
  expect(selectionStore.getState().selected).toMatchObject({ path: 'body', note: 'v3 does not have StatesFilter.' })
  selectionStore.getState().clear()
})
