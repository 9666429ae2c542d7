import { screen, waitFor, within } from '@testing-library/react'
import { beforeEach, expect, test, vi } from 'vitest'
import { storedDocuments } from '../../features/recent/site-storage.ts'
import {
  chooseVersion,
  expectText,
  fillIn,
  find,
  findAll,
  inspector,
  renderApp,
  row,
  textOf,
  type,
} from '../../testing/render-app.tsx'

// Without a storage, the notice of a failed save would appear at some time during a test.
beforeEach(() => {
  const add = vi.spyOn(storedDocuments, 'add').mockResolvedValue('stored')
  return () => add.mockRestore()
})

const mark = (path: string) => find('.row-step', row('request', path))

const expectSelected = (path: string) =>
  waitFor(() => {
    expect(row('request', path).getAttribute('aria-selected')).toBe('true')
    expect(new URLSearchParams(location.search).get('at')).toBe(path)
  })

test('rows that are new, gone or written in another way are marked until the next edit', async () => {
  const user = await renderApp('api/Fetch/?v=12')
  await chooseVersion(user, 13)
  await waitFor(() => expect(textOf(mark('body.Topics[0].TopicId'))).toBe('new in v13'))
  await waitFor(() => expect(textOf(mark('body.Topics[0]'))).toBe('v12 also has Topic'))
  await waitFor(() => expect(findAll('.row-step', row('request', 'body.MaxWaitMs'))).toHaveLength(0))
  await type(user, 'request', 'body.MaxWaitMs', '500')
  await waitFor(() => expect(findAll('[data-side=request] .row-step')).toHaveLength(0))

  await renderApp('api/Fetch/?v=11')
  await chooseVersion(user, 12)
  await waitFor(() => expect(textOf(mark('body.Topics'))).toBe('encoded differently from v11'))
  await waitFor(() => expect(textOf(mark('body.Topics[0].Topic'))).toBe('encoded differently from v11'))
})

test('where the selected field is gone, what came in its place is selected, and the inspector says so', async () => {
  const user = await renderApp('api/Fetch/?v=12')
  await user.click(find('.row-name', row('request', 'body.Topics[0].Topic')))
  await chooseVersion(user, 13)
  await expectSelected('body.Topics[0].TopicId')
  await waitFor(() => expect(textOf(find('.inspector-note', inspector()))).toBe('v13 has TopicId in place of Topic.'))
  await chooseVersion(user, 12)
  await expectSelected('body.Topics[0].Topic')
  await waitFor(() => expect(textOf(find('.inspector-note', inspector()))).toBe('v12 has Topic in place of TopicId.'))
  // Without a successor: what contained it.
  await user.click(find('.row-name', row('request', 'body.Topics[0].Partitions[0].LastFetchedEpoch')))
  await chooseVersion(user, 11)
  await expectSelected('body.Topics[0].Partitions[0]')
  await waitFor(() => expect(textOf(find('.inspector-note', inspector()))).toBe('v11 does not have LastFetchedEpoch.'))
})

test('undo takes back the notice of a step, and its note in the inspector', async () => {
  const user = await renderApp('api/Heartbeat/?values=example')
  await type(user, 'request', 'body.GroupInstanceId', 'i1')
  await chooseVersion(user, 2)
  await waitFor(() => expect(findAll('.notice, .inspector-note')).toHaveLength(2))
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  await waitFor(() => expect(findAll('.notice, .inspector-note')).toEqual([]))
})

test('edited values go along to another version', async () => {
  const user = await renderApp('api/OffsetFetch/?v=5')
  const group = () => row('request', 'body.GroupId')
  await user.click(group())
  await fillIn(user, within(group()).getByRole('textbox'), 'shop')
  await expectText(group, '4 bytes')
  await chooseVersion(user, 6)
  await waitFor(() => expect(within(group()).getByRole('textbox')).toHaveProperty('value', 'shop'))
  await expect.poll(() => location.href).toMatch(/v=6/)
})
