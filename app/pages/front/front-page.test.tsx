import { act, screen, waitFor } from '@testing-library/react'
import { expect, onTestFinished, test } from 'vitest'
import { listApis } from '../../../codec/index.ts'
import { markOpened } from '../../features/course/progress.ts'
import { resetProgress } from '../../features/course/stored-progress.ts'
import { find, renderApp, textOf } from '../../testing/render-app.tsx'
import { getUnit } from '../../text/course.ts'
import { openExchanges } from '../api/sync-url.ts'

const link = (name: string): HTMLElement | undefined =>
  [...document.querySelectorAll<HTMLElement>(`main a[href^="api/${name}/"]`)].findLast(({ textContent }) =>
    textContent.includes(name),
  )

test('the front page lists every API, also after Back', async () => {
  const user = await renderApp('')
  await waitFor(() => expect(listApis().filter(({ name }) => !link(name))).toEqual([]))
  await user.click(link('OffsetDelete')!)
  await screen.findByText('OffsetDelete', { selector: 'h1' })
  act(() => history.back())
  await screen.findByText('Begin with')
  expect(link('OffsetDelete')).toBeDefined()
})

test('an edit of the client id is explained briefly, against the value before typing', async () => {
  const user = await renderApp('')
  await user.click(await waitFor(() => find('.first-request [data-path="header.clientId"] .field-box')))
  await user.keyboard('my-first-client')
  const about = (): string => textOf(screen.getByRole('region', { name: 'About this field' }))
  await waitFor(() => expect(about()).toContain('Your edit also changed client_id length 3 → 15 size 29 → 41'))
  expect(about()).toContain('The length comes first: hex 00 0f is 15, big-endian.')
  expect(about()).not.toContain('int64')
})

test('it shows the finding of the sample capture, and keeps its anchors', async () => {
  await renderApp('')
  const section = (await screen.findByText('Find what failed in a capture')).closest('section')!
  expect(section.textContent).toContain('408 requests in broker-killed.pcap, 1 finding:')
  expect(section.querySelector('h3')!.textContent).toMatch(/^Broker 3 .*went down at 9\.3 s.* stalled for 12\.0 s\./)
  expect(Array.from(section.querySelectorAll('.mini-arrow'), ({ textContent }) => textContent.trim())).toEqual([
    '1Produce Acks -1',
    '2Reset by the broker',
    '3Metadata LeaderId 1',
    '4Produce after 12.0 s',
  ])
  expect(['bring', 'samples', 'begin', 'tools', 'all-apis'].filter((id) => !document.getElementById(id))).toEqual([])
})

test('the first card starts the course, and continues it for a returning learner', async () => {
  await renderApp('')
  const cards = () => Array.from(document.querySelectorAll('.front-cards a'), (card) => card.getAttribute('href'))
  await screen.findByText('Start here: the illustrated Kafka connection')
  expect(cards()).toEqual(['learn/connection/', 'learn/replication/', 'learn/group/'])
  onTestFinished(() => act(() => void resetProgress()))
  act(() => markOpened(getUnit('replication'), { href: 'learn/replication/#produce', step: 4, steps: 11 }))
  await screen.findByText('Continue: What does acks=all wait for?')
  expect(cards()).toEqual(['learn/replication/#produce', 'learn/group/', 'learn/retry/'])
})

test('a typed value is an edit in the editor too', async () => {
  const user = await renderApp('')
  await user.click(await waitFor(() => find('.first-request [data-path="header.clientId"] .field-box')))
  await user.keyboard('mine{Enter}')
  await user.click(find('.first-request .open-link'))
  await screen.findByText('ApiVersions', { selector: 'h1' })
  const draft = openExchanges.pageOf(openExchanges.models.at(-1)!).model.draft()!
  expect(draft.snapshot()).toMatchObject({ kind: 'edited', values: ['client_id "mine"'] })
})
