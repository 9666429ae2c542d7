import { act, screen, waitFor, within } from '@testing-library/react'
import type { UserEvent } from '@testing-library/user-event'
import { beforeEach, expect, test } from 'vitest'
import { selectionStore } from '../../document/selection.ts'
import {
  expectHex,
  expectText,
  expectValue,
  find,
  findAll,
  giveGridsSize,
  grid,
  hex,
  paths,
  renderApp,
  row,
  shownExchange,
  textOf,
  unfold,
} from '../../testing/render-app.tsx'

const CLIENT = 'header.clientId'
const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const bar = () => find('.writing-bar')

beforeEach(giveGridsSize)

const unfoldHeader = (user: UserEvent) => unfold(user, 'request', 'header')

/** Selects a field in the tree and goes on in the bytes, with the caret on its content. */
async function enterAt(user: UserEvent, path: string) {
  if (path === CLIENT && !paths('request').includes(path)) await unfoldHeader(user)
  await user.click(find('.row-name', row('request', path)))
  act(() => grid('request').focus())
}

/** Selects the bytes of a row with Shift and the arrow key. */
async function selectBytesOf(user: UserEvent, path: string) {
  await enterAt(user, path)
  const { layout } = shownExchange().request.store.getState()
  const size = layout.end(layout.row(path)) - layout.start(layout.row(path))
  await user.keyboard(`{Shift>}${'{ArrowRight}'.repeat(size - 1)}{/Shift}`)
}

test('hexadecimal digits write over the bytes, the tree follows each key, and one undo takes all back', async () => {
  const user = await renderApp('api/OffsetDelete/?values=example')
  const before = hex('request')
  await enterAt(user, CLIENT)
  await user.keyboard('64')
  await expectValue('request', CLIENT, 'dhop-1')
  await user.keyboard('65736b')
  await expectValue('request', CLIENT, 'desk-1')
  await expectText(() => row('request', CLIENT), 'was "shop-1"')
  await waitFor(() => expect(findAll('.mark-old').map(textOf)).toEqual(['73', '68', '6f', '70']))
  await expectText(bar, 'Overwriting: 4 bytes')
  await user.keyboard('{Control>}z{/Control}')
  await expectHex('request', before)
  expect(screen.getByRole('button', { name: 'Undo' })).toHaveProperty('disabled', true)
})

test('inserted and deleted bytes change lengths, and Escape takes back what was written', async () => {
  const user = await renderApp('api/OffsetDelete/?values=example&tree=every')
  const before = hex('request')
  await enterAt(user, 'body.GroupId')
  await user.keyboard('i')
  await user.keyboard('6d79')
  await expectValue('request', 'body.GroupId', '"myshop"')
  await waitFor(() => expect(textOf(row('request', 'size'))).toContain('66'))
  await waitFor(() => expect(textOf(bar())).toContain('Lengths follow'))
  await user.keyboard('{Backspace}')
  await expectValue('request', 'body.GroupId', '"mshop"')
  await user.keyboard('{Delete}')
  await expectValue('request', 'body.GroupId', '"mhop"')
  await user.keyboard('{Escape}')
  await expectHex('request', before)
})

test('text is written with T, and an element that is deleted is no longer counted', async () => {
  const user = await renderApp('api/OffsetDelete/?values=example')
  await enterAt(user, CLIENT)
  await user.keyboard('t')
  await user.keyboard('cafe')
  await expectValue('request', CLIENT, '"cafe-1"')
  await user.keyboard('{Escape}')
  await user.keyboard('{Escape}')
  await selectBytesOf(user, 'body.Topics[1]')
  await user.keyboard('{Delete}')
  await waitFor(() => expect(textOf(row('request', 'body.Topics'))).toContain('1 element'))
})

test('a checksum follows, or stays as it was; one that is written over stays until it is fixed', async () => {
  const user = await renderApp('api/Produce/?v=9&values=example')
  await unfold(user, 'request', BATCH)
  const crc = row('request', `${BATCH}.crc`)
  await waitFor(() => expect(textOf(crc)).toContain('matches'))
  await enterAt(user, `${BATCH}.records[0].value`)
  await user.keyboard('5b')
  await waitFor(() => expect(textOf(bar())).toContain('The checksum follows'))
  await waitFor(() => expect(textOf(crc)).toContain('matches'))
  await user.click(within(bar()).getByRole('button', { name: 'Leave it as it was' }))
  await waitFor(() => expect(textOf(crc)).not.toContain('matches'))
  await user.keyboard('{Escape}')
  await waitFor(() => expect(textOf(crc)).toContain('matches'))

  await enterAt(user, `${BATCH}.crc`)
  await user.keyboard('00')
  await waitFor(() => expect(textOf(crc)).not.toContain('matches'))
  await enterAt(user, `${BATCH}.records[0].value`)
  await user.keyboard('5b')
  await waitFor(() => expect(textOf(crc)).not.toContain('matches'))
  await user.click(screen.getByRole('button', { name: 'Apply fix' }))
  await waitFor(() => expect(textOf(crc)).toContain('matches'))
  await expectValue('request', `${BATCH}.records[0].value`, '["item')
})

