import { screen, waitFor } from '@testing-library/react'
import { expect, test } from 'vitest'
import { choose, expectHex, hex, renderApp, row, textOf, type, valuesMenu } from '../../testing/render-app.tsx'

test('presets fill a side: nulls, example values, and the smallest again', async () => {
  const user = await renderApp('api/Metadata/?v=1')
  const smallest = hex('request')
  const fill = (name: string) => choose(user, valuesMenu(), 'Fill only this side', name)
  await fill('Nulls')
  // No topics at all: the array is null.
  await expectHex('request', '0000000e 0003 0001 00000000 0000 ffffffff')
  await fill('Example')
  await waitFor(() => expect(textOf(row('request', 'body.Topics[0].Name'))).toContain('"orders"'))
  await fill('Smallest')
  await expectHex('request', smallest)
})

test("Kafka's defaults are a preset, and undo brings back what was there", async () => {
  const user = await renderApp('api/Fetch/?v=7')
  const smallest = hex('request')
  await choose(user, valuesMenu(), 'Kafka’s defaults')
  await waitFor(() => expect(textOf(row('request', 'body.ReplicaId'))).toContain('-1'))
  await waitFor(() => expect(textOf(row('request', 'body.MaxBytes'))).toContain('2147483647'))
  await waitFor(() => expect(textOf(row('request', 'body.SessionEpoch'))).toContain('-1'))
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  await expectHex('request', smallest)
})

test('a frame that was opened in the editor is where undo stops, and where Reset returns', async () => {
  const frame = '0000001c000300090000000100046d696e650002076f72646572730001000000'
  const user = await renderApp(`?paste#hex=${frame}`)
  await user.click(await screen.findByRole('button', { name: 'Open in editor' }))
  await screen.findByRole('button', { name: 'Values: yours' })
  await user.keyboard('{Control>}z{/Control}')
  await expectHex('request', frame)
  await type(user, 'request', 'body.Topics[0].Name', 'abc')
  await choose(user, await screen.findByRole('button', { name: 'Values: yours edited' }), 'Reset my edits')
  await expectHex('request', frame)
})

test('Error responds to the edited request, leaves it alone, and is one step of undo', async () => {
  const user = await renderApp('api/DeleteGroups/?v=0&values=example')
  await type(user, 'request', 'header.correlationId', '258')
  await type(user, 'request', 'body.GroupsNames[0]', 'ab')
  const [request, response] = [hex('request'), hex('response')]
  await choose(user, valuesMenu(), 'Error')
  await waitFor(() => expect(hex('response')).toMatch(/^.{8}00000102.{16}0002616200[^0]/))
  expect(hex('request')).toBe(request)
  expect(valuesMenu().getAttribute('aria-label')).toBe('Values: error edited')
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  await expectHex('response', response)
  expect(hex('request')).toBe(request)
})

test('Error says that a request has nothing that can fail, and changes nothing', async () => {
  const user = await renderApp('api/Metadata/?v=1')
  await choose(user, valuesMenu(), 'Nulls')
  const before = [hex('request'), hex('response')]
  await choose(user, valuesMenu(), 'Error')
  await screen.findAllByText(/nothing that can fail/)
  expect([hex('request'), hex('response')]).toEqual(before)
})
