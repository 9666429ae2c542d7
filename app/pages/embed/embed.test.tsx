/** What an embed shows of a frame, and where its link back to the site leads. */
import { act, render, screen, waitFor, within } from '@testing-library/react'
import { userEvent, type UserEvent } from '@testing-library/user-event'
import { expect, test } from 'vitest'
import {
  clickAndLoad,
  expectText,
  find,
  findAll,
  goTo,
  renderApp,
  showTab,
  textOf,
  tree,
} from '../../testing/render-app.tsx'
import { loadEmbed } from './embed.tsx'

const PASTED = '?embed#hex=00000010001200000000000100066d792d617070'

const linkBack = (): string => screen.getByRole('link', { name: /Open in Wirescope/ }).getAttribute('href')!

async function renderEmbed(url: string): Promise<UserEvent> {
  goTo(url)
  const Embed = await loadEmbed()
  await act(() => Promise.resolve(render(<Embed onInteractive={() => undefined} />)))
  return userEvent.setup()
}

async function typeInto(user: UserEvent, path: string, text: string): Promise<void> {
  await user.click(find(`[data-path="${path}"] .field-box`))
  await user.keyboard(`${text}{Enter}`)
}

/** Opens the editor, and there the panel of Share that has the embed's code. */
async function shareEmbed(url: string) {
  await renderApp(url)
  await clickAndLoad(screen.getByLabelText('Share'))
  const dialog = within(await waitFor(() => find('[role=dialog]')))
  await clickAndLoad(await dialog.findByRole('button', { name: 'Embed' }))
  return dialog
}

test.each([
  [PASTED, '"my-app"'],
  ['api/Produce/?v=99&embed', 'Produce has no version 99'],
])('the embed %s shows %s', async (url, text) => {
  await renderEmbed(url)
  await expectText(() => find('main.embed'), text)
})

test.each(['api/ApiVersions/?v=0&embed', PASTED])('the caption and the link of %s follow an edit', async (url) => {
  await typeInto(await renderEmbed(url), 'header.clientId', 'payments')
  await expectText(() => find('h1'), /^ApiVersions v0 request, 22 bytes$/)
  await renderApp(linkBack())
  await expectText(() => tree('request'), '"payments"')
})

test('an edited embed of the example opens beside the response of the example', async () => {
  const reader = await renderEmbed('api/Metadata/?v=1&values=example&embed')
  await typeInto(reader, 'header.clientId', 'edited-client')
  await typeInto(reader, 'header.correlationId', '4711')
  await screen.findByRole('button', { name: 'Reset' })
  const user = await renderApp(linkBack())
  await expectText(() => tree('request'), '"edited-client"')
  await showTab(user, 'Response')
  await expectText(() => tree('response'), /4711.*9092/)
})

test('a tombstone is embedded as its record, with its own legend and brackets', async () => {
  const tombstone = 'body.TopicData[0].PartitionData[0].Records.batch[0].records[3]'
  const dialog = await shareEmbed(`api/Produce/?v=9&values=example&at=${tombstone}.value`)
  const code = await dialog.findByRole<HTMLTextAreaElement>('textbox', { name: 'Code' })
  await renderEmbed(/src="(.*?)"/.exec(code.value)![1]!.replaceAll('&amp;', '&'))
  await expectText(() => find('h1'), /Record\[3\], 17 of/)
  const legend = within(screen.getByRole('list', { name: 'Legend' })).getAllByRole('listitem')
  expect(legend.map(textOf)).toEqual(['Record', 'length, then content'])
  expect(findAll('.field-bracket')).toHaveLength(2)
  expect(screen.getByRole('gridcell', { selected: true }).getAttribute('aria-label')).toMatch(/value null, length -1/)
  expect(linkBack()).toMatch(/at=[^&]*\.value#/)
})

test('an assignment is embedded without its length, and a link that names its field keeps it', async () => {
  const dialog = await shareEmbed('api/SyncGroup/?v=3&values=example&at=body.Assignments[0].Assignment')
  const href = (await dialog.findByRole('link', { name: 'Preview in a new tab' })).getAttribute('href')!
  for (const [url, first] of [
    [href, /\.version$/],
    [href.replace('&content', ''), /\.length$/],
  ] as const) {
    await renderEmbed(url)
    expect(find('.field').dataset['path']).toMatch(first)
    expect(findAll('.field-bracket.is-closing')).toHaveLength(3)
    expect(findAll('.field-bracket:not(.is-closing)')).toHaveLength(3)
  }
})
