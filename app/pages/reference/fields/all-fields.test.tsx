import { screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { currentUrl } from '../../../routing/browser-history.ts'
import { fillIn, find, findAll, renderApp, textOf } from '../../../testing/render-app.tsx'
import { messageStore } from '../../../ui/messages.ts'

const count = (): string => textOf(find('.all-fields-count'))
const messages = (): string[] => findAll('.all-fields-table td:first-child').map(textOf)

test('lists the responses that a proxy must rewrite, also from its link', async () => {
  const user = await renderApp('reference/fields/')
  await user.selectOptions(screen.getByLabelText('Holds'), 'Broker address')
  await user.selectOptions(screen.getByLabelText('Side'), 'Responses')
  await user.click(screen.getByRole('button', { name: 'Copy link' }))
  const { hash } = new URL(await navigator.clipboard.readText())
  expect([hash, currentUrl().hash]).toEqual(Array(2).fill('#1.holds=broker-address&side=response'))
  await renderApp(`reference/fields/${hash}`)
  expect(count()).toBe('16 fields in 7 messages')
  const apis = ['Produce', 'Fetch', 'Metadata', 'FindCoordinator', 'DescribeCluster', 'ShareFetch', 'ShareAcknowledge']
  expect([...new Set(messages())]).toEqual(apis.map((api) => `${api}Response`))
})

test('copies all rows of a long list, and shows them on request', async () => {
  const user = await renderApp('reference/fields/')
  await fillIn(user, screen.getByLabelText('Name'), 'ErrorCode')
  const total = parseInt(count())
  expect(messages().length).toBeLessThan(total)
  await user.click(screen.getByRole('button', { name: 'Copy as CSV' }))
  expect((await navigator.clipboard.readText()).trimEnd().split('\n')).toHaveLength(1 + total)
  await user.click(screen.getByRole('button', { name: `Show all ${total} fields` }))
  expect(messages()).toHaveLength(total)
  expect(document.activeElement?.closest('.all-fields-table')).not.toBeNull()
})

test('an emptied filter leaves the URL, without a warning', async () => {
  const user = await renderApp('reference/fields/#1.name=port')
  await user.clear(screen.getByLabelText('Name'))
  expect(currentUrl().hash).toBe('')
  expect(JSON.stringify(messageStore.getState())).not.toContain('too long')
})

test.each([
  ['name=zzzz', 'No field matches these filters. Those of headers, such as correlation_id, are not listed.'],
  ['since=9.9', 'This link has an unknown value for “New since”. Choose one.'],
])('says why %s has no rows', async (input, text) => {
  await renderApp(`reference/fields/#1.${input}`)
  expect([count(), messages()]).toEqual([text, []])
})

test('the text on proxies links to their list', async () => {
  await renderApp('reference/fields/')
  await renderApp(screen.getByRole('link', { name: 'lists them' }).getAttribute('href')!)
  expect(count()).toBe('16 fields in 7 messages')
})
