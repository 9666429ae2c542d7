/** The editor's words are true of the bytes that it shows. */
import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { selectionStore } from '../../document/selection.ts'
import { clickAndLoad, find, findAll, grid, renderApp, row, textOf, tree, type } from '../../testing/render-app.tsx'

const TOPIC_ID = 'body.TopicData[0].TopicId'
const VALUE = 'body.TopicData[0].PartitionData[0].Records.batch[0].records[0].value'

test('Share says that the link has a frame that was opened in the editor', async () => {
  const user = await renderApp('?paste#hex=0000001c000300090000000100046d696e650002076f72646572730001000000')
  await user.click(await screen.findByRole('button', { name: 'Open in editor' }))
  await screen.findByRole('button', { name: 'Values: yours' })
  await clickAndLoad(screen.getByRole('button', { name: 'Share' }))
  await screen.findByText(/The link opens version 9 with your request/)
})

test('the id of an example topic has its name, and the zero id is called so', async () => {
  await renderApp('api/Produce/?v=13&values=example')
  expect(textOf(row('request', TOPIC_ID))).toContain('vC5xQ0gMTWGnWl1KsLr4Wg orders')
  const user = await renderApp('api/Produce/?v=13')
  expect(textOf(row('request', TOPIC_ID))).toContain('AAAAAAAAAAAAAAAAAAAAAA the zero ID')
  // A line for the name would make the row grow.
  await user.click(find('.row-value', row('request', TOPIC_ID)))
  expect(findAll('.row-topic', row('request', TOPIC_ID))).toEqual([])
})

test('a nullable type says so, and an old value keeps its minus', async () => {
  const user = await renderApp('api/Produce/?v=8&values=example')
  expect(find('.row-type', row('request', 'body.TransactionalId')).title).toBe('string, nullable')
  await type(user, 'request', 'body.Acks', '1')
  await waitFor(() => expect(textOf(find('.row-was'))).toBe('was -1'))
  expect(findAll('.row-was s')).toEqual([])
  expect(textOf(find('.row-type', row('request', 'body.Acks')))).toBe('int16')
})

test('an element names the tag buffer that has no row', async () => {
  await renderApp('api/Metadata/?v=9&values=example')
  expect(textOf(row('request', 'body.Topics[0]'))).toContain('Ends with tagged_fields: none.')
  await renderApp('api/Metadata/?v=8&values=example')
  expect(textOf(row('request', 'body.Topics[0]'))).not.toContain('tagged_fields')
})

test.each([tree, grid])('the wheel ends the preview of a row', async (findView) => {
  await renderApp('api/Metadata/?v=9&values=example')
  fireEvent.mouseMove(row('request', 'body.Topics'))
  expect(selectionStore.getState().hovered?.path).toBe('body.Topics')
  fireEvent.wheel(findView('request'))
  expect(selectionStore.getState().hovered).toBeNull()
})

test('a value that is no JSON any more is edited as text', async () => {
  const user = await renderApp('api/Produce/?v=9&values=example')
  await user.click(find('.row-value', row('request', VALUE)))
  const format = (): HTMLSelectElement => within(row('request', VALUE)).getByRole('combobox', { name: 'Format' })
  expect(format().value).toBe('JSON')
  await user.keyboard('{Control>}a{/Control}hello world')
  await waitFor(() => expect(format().value).toBe('text'))
  expect(screen.getByRole<HTMLTextAreaElement>('textbox', { name: 'value as text' }).value).toBe('hello world')
})
