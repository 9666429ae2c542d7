import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { hex, renderApp } from '../../testing/render-app.tsx'
import { unitsOfKind } from '../../text/course.ts'

const countOpen = (): number => document.querySelectorAll('.connection-exchanges > li[data-open]').length
const heading = (): string | undefined => document.querySelector('h1')?.textContent

test('all exchanges open and close together', async () => {
  const user = await renderApp('learn/connection/')
  await user.click(await screen.findByText('Open all'))
  expect(countOpen()).toBe(7)
  await user.click(screen.getByText('Close all'))
  expect(countOpen()).toBe(0)
})

test('an exchange opens in the editor', async () => {
  const user = await renderApp('learn/connection/')
  await screen.findByText('Open all')
  await user.click(within(document.getElementById('produce')!).getByText('Open in editor'))
  await waitFor(() => expect(hex('request')).toContain('70696e67'))
  expect(location.pathname).toMatch(/api\/Produce\/$/)
  await screen.findByText('Well-formed')
})

test.each(unitsOfKind('chapter'))('the chapter $id has its name and its frame', async ({ href, name }) => {
  await renderApp(href)
  await screen.findByRole('region', { name: /^\w+ (request|response)$/ })
  expect(heading()).toBe(name)
})

test.each(['50%', 'nowhere', 'produce/request/body.Nowhere'])(
  'the unknown anchor #%s shows the story',
  async (hash) => {
    const user = await renderApp(`learn/connection/#${hash}`)
    await user.click(await screen.findByText('Open all'))
    expect([heading(), countOpen()]).toEqual(['The illustrated Kafka connection', 7])
    // The lesson remembers the open exchanges across visits.
    await user.click(screen.getByText('Close all'))
  },
)