test('where the bytes no longer decode, the tree keeps what is before the break', async () => {
  const user = await renderApp('api/OffsetDelete/?values=example&tree=every')
  await enterAt(user, 'body.Topics.length')
  await user.keyboard('7f')
  await expectValue('request', 'body.GroupId', '"shop"')
  await waitFor(() => expect(find('.mark-stop').closest('[hidden]')).toBeNull())
  await waitFor(() => expect(document.activeElement).toBe(grid('request')))
  await user.keyboard('{Escape}')
  await waitFor(() => expect(findAll('.mark-stop')).toHaveLength(0))
})

test('G goes to an offset, and says which there are', async () => {
  const user = await renderApp('api/OffsetDelete/?values=example')
  act(() => grid('request').focus())
  await user.keyboard('g')
  await user.keyboard('fff')
  await waitFor(() => expect(textOf(find('.grid-bar'))).toContain('from 0 to 43'))
  await user.keyboard('{Control>}a{/Control}')
  await user.keyboard('16')
  await user.keyboard('{Enter}')
  await waitFor(() => expect(row('request', 'body.GroupId').getAttribute('aria-selected')).toBe('true'))
  await waitFor(() => expect(document.activeElement).toBe(grid('request')))
  await user.keyboard('53')
  await expectValue('request', 'body.GroupId', '"Shop"')
})

for (const [api, version, path] of [
  ['OffsetDelete', 0, 'body.GroupId'],
  ['JoinGroup', 5, 'body.MemberId'],
  ['JoinGroup', 9, 'body.MemberId'],
  ['Produce', 9, 'body.TransactionalId'],
] as const)
  test(`text goes into an empty field: ${path} of ${api} v${version}`, async () => {
    const user = await renderApp(`api/${api}/?v=${version}`)
    await enterAt(user, path)
    await user.keyboard('I')
    await user.keyboard('t')
    await user.keyboard('ab')
    await expectValue('request', path, '"ab"')
    await waitFor(() => expect(textOf(bar())).toContain('Lengths follow'))
  })

test('Backspace takes back a digit', async () => {
  const user = await renderApp('api/OffsetDelete/?values=example')
  const before = hex('request')
  await enterAt(user, 'body.GroupId')
  await user.keyboard('{ArrowRight}')
  for (const mode of ['over', 'between']) {
    if (mode === 'between') await user.keyboard('i')
    await user.keyboard('4')
    await waitFor(() => expect(hex('request')).not.toBe(before))
    await user.keyboard('{Backspace}')
    await expectHex('request', before)
  }
})

test.each([
  ['76{Backspace}77', 'whop'],
  ['414243{Backspace}{Backspace}', 'Ahop'],
  ['41424{Backspace}{Backspace}43', 'ACop'],
  ['tAé{Backspace}B', 'ABop'],
  ['{ArrowRight}{Backspace}41', 'Ahop'],
  ['i41i42{Backspace}', 'Ashop'],
])('while overwriting, Backspace restores and steps back: %s', async (keys, value) => {
  const user = await renderApp('api/OffsetDelete/?values=example')
  await enterAt(user, 'body.GroupId')
  await user.keyboard(keys)
  await expectValue('request', 'body.GroupId', `"${value}"`)
})

test('a selection in the tree ends the range in the grid', async () => {
  const user = await renderApp('api/OffsetDelete/?values=example')
  await enterAt(user, CLIENT)
  await user.keyboard('{Shift>}{ArrowRight}{ArrowRight}{/Shift}')
  await enterAt(user, 'body.GroupId')
  await user.keyboard('{Delete}')
  await expectValue('request', 'body.GroupId', '"hop"')
})

test('a bracket that needs Option and Shift goes to the next field, and selects no range', async () => {
  const user = await renderApp('api/OffsetDelete/?values=example')
  await enterAt(user, CLIENT)
  await user.keyboard('{Alt>}{Shift>}]{/Shift}{/Alt}')
  expect(selectionStore.getState()).toMatchObject({ selected: { path: 'body.GroupId' }, range: null })
})

