/** What a screen reader gets of the results that others see. */
import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { expectValue, find, renderApp, row, type } from '../testing/render-app.tsx'
import { messageStore } from '../ui/messages.ts'

const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const announced = () => messageStore.getState().announced

test('the side effects of typing are spoken once, when the field is left', async () => {
  const user = await renderApp('api/Heartbeat/?v=4')
  const { count } = announced()
  await user.click(find('.row-value', row('request', 'body.GroupId')))
  await user.keyboard('abc')
  await expectValue('request', 'body.GroupId', '"abc"')
  expect(announced().count).toBe(count)
  await user.tab()
  await waitFor(() => expect(announced().count).toBe(count + 1))
  expect(announced().text).toMatch(/^Your edit also changed: GroupId length from 0 to 3, size from \d+ to \d+\.$/)

  // Neither an edit without side effects nor a cancelled one is spoken.
  await user.keyboard('7')
  await expectValue('request', 'body.GenerationId', '7')
  await user.tab()
  await user.keyboard('x')
  await expectValue('request', 'body.MemberId', '"x"')
  await user.keyboard('{Escape}')
  await expectValue('request', 'body.MemberId', '""')
  expect(announced().count).toBe(count + 1)
})

test('those of a choice are spoken at once, and those inside a compressed batch in full', async () => {
  const user = await renderApp('api/Produce/?v=9&values=example')
  await user.selectOptions(within(row('request', BATCH)).getByRole('combobox', { name: /^Compression of/ }), 'gzip')
  await waitFor(() => expect(announced().text).toContain('crc recomputed'))
  await waitFor(() => row('request', `${BATCH}.records[0].key`).id)
  await type(user, 'request', `${BATCH}.records[0].key`, 'k')
  await user.keyboard('{Enter}')
  await waitFor(() => expect(announced().text).toMatch(/keyLength from \d+ to 1, .*crc recomputed/))
})

test('a row has its meaning, and the active one its description', async () => {
  const user = await renderApp('api/Produce/?v=9&values=example')
  const acks = screen.getByRole('treeitem', { name: /^Acks int16 -1 all in-sync replicas/ })
  await user.click(find('.row-name', acks))
  await waitFor(() => expect(acks.getAttribute('aria-description')).toBe(find('.row-description', acks).textContent))
  expect(row('request', 'body.TimeoutMs').getAttribute('aria-description')).toBeNull()
})

test('so has the cell of a table', async () => {
  const user = await renderApp('api/Metadata/?v=12&values=example&side=response')
  const path = 'body.Topics[0].Partitions[1].ErrorCode'
  await type(user, 'response', path, '29')
  await expectValue('response', path, 'ErrorCode int16 29 TOPIC_AUTHORIZATION_FAILED')
  expect(row('response', path).className).toContain('table-cell')
  await waitFor(() => expect(row('response', path).getAttribute('aria-description')).toMatch(/\w/))
})

test('a cell of the Fields view separates hex and value, and says that it has changed or is editable', async () => {
  const user = await renderApp('api/Heartbeat/?v=4&view=fields')
  await user.click(find('.field-box', screen.getByRole('gridcell', { name: /GroupId, hex 01, value "".*, editable$/ })))
  await user.keyboard('a{Enter}')
  await screen.findByRole('gridcell', { name: /GroupId, hex 02 61, value "a".*, changed, editable$/ })
  expect(screen.getByRole('gridcell', { name: /^size, hex 00 00 00 \w\w, value \d+, changed$/ })).toBeDefined()
})
