import { act, screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { encodeFrame, getApi, hexEncode } from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import { expectHex, find, hex, renderApp, row, rowMenu, textOf, type } from '../../testing/render-app.tsx'

const sideOfSwitch = (path: string, name: string): HTMLElement | null =>
  within(row('request', path)).queryByRole('button', { name })

test.each([
  ['a row', 'api/DescribeClientQuotas/?v=1&values=example', 'body.Components[0].Match', undefined],
  ['a cell', 'api/DescribeClientQuotas/?v=1&values=example', 'body.Components[1].Match', 'body.Components'],
])('typing null in %s gives text in quotes, and its switch gives null', async (place, url, path, array) => {
  const user = await renderApp(url)
  if (array) await rowMenu(user, 'request', array, 'Add component')
  await type(user, 'request', path, 'null')
  expect(row('request', path).matches('.table-cell')).toBe(place === 'a cell')
  const asText = hex('request')
  expect(asText).toContain('056e756c6c')
  expect(row('request', path).querySelector('.is-quoted')).not.toBeNull()
  expect(sideOfSwitch(path, 'text')?.getAttribute('aria-pressed')).toBe('true')
  await user.click(sideOfSwitch(path, 'null')!)
  await waitFor(() => expect(sideOfSwitch(path, 'null')?.getAttribute('aria-pressed')).toBe('true'))
  expect(hex('request')).toHaveLength(asText.length - 8)
  expect(row('request', path).querySelector('.is-quoted')).toBeNull()
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  await expectHex('request', asText)
})

test('a string that cannot be null has no switch, and quotes only while it spells null', async () => {
  const user = await renderApp('api/Heartbeat/?v=4')
  const isQuoted = (): boolean => row('request', 'body.GroupId').querySelector('.is-quoted') !== null
  await type(user, 'request', 'body.GroupId', 'null')
  expect([isQuoted(), sideOfSwitch('body.GroupId', 'null')]).toEqual([true, null])
  await type(user, 'request', 'body.GroupId', 'nullable')
  expect(isQuoted()).toBe(false)
})

function metadataRequest(count: number): string {
  const topics = Array.from({ length: count }, (_, i) => ({ name: `t${i}` }))
  const { apiKey } = getApi('Metadata')!
  return hexEncode(encodeFrame({ side: 'request', apiKey, version: 1, header: { correlationId: 1 }, body: { topics } }))
}

test.each([1, 3, 500])('Remove all leaves an array of %i empty, not null, as one step of undo', async (count) => {
  const user = await renderApp(`?paste#hex=${metadataRequest(count)}`)
  await user.click(await screen.findByRole('button', { name: 'Open in editor' }))
  await screen.findByRole('button', { name: 'Values: yours' })
  act(() => selectionStore.getState().select('request', 'body.Topics', 'link'))
  await waitFor(() => row('request', 'body.Topics'))
  await rowMenu(user, 'request', 'body.Topics', 'Remove all')
  await expectHex('request', metadataRequest(0))
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  await screen.findByRole('button', { name: 'Values: yours' })
})

test('a nullable array with elements has the switch, and no other array', async () => {
  const user = await renderApp('api/Metadata/?v=1&values=example')
  const before = hex('request')
  await user.click(find('.row-name', row('request', 'body.Topics')))
  expect(sideOfSwitch('body.Topics', 'array')?.getAttribute('aria-pressed')).toBe('true')
  await user.click(sideOfSwitch('body.Topics', 'null')!)
  await waitFor(() => expect(hex('request')).toMatch(/ffffffff$/))
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  await expectHex('request', before)

  await renderApp('api/Metadata/?v=0&values=example&side=request&at=body.Topics')
  expect(sideOfSwitch('body.Topics', 'null')).toBeNull()
})

test('in Fields, the count of a nullable array has the switch, and Delete makes it null', async () => {
  const user = await renderApp('api/Metadata/?v=1&values=example&side=request&view=fields')
  const count = (): HTMLElement => find('.field[data-path="body.Topics.length"]')
  await user.click(await waitFor(count))
  await user.keyboard('{Delete}')
  await waitFor(() => expect(textOf(count())).toContain('ff ff ff ff'))
  await user.click(within(count()).getByRole('button', { name: 'array' }))
  await waitFor(() => expect(textOf(count())).toContain('00 00 00 00'))
  // The keys stay with the field, and Enter on null makes it empty.
  await user.keyboard('{Delete}')
  await waitFor(() => expect(textOf(count())).toContain('ff ff ff ff'))
  await user.keyboard('{Enter}')
  await waitFor(() => expect(textOf(count())).toContain('00 00 00 00'))
})
