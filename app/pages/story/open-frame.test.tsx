import { act, screen, waitFor, within } from '@testing-library/react'
import { expect, it } from 'vitest'
import { selectionStore } from '../../document/selection.ts'
import { expectToContain } from '../../testing/expect-text.ts'
import { clickAndLoad, find, findAll, hex, renderApp, valuesMenu } from '../../testing/render-app.tsx'

async function openStep() {
  const user = await renderApp('learn/group/#assign')
  return { user, panel: await waitFor(() => find('#assign.is-current')) }
}

it('"Open the whole frame" brings request and response, with the field of the step selected', async () => {
  const { user, panel } = await openStep()
  const link = within(panel).getAllByRole('link', { name: 'Open the whole frame' })[0]!
  const recorded = link
    .getAttribute('href')!
    .replace(/.*hex=/, '')
    .split('%0A')
  await user.click(link)
  await waitFor(() => expect([hex('request'), hex('response')]).toEqual(recorded))
  await waitFor(() => expect(selectionStore.getState().selected?.path).toMatch(/^body\.Assignments\[0\]/))
  expect(valuesMenu().getAttribute('aria-label')).toBe('Values: yours')
})

it('a value of the state opens its field, and a cell its record', async () => {
  const user = await renderApp('learn/replication/#high-watermark')
  const open = async (name: RegExp, url: RegExp): Promise<void> => {
    await user.click(await waitFor(() => within(find('#high-watermark.is-current')).getByRole('button', { name })))
    await waitFor(() => expect(location.href).toMatch(url))
    await expectToContain('.pane.is-current .tree', '"order-1001"')
  }
  await open(/^high watermark 1, was 0/, /api\/Fetch\/.*side=response.*at=[^&]*HighWatermark/)
  act(() => history.back())
  await open(/^Offset 0: order-1001/, /at=[^&]*batch/)
})

it('links to APIs open their examples', async () => {
  await openStep()
  const links = findAll('.story-page a[href^="api/"]').map((link) => link.getAttribute('href')!)
  expect(links).toContain('api/SyncGroup/?values=example')
  expect(links.filter((href) => !href.includes('values=example'))).toEqual([])
})

it('Share in the top bar has the link to the step, and its frame as a picture', async () => {
  await openStep()
  await clickAndLoad(screen.getByRole('button', { name: 'Share' }))
  const dialog = within(await screen.findByRole('dialog', { name: 'Share' }))
  expect(dialog.getByRole<HTMLInputElement>('textbox', { name: 'Link' }).value).toMatch(/learn\/group\/#assign$/)
  expect(dialog.getByRole('button', { name: 'Picture' })).toBeDefined()
})

it.each([
  ['transaction/#marker', ['Story', 'Partition payments-0']],
  ['group/#assign', ['Story']],
  ['transaction/#end', []],
])('Picture offers the partition of %s if that draws one, and Embed does not', async (step, offered) => {
  const user = await renderApp(`learn/${step}`)
  await waitFor(() => find(`#${step.split('#')[1]!}.is-current`))
  await clickAndLoad(screen.getByRole('button', { name: 'Share' }))
  const choices = () =>
    findAll('[aria-label="What to share"] button').filter((one) => /^(Story|Partition)/.test(one.title))
  await user.click(await screen.findByRole('button', { name: 'Picture' }))
  expect(choices().map(({ title }) => title)).toEqual(offered)
  if (offered.length < 2) return
  await user.click(choices()[1]!)
  expect(find('.share-preview').textContent).toContain('last stable offset 3')
  await user.click(screen.getByRole('button', { name: 'Embed' }))
  expect(choices().map(({ title }) => title)).toEqual(['Story'])
  expect(screen.getByRole<HTMLInputElement>('textbox', { name: 'Code' }).value).toContain('?embed#marker')
})
