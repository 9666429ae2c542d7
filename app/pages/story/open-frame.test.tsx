import { screen, waitFor, within } from '@testing-library/react'
import { expect, it } from 'vitest'
import { selectionStore } from '../../document/selection.ts'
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
