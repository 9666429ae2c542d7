/** Ctrl+Z goes through one history, wherever the focus is in the editor. */
import { act, screen, waitFor, within } from '@testing-library/react'
import type { UserEvent } from '@testing-library/user-event'
import { expect, test } from 'vitest'
import { expectHex, expectValue, find, hex, renderApp, row, type } from '../../testing/render-app.tsx'

const undo = (user: UserEvent) => user.keyboard('{Control>}z{/Control}')
const redo = (user: UserEvent) => user.keyboard('{Control>}{Shift>}Z{/Shift}{/Control}')
const typedText = (): string => (find('[data-editor]:focus') as HTMLInputElement).value

test('undo takes back text that does not fit, and nothing before it', async () => {
  const user = await renderApp('api/Heartbeat/?v=4&values=example')
  await user.click(find('.row-value', row('request', 'body.GroupId')))
  await user.keyboard('abc{Tab}')
  await expectValue('request', 'body.GroupId', '"abc"')
  const [before, generation] = [hex('request'), typedText()]
  for (const typed of ['12x', 'x']) {
    await user.keyboard(typed)
    await undo(user)
    await waitFor(() => expect(typedText()).toBe(generation))
    await expectHex('request', before)
  }
  await redo(user)
  await waitFor(() => expect(typedText()).toBe('x'))
})

test('redo returns the whole text, also if only its start fits, and Escape still cancels it', async () => {
  const user = await renderApp('api/Heartbeat/?v=4&values=example')
  const before = hex('request')
  await user.click(find('.row-name', row('request', 'body.GenerationId')))
  for (const typed of ['42x', '42']) {
    await user.keyboard(typed)
    await undo(user)
    await waitFor(() => expect(typedText()).not.toBe(typed))
    await redo(user)
    await redo(user)
    await waitFor(() => expect(typedText()).toBe(typed))
    await user.keyboard('{Escape}')
    await expectHex('request', before)
  }
})

test('undo restores a null that was typed over', async () => {
  const user = await renderApp('api/Produce/?v=9&values=example')
  const before = hex('request')
  await user.click(find('.row-value', row('request', 'body.TransactionalId')))
  await user.keyboard('tx')
  await expectValue('request', 'body.TransactionalId', '"tx"')
  await undo(user)
  await expectHex('request', before)
})

test('undo works in a list, but the search keeps its own', async () => {
  const user = await renderApp('api/Produce/?v=9&values=example')
  const codec = () => screen.getByLabelText<HTMLSelectElement>(/^Compression of/)
  await user.selectOptions(codec(), 'gzip')
  await waitFor(() => expect(hex('request')).toContain('1f8b08'))
  await user.click(find('#search'))
  await undo(user)
  await user.keyboard('{Escape}')
  expect(codec().value).toBe('1')
  act(() => codec().focus())
  await undo(user)
  await waitFor(() => expect(codec().value).toBe('0'))
})

test('Ctrl+Z in the untouched form for a tagged field undoes the last edit', async () => {
  const user = await renderApp('api/Heartbeat/?values=example&tree=every')
  const example = hex('request')
  await type(user, 'request', 'body.GroupId', 'abc')
  await user.click(within(row('request', 'header._tags')).getByRole('button', { name: /^Add/ }))
  const tag = await screen.findByLabelText('Tag')
  act(() => tag.focus())
  await undo(user)
  await expectHex('request', example)
})
