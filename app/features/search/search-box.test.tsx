import { act, screen, waitFor } from '@testing-library/react'
import { beforeAll, expect, test } from 'vitest'
import { PAGES } from '../../page-table.tsx'
import { expectToContain } from '../../testing/expect-text.ts'
import { clickAndLoad, renderApp, row } from '../../testing/render-app.tsx'

const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const box = (): HTMLElement => document.getElementById('search')!
const options = (): string[] => [...document.querySelectorAll('[role=option]')].map(({ textContent }) => textContent)
const findOption = (text: RegExp): Promise<HTMLElement> =>
  screen.findByText((_, option) => text.test(option!.textContent), { selector: '[role=option]' })
const expectHeading = (text: string): Promise<void> =>
  waitFor(() => expect(document.querySelector('h1')?.textContent).toBe(text))

beforeAll(() => Promise.all([PAGES.reference.preload?.(), PAGES.lesson.preload?.()]).then(() => undefined))

async function search(text: string) {
  const user = await renderApp('api/OffsetDelete/')
  await act(() => Promise.resolve().then(() => box().focus()))
  await waitFor(() => expect(options()).not.toEqual([]))
  await user.paste(text)
  return user
}

test('a search without a result says what to do', async () => {
  const user = await search('zzzz')
  await screen.findByText(/^Nothing matches “zzzz”. Try/)
  await user.keyboard('{Enter}')
  expect(screen.getByText(/matches “zzzz”/).closest('[hidden]')).toBeNull()
})

test('the list has only what was found for the text as it is now', async () => {
  // Both concepts link to the same field.
  const user = await search('co')
  await findOption(/^Control record/)
  await findOption(/^Compression/)
  await user.clear(box())
  await user.paste('heartbeat')
  await waitFor(() => expect(options()[0]).toContain('Heartbeat'))
  expect(options().filter((text) => /^(Control record|Compression)/.test(text))).toEqual([])
})

test.each([
  ['a field', 'Metadata', 'TopicId', 'body.Topics[0].TopicId'],
  ['an optional field', 'Produce', 'NodeEndpoints', 'body.NodeEndpoints'],
])('%s opens selected, in bytes that have it', async (_, api, name, path) => {
  const user = await search(`${api} ${name}`)
  await user.click(await findOption(new RegExp(`${name}.*${api} response`)))
  await expectHeading(api)
  await waitFor(() => expect(row('response', path).getAttribute('aria-selected')).toBe('true'))
  expect(row('response', path).matches('.is-current :not(.is-absent)')).toBe(true)
})

test('an error is found by its old name, which its entry has too', async () => {
  const user = await search('NOT_LEADER_FOR_PARTITION')
  await user.click(await findOption(/NOT_LEADER_OR_FOLLOWER/))
  await waitFor(() =>
    expect(document.getElementById('NOT_LEADER_OR_FOLLOWER')?.textContent).toContain(
      'NotLeaderOrFollowerException. Its old name is NOT_LEADER_FOR_PARTITION.',
    ),
  )
})

test.each([
  ['CRC', `${BATCH}.crc`, 'crc'],
  ['Tombstone', `${BATCH}.records[3].value`, 'null'],
])('the concept %s links to a field that shows it', async (name, path, text) => {
  const user = await search(name)
  await waitFor(() => expect(options()[0]).toContain(name))
  await user.keyboard('{Enter}')
  await waitFor(() => expect(row('request', path).getAttribute('aria-selected')).toBe('true'))
  expect(row('request', path).getAttribute('aria-label')).toContain(text)
})

test('a lesson is found by its topic', async () => {
  await search('rebalance')
  await clickAndLoad(await findOption(/^What happens when a second consumer joins\? Eager(?!,)/))
  await expectHeading('What happens when a second consumer joins?')
})

test('a message without a code leads to its answer', async () => {
  await search('dial tcp 10.0.0.7:9093: connect: connection refused')
  await clickAndLoad(await findOption(/Connection refused/))
  await expectToContain('.error-answer', 'advertised.listeners')
})
