import { act, screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { encodeFrame } from '../../../codec/index.ts'
import { encodeFragment } from '../../document/link-fragment.ts'
import {
  expectHex,
  expectValue,
  fillIn,
  find,
  renderApp,
  row,
  rowMenu,
  textOf,
  tree,
  type,
} from '../../testing/render-app.tsx'

// size, header (key 47, version 0, correlation id 0, client id ""), group "", one topic "" with partition 0
const SMALLEST = '0000001a 002f 0000 00000000 0000 0000 00000001 0000 00000001 00000000'
const withGroup = (groupId: string) =>
  encodeFrame({ side: 'request', apiKey: 47, version: 0, body: { groupId, topics: [] } })
const linkedRequest = (request: Uint8Array) => `#${encodeFragment({ request })}`

test('a number that does not fit is said at the field, and the bytes stay at the last good value', async () => {
  const user = await renderApp('api/OffsetDelete/')
  const path = 'body.Topics[0].Partitions[0].PartitionIndex'
  await type(user, 'request', path, '2147483648')
  // Every keystroke shows: the last that fits is 214748364.
  await waitFor(() => expect(textOf(row('request', path))).toContain('int32 holds'))
  await waitFor(() =>
    expect(within(row('request', path)).getByRole('textbox').getAttribute('aria-invalid')).toBe('true'),
  )
  await expectHex('request', SMALLEST.replace(/00000000$/, '0ccccccc'))
})

test('a nullable client id is switched to null and back', async () => {
  const user = await renderApp('api/OffsetDelete/')
  await user.click(row('request', 'header.clientId'))
  await rowMenu(user, 'request', 'header.clientId', 'Set to null')
  await expectHex('request', SMALLEST.replace('00000000 0000 0000', '00000000 ffff 0000'))
  await rowMenu(user, 'request', 'header.clientId', 'Set to empty text')
  await expectHex('request', SMALLEST)
})

test('an unknown tagged field is added by its number', async () => {
  const user = await renderApp('api/ApiVersions/?v=3')
  const tags = row('request', 'body._tags')
  await user.click(tags)
  await user.click(within(tags).getByRole('button', { name: 'Add tagged field' }))
  const form = screen.getByRole('group', { name: 'Add a tagged field' })
  await fillIn(user, within(form).getAllByRole('textbox')[0]!, '100')
  await fillIn(user, within(form).getByLabelText('hex bytes'), 'cafe')
  await user.click(within(form).getByRole('button', { name: 'Add' }))
  await expectHex('request', '00000012 0012 0003 00000000 0000 00 01 01 01 64 02 cafe')
})

test('characters that cannot be seen are shown as escapes, and edited as they are', async () => {
  const user = await renderApp(`api/OffsetDelete/?v=0${linkedRequest(withGroup('a\u202eb'))}`)
  const group = row('request', 'body.GroupId')
  await waitFor(() => expect(textOf(group)).toContain('"a\\u202eb"'))
  await user.click(group)
  await waitFor(() => expect(within(group).getByRole('textbox')).toHaveProperty('value', 'a\u202eb'))
  await waitFor(() => expect(textOf(document.body)).not.toContain('\u202e'))
})

test('several elements are added at once: a given number, or those of a JSON array', async () => {
  const user = await renderApp('api/OffsetDelete/?values=example')
  const topics = row('request', 'body.Topics')
  await rowMenu(user, 'request', 'body.Topics', 'Add several topics…')
  const form = () => within(screen.getByRole('form', { name: 'Add several topics' }))
  await fillIn(user, form().getByLabelText('How many'), '12')
  await user.keyboard('{Enter}')
  await waitFor(() => expect(textOf(topics)).toContain('14 elements'))
  await user.keyboard('{Control>}z{/Control}')
  await waitFor(() => expect(textOf(topics)).toContain('2 elements'))

  await rowMenu(user, 'request', 'body.Topics', 'Add several topics…')
  await fillIn(
    user,
    form().getByLabelText('or a JSON array'),
    '[{"name":"returns","partitions":[{"partitionIndex":4}]},{"name":"stock"}]',
  )
  await user.click(form().getByRole('button', { name: 'Add' }))
  await waitFor(() => expect(textOf(row('request', 'body.Topics[2].Partitions[0].PartitionIndex'))).toContain('4'))
  await expectValue('request', 'body.Topics[3].Name', '"stock"')

  // The keyboard alone does the same: the array is pasted where the list is.
  await user.click(find('.row-name', row('request', 'body.Topics[0].Partitions')))
  act(() => tree('request').focus())
  await navigator.clipboard.writeText('[{"partitionIndex": 7}]')
  await user.paste()
  await expectValue('request', 'body.Topics[0].Partitions[2].PartitionIndex', 'int32 7')
})
