import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { exampleFrame, getApi } from '../../../codec/index.ts'
import { encodeFragment } from '../../document/link-fragment.ts'
import {
  choose,
  clickAndLoad,
  expectText,
  fillIn,
  find,
  more,
  renderApp,
  row,
  textOf,
  type,
} from '../../testing/render-app.tsx'
import { withOwnSecrets } from '../../../codec/testdata/planted-secrets.ts'

const HEX = '00000010001200000000000100066d792d617070'
const dialog = (): HTMLElement => document.querySelector('[role=dialog]')!
const link = (): string => within(dialog()).getByRole<HTMLInputElement>('textbox').value

/** A part that suspends needs an awaited `act`. */
const click = (element: HTMLElement): Promise<boolean> => act(() => Promise.resolve(fireEvent.click(element)))

async function press(...names: string[]): Promise<void> {
  for (const name of names) await click(await waitFor(() => within(dialog()).getByRole('button', { name })))
}

const findPreview = (): Promise<HTMLElement> => within(dialog()).findByRole('region', { name: 'Preview' })

test('a pasted frame is shared as a picture', async () => {
  const user = await renderApp(`?paste#hex=${HEX}`)
  await user.click(await screen.findByRole('button', { name: 'Share' }))
  await press('Picture')
  expect((await findPreview()).textContent).toContain('"my-app"')
})

test.each([
  ['AlterUserScramCredentials', 'SaltedPassword', '9f 2c 41'],
  ['SaslAuthenticate', 'AuthBytes', '00 61 6c 69 63 65'],
])('pictures of %s hide what is secret, and links that have it say so', async (name, field, secret) => {
  const request = withOwnSecrets(exampleFrame(getApi(name)!, 'request', 0))
  const user = await renderApp(`api/${name}/?v=0&side=request&at=header.clientId#${encodeFragment({ request })}`)
  await screen.findByText('Show secrets')
  await user.click(screen.getByRole('tab', { name: 'Response' }))
  await user.click(screen.getByRole('tab', { name: 'Request' }))
  await click(screen.getByLabelText('Share'))
  await press('Picture', 'Request')
  const { textContent } = await findPreview()
  expect(textContent).toContain(field)
  expect(textContent).toContain('** **')
  expect(textContent).not.toContain(secret)
  await press('Link')
  expect(dialog().textContent).not.toContain('hold a password or a token')
  await press('Close')

  await type(user, 'request', 'header.clientId', 'other')
  await user.keyboard('{Enter}')
  await click(screen.getByLabelText('Share'))
  const masked = await waitFor(link)
  expect(dialog().textContent).not.toContain('hold a password or a token')
  await press('Include secrets')
  expect(link()).not.toBe(masked)
  expect(dialog().textContent).toContain('hold a password or a token')
  await press('Embed')
  expect(dialog().textContent).toContain('hold a password or a token')
})

test.each([
  ['api/Heartbeat/?side=response&tab=response', /^Heartbeat v\d+ response/, 'present=response'],
  [`?paste#hex=${HEX}`, /^ApiVersions v0 request/, 'present'],
])('the menu of %s presents the frame that is shown', async (url, title, parameter) => {
  const user = await renderApp(url)
  await choose(user, await screen.findByLabelText('More actions'), 'Present')
  await screen.findByRole('dialog', { name: title })
  await waitFor(() => expect(location.search.split(/[?&]/)).toContain(parameter))
})

test('the caption of a worksheet loses its answers and keeps what was added, and the key gets them back', async () => {
  const user = await renderApp(`?paste#hex=${HEX}`)
  await user.click(await screen.findByRole('button', { name: 'Share' }))
  await press('Picture')
  const preview = await findPreview()
  await user.type(within(dialog()).getByRole('textbox', { name: 'Caption' }), ' (week 2)')
  const key = preview.textContent
  const values = within(dialog()).getByRole('checkbox', { name: 'Values' })
  await click(values)
  expect(preview.textContent).toContain('Worksheet: request (week 2)')
  expect(preview.textContent).not.toMatch(/my-app|ApiVersions/)
  await click(values)
  expect(preview.textContent).toBe(key)
})

test('blanks, look and caption are still there when the dialog is opened again', async () => {
  const user = await renderApp(`?paste#hex=${HEX}`)
  await user.click(await screen.findByRole('button', { name: 'Share' }))
  await press('Picture', '32 bits per row')
  await click(within(dialog()).getByRole('checkbox', { name: 'Values' }))
  await user.type(within(dialog()).getByRole('textbox', { name: 'Caption' }), ' (week 2)')
  const sheet = (await findPreview()).textContent
  await press('Close')
  await click(screen.getByRole('button', { name: 'Share' }))
  await press('Picture')
  expect((await findPreview()).textContent).toBe(sheet)
})

test('a typed caption stays with its comparison', async () => {
  const user = await renderApp('api/Heartbeat/?v=4&values=example')
  const openCaption = async (): Promise<HTMLInputElement> => {
    await clickAndLoad(screen.getByRole('button', { name: 'Share' }))
    await press('Picture')
    return within(dialog()).findByRole('textbox', { name: 'Caption' })
  }
  const compare = async (): Promise<HTMLInputElement> => {
    await more(user, 'Compare with', 'Another version')
    await screen.findByText('Compare', { selector: 'h1' })
    return openCaption()
  }
  await fillIn(user, await compare(), 'Week 2')
  await user.keyboard('{Escape}')
  expect((await openCaption()).value).toBe('Week 2')
  await user.keyboard('{Escape}')
  // A load of the page would forget all captions.
  await waitFor(() => expect(dialog()).toBeNull())
  await user.keyboard('/')
  await waitFor(() => find('.search-list'))
  await user.keyboard('SyncGroup')
  await user.click((await within(find('.search-list')).findAllByRole('option', { name: /SyncGroup/ }))[0]!)
  await expectText(() => find('h1'), 'SyncGroup')
  expect((await compare()).value).toMatch(/^SyncGroup/)
})

test('Share begins with a part only if that was selected on purpose', async () => {
  const user = await renderApp('api/Heartbeat/?v=4&values=example')
  const expectFirst = async (name: string): Promise<void> => {
    await clickAndLoad(screen.getByLabelText('Share'))
    await press('Embed')
    const parts = await within(dialog()).findByRole('group', { name: 'What to share' })
    expect(textOf(within(parts).getByRole('button', { pressed: true }))).toBe(name)
    await press('Close')
  }
  await type(user, 'request', 'body.GroupId', 'other')
  await expectText(() => row('request', 'size'), '79')
  await user.keyboard('{Tab}')
  await expectFirst('Request')
  await type(user, 'request', 'body.MemberId', 'abc')
  await expect.poll(() => location.href).toMatch(/MemberId/)
  await expectFirst('Request')
  await user.click(find('.row-name', row('request', 'body.GroupId')))
  await expectFirst('Request')
  await clickAndLoad(screen.getByLabelText('Share'))
  await press('Picture')
  const highlight = await within(dialog()).findByRole('combobox', { name: 'Highlight' })
  expect(textOf(within(highlight).getByRole('option', { selected: true }))).toMatch(/^GroupId/)
})