test('where keys are text, what is pasted is text, and Backspace takes away whole characters', async () => {
  const user = await renderApp('api/OffsetDelete/?values=example')
  await enterAt(user, CLIENT)
  await user.keyboard('t')
  await navigator.clipboard.writeText('cafe')
  await user.paste()
  await expectValue('request', CLIENT, '"cafe-1"')
  await user.keyboard('{Insert}')
  await navigator.clipboard.writeText('é😀')
  await user.paste()
  for (const value of ['cafeé😀-1', 'cafeé-1', 'cafe-1', 'caf-1']) {
    await expectValue('request', CLIENT, `"${value}"`)
    await user.keyboard('{Backspace}')
  }
})

test('a short paste is read as typed hex is', async () => {
  const user = await renderApp('api/OffsetDelete/?values=example')
  await enterAt(user, 'header.correlationId')
  await navigator.clipboard.writeText('104, 105')
  await user.paste()
  await screen.findAllByText(/hex needs two digits per byte/)
  await navigator.clipboard.writeText('0x1')
  await user.paste()
  await expectValue('request', 'header.correlationId', String(0x01000007))
})

test('bytes go in front of the value of a record too', async () => {
  const user = await renderApp('api/Produce/?v=9&values=example')
  const value = `${BATCH}.records[0].value`
  await enterAt(user, value)
  await user.keyboard('i')
  await user.keyboard('t')
  await user.keyboard('abc')
  await waitFor(() => expect(textOf(row('request', value))).toContain('abc{'))
  await waitFor(() => expect(textOf(bar())).toContain('Lengths and the checksum follow'))
  await waitFor(() => expect(screen.queryAllByRole('button', { name: 'Apply fix' })).toHaveLength(0))
})

test('an undo within a byte takes the caret back to its first digit', async () => {
  const user = await renderApp('api/Heartbeat/?v=4&values=example')
  await enterAt(user, 'body.GroupId')
  await user.keyboard('5')
  await user.keyboard('{Control>}z{/Control}')
  await user.keyboard('41')
  await expectValue('request', 'body.GroupId', '"Ahop"')
  await user.keyboard('4243')
  await user.keyboard('{Control>}z{/Control}')
  await user.keyboard('5a')
  await expectValue('request', 'body.GroupId', '"Zhop"')
})

test('a click on the selected field takes the caret back to its start', async () => {
  const user = await renderApp('api/OffsetDelete/?values=example')
  await enterAt(user, CLIENT)
  for (let i = 0; i < 3; i++) await user.keyboard('{ArrowRight}')
  await enterAt(user, CLIENT)
  await user.keyboard('64')
  await expectValue('request', CLIENT, '"dhop-1"')
})

test('Ctrl+A selects all bytes; a list without an element has nothing to fix', async () => {
  const user = await renderApp('api/CreateTopics/?v=5&values=example')
  await selectBytesOf(user, 'body.Topics[1]')
  await user.keyboard('{Delete}')
  await waitFor(() => expect(textOf(row('request', 'body.Topics'))).toContain('1 element'))
  await waitFor(() => expect(textOf(bar())).toContain('Lengths follow'))
  await waitFor(() => expect(screen.queryAllByRole('button', { name: 'Apply fix' })).toHaveLength(0))
  const before = hex('request')
  await enterAt(user, 'body.Topics[0]')
  await user.keyboard('{Control>}a{/Control}')
  await user.keyboard('{Delete}')
  await expectHex('request', '')
  await user.keyboard('{Control>}z{/Control}')
  await expectHex('request', before)
})

test.each([
  ['41 42', 'ABop'],
  ['0x41, 0x42:43', 'ABCp'],
  ['4 1 42', 'Bhop'],
  ['i41 4,42', 'ABshop'],
])('typing %j pairs no digits across a separator', async (keys, value) => {
  const user = await renderApp('api/OffsetDelete/?values=example&tree=every')
  await enterAt(user, 'body.GroupId')
  await user.keyboard(keys)
  await expectValue('request', 'body.GroupId', `"${value}"`)
})

test.each(['0x1, 0x0, 0x2a, 0x3', '0x01 00 2a 0x3,'])('typing %j writes one byte for each literal', async (keys) => {
  const user = await renderApp('api/OffsetDelete/?values=example')
  await enterAt(user, 'header.correlationId')
  await user.keyboard(keys)
  await expectValue('request', 'header.correlationId', String(0x01002a03))
})
