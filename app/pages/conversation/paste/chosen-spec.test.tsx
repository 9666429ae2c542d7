/** What the user chooses about pasted bytes is fixed, and the rest is inferred again. */
import { fireEvent, screen, waitFor } from '@testing-library/react'
import type { UserEvent } from '@testing-library/user-event'
import { expect, it } from 'vitest'
import { API, encodeFrame, getApi, hexEncode } from '../../../../codec/index.ts'
import { find, findAll, renderApp, textOf } from '../../../testing/render-app.tsx'

const results = [{ groupId: 'glaze-workers', errorCode: 0 }]
const { apiKey: DELETE_GROUPS } = getApi('DeleteGroups')!
const frameOf = (side: 'request' | 'response', body: Parameters<typeof encodeFrame>[0]['body']): string =>
  hexEncode(encodeFrame({ side, apiKey: DELETE_GROUPS, version: 0, header: { correlationId: 7 }, body }))
const REQUEST = frameOf('request', { groupsNames: ['glaze-workers'] })
const RESPONSE = frameOf('response', { results })
const BODY = RESPONSE.slice(16)
const NOISE = '9f31c4e27b05d8a6f1e93c70b2845de6a1c7f3089be45d12c6a7'

const list = (name: string | RegExp): HTMLSelectElement => screen.getByRole('combobox', { name })
const question = (): HTMLSelectElement => list(/^Which API/)
const expectTitle = (title: string | RegExp) => waitFor(() => expect(textOf(find('h1'))).toMatch(title))
const listChosen = (): (string | null)[] =>
  findAll('.spec [aria-description="chosen"]').map((one) => one.getAttribute('aria-label'))

async function paste(text: string): Promise<UserEvent> {
  const user = await renderApp('?paste')
  fireEvent.change(screen.getByRole('textbox', { name: 'Bytes in any form' }), { target: { value: text } })
  await screen.findByRole('group', { name: 'Verdict' })
  return user
}

async function pasteAndChange(text: string): Promise<UserEvent> {
  const user = await paste(text)
  await user.click(screen.getByRole('button', { name: 'Change' }))
  return user
}

it('finds the side, version and layout of a chosen API, whatever was chosen and taken back before', async () => {
  const user = await pasteAndChange(BODY)
  const guess = textOf(find('h1'))
  await user.selectOptions(list('API'), String(DELETE_GROUPS))
  await expectTitle(/^DeleteGroups response v[01]$/)
  expect([list('Decode as').value, listChosen()]).toEqual(['body', ['API']])
  await user.selectOptions(list('Version'), '2')
  await expectTitle(/ v2$|^Not recognised$/)
  expect(listChosen()).toEqual(['API', 'Version'])
  await user.selectOptions(list('Version'), 'Detect automatically')
  await expectTitle(/^DeleteGroups response v[01]$/)
  await user.selectOptions(list('API'), 'Detect automatically')
  await expectTitle(guess)
  expect(listChosen()).toEqual([])
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  await expectTitle(/^DeleteGroups response v[01]$/)
})

it('keeps the API and version of a request when the layout of its response is chosen', async () => {
  const user = await paste(`${REQUEST}\n${RESPONSE}`)
  await user.click(screen.getByRole('tab', { name: /^Response/ }))
  await user.click(screen.getByRole('button', { name: 'Change' }))
  await user.selectOptions(list('Decode as'), 'header+body')
  await screen.findByRole('button', { name: 'Reset' })
  expect(['Side', 'API', 'Version'].map((name) => list(name).value)).toEqual(['response', String(DELETE_GROUPS), '0'])
  expect(listChosen()).toEqual(['Decode as'])
})

it('says that the text names the API, and keeps that API while it fits a choice', async () => {
  const user = await pasteAndChange(`deleteGroupsResponse = "${BODY}"`)
  await screen.findByText('Decoded as DeleteGroups because the surrounding text names that API.')
  await user.selectOptions(list('Side'), 'response')
  await screen.findByRole('button', { name: 'Reset' })
  expect([list('API').value, list('API').getAttribute('aria-description')]).toEqual([
    String(DELETE_GROUPS),
    'from the text',
  ])
})

it('infers the version again when the bytes of a chosen API are retyped', async () => {
  const user = await pasteAndChange('0000000a00000007000000000000')
  await user.selectOptions(list('API'), String(API.Heartbeat))
  await expectTitle(/^Heartbeat response v[123]$/)
  const value = '0000000c000000070000000000000000'
  fireEvent.change(screen.getByRole('textbox', { name: 'Bytes in any form' }), { target: { value } })
  await expectTitle('Heartbeat response v4')
})

it('asks for the API of bytes that fit nothing, blames no byte, and says if the answer does not fit', async () => {
  const user = await paste(NOISE)
  await expectTitle('Not recognised')
  expect(textOf(find('.verdict p'))).toBe('Not recognised. The bytes may still be valid.')
  expect(findAll('.tree, .verdict-fix, .text-editor u, .diagnosis, .legend li')).toEqual([])
  await user.selectOptions(question(), String(API.Metadata))
  await screen.findByText('No version of Metadata fits these bytes.')
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  expect([question().value, screen.queryByText(/^No version/)]).toEqual(['', null])
})

it('says "edited" from an edit until its undo', async () => {
  const user = await paste('0000001d000300090000000100046d696e650002076f72646572730001000000')
  expect(screen.queryByText('edited')).toBeNull()
  await user.click(await screen.findByRole('button', { name: 'Apply fix' }))
  await screen.findByText('edited')
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  expect(screen.queryByText('edited')).toBeNull()
})
