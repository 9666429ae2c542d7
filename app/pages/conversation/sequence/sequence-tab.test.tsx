import { File as NodeFile } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { expect, it } from 'vitest'
import { captureConversation } from '../../../features/conversation/conversation-store.ts'
import { openCapture } from '../../../testing/open-capture.ts'
import { choose, clickAndLoad, find, findAll, renderApp, textOf } from '../../../testing/render-app.tsx'
import { watchDownloads } from '../../../testing/watch-downloads.ts'
import { SequenceMenus, SequenceTab } from './lazy-sequence.ts'

const steps = (): string[] => findAll('.sequence-rows li > span').map(textOf)
const current = (): string => textOf(find('.sequence-rows [aria-current] > span'))
const stepWith = (text: string): HTMLElement => findAll('.sequence-rows li').find((row) => textOf(row).includes(text))!
const menu = (name: string): HTMLElement => screen.getByRole('button', { name: new RegExp(`^${name}:`) })
const search = (): URLSearchParams => new URLSearchParams(location.search)

const apiVersions = (id: number): string =>
  `00000012 0012 0000 0000000${id} 0008 64656d6f2d617070\n00000010 0000000${id} 0000 00000001 0012 0000 0004`

async function openRebalance(query = '') {
  await Promise.all([SequenceTab.preload(), SequenceMenus.preload()])
  const file = new NodeFile([readFileSync('public/captures/samples/rebalance.pcap')], 'test.pcap') as File
  return openCapture(file, `tab=sequence${query}`, () => find('.sequence-tab[aria-busy=false] li'))
}

it('steps with J and K, shows the deciding bytes, and opens the whole frame', async () => {
  const user = await openRebalance()
  expect(within(screen.getByRole('group', { name: 'Steps' })).getByRole('list').tagName).toBe('OL')
  await user.keyboard('jjjjjjk')
  await waitFor(() =>
    expect(current()).toBe('At 0.413 s, Broker 2 to shipping-1: JoinGroup response GenerationId 1, leader, 1 member'),
  )
  const bytes = await screen.findByRole('grid', { name: 'Deciding fields of the JoinGroup response' })
  expect(findAll('.field-name', bytes).map(textOf)).toEqual(['GenerationId', 'Leader', 'Members'])

  await user.click(screen.getByRole('button', { name: /^Open the whole frame/ }))
  const list = await screen.findByRole('listbox', { name: 'Exchanges' })
  await waitFor(() => expect(within(list).getByRole('option', { selected: true }).textContent).toContain('JoinGroup'))
  await waitFor(() => find('[data-path="body.GenerationId"][aria-selected=true]'))
})

it('shows the state after a step, and opens the field that proves a value', async () => {
  const user = await openRebalance()
  await user.click(stepWith('JoinGroup response'))
  const group = within(await screen.findByRole('region', { name: 'Group shipping' }))
  await group.findByRole('button', { name: 'CompletingRebalance, inferred, was PreparingRebalance' })
  // The assignor is eager, so a member owns nothing until SyncGroup.
  expect(group.getByRole('row', { name: /shipping-1 leader/ }).textContent).toContain('none')
  await user.click(group.getByRole('button', { name: '1, new' }))
  await waitFor(() => find('[data-path="body.GenerationId"][aria-selected=true]'))
})

it('draws the log of a followed partition, whose cells open their batches', async () => {
  const user = await openRebalance('&follow=partition:orders-1')
  await user.click(stepWith('1 record'))
  const cells = await screen.findByRole('list', { name: 'Offsets of orders-1' })
  await user.click(within(cells).getByRole('button', { name: /^Offset 0: 1 record.*changed/ }))
  await waitFor(() => find('[data-path$=".Records.batch[0]"][aria-selected=true]'))
})

it('keeps the step in the URL, down to the side of its exchange', async () => {
  const user = await openRebalance()
  await user.click(stepWith('JoinGroup response'))
  await waitFor(() => expect(search().get('exchange')).not.toBeNull())
  const [step, exchange] = [current(), search().get('exchange')!]
  // As after a reload. A file that is opened over one of its name inherits nothing.
  act(() => captureConversation.close())
  await openRebalance(`&exchange=${exchange}`)
  await waitFor(() => expect(current()).toBe(step))
})

it('unfolds the exchange that was selected elsewhere, and folds it again', async () => {
  const user = await openRebalance('&exchange=0')
  await waitFor(() => expect(current()).toContain('ApiVersions'))
  await user.click(stepWith('Unfolded'))
  await waitFor(() => expect(steps().join()).not.toContain('ApiVersions'))
  await user.click(stepWith('Metadata'))
  await user.click(await screen.findByRole('button', { name: 'Unfold 1 exchange before this step' }))
  await waitFor(() => expect(steps()[1]).toContain('ApiVersions'))
})

it('follows a subject, within the filter', async () => {
  const user = await openRebalance()
  await user.click(menu('Follow'))
  await waitFor(() => expect(screen.getByRole('menuitem', { name: 'Partition' }).dataset['disabled']).toBeUndefined())
  await user.keyboard('{Escape}')
  await choose(user, menu('Follow'), 'Partition', 'orders-1')
  await waitFor(() => expect(steps().filter((step) => /orders-[02]|JoinGroup/.test(step))).toEqual([]))
  expect(search().get('follow')).toBe('partition:orders-1')
  fireEvent.change(screen.getByRole('searchbox', { name: 'Filter exchanges' }), { target: { value: 'JoinGroup' } })
  await screen.findByText('No exchange in the list concerns the subject that you chose under Follow.')
  await user.click(screen.getByRole('button', { name: 'Show all' }))
  await waitFor(() => expect(steps()[0]).toContain('MEMBER_ID_REQUIRED'))
})

it('hides lanes, and unfolds a kind of exchange', async () => {
  const user = await openRebalance()
  await choose(user, menu('Lanes'), 'shipping-1')
  await user.keyboard('{Escape}')
  await screen.findByRole('button', { name: 'Lanes: 5 of 6' })
  expect(steps().join()).not.toMatch(/shipping-1|ApiVersions apache/)
  await choose(user, menu('Folded'), 'Handshakes')
  await waitFor(() => expect(steps()[0]).toContain('ApiVersions'))
})

it('shares the selected range as a picture and as Mermaid text', async () => {
  const user = await openRebalance()
  await user.click(stepWith('MEMBER_ID_REQUIRED'))
  await waitFor(() => expect(current()).toContain('MEMBER_ID_REQUIRED'))
  fireEvent.click(stepWith('JoinGroup response'), { shiftKey: true })
  expect(findAll('[data-in-range]')).toHaveLength(3)
  await user.click(screen.getByRole('button', { name: 'Share' }))
  const dialog = within(await screen.findByRole('dialog', { name: 'Share the sequence' }))
  await dialog.findByRole('region', { name: 'Preview' })
  await user.click(dialog.getByText('Mermaid'))
  const text = (): string => dialog.getByRole<HTMLTextAreaElement>('textbox', { name: 'Text' }).value
  expect(text()).toMatch(/^sequenceDiagram\n.*MEMBER_ID_REQUIRED.*GenerationId 1/s)
  expect(text()).not.toMatch(/FindCoordinator|SyncGroup/)
  fireEvent.change(dialog.getByLabelText('From step'), { target: { value: '1' } })
  await waitFor(() => expect(text()).toContain('FindCoordinator'))
  fireEvent.change(dialog.getByLabelText('to step'), { target: { value: '0' } })
  expect(dialog.getByRole('alert').textContent).toBe('There is no step in this range.')
})

it('shows the error code of a response that has it only in its partitions', async () => {
  const user = await openRebalance('&filter=OffsetCommit')
  await user.click(findAll('.sequence-rows li').find((row) => !/held for/.test(textOf(row)))!)
  const bytes = await screen.findByRole('grid', { name: 'Deciding fields of the OffsetCommit response' })
  expect(findAll('.field-name', bytes).map(textOf)).toEqual(['ErrorCode'])
})

it('leaves the KRaft elections for another subject', async () => {
  const user = await openRebalance()
  const filter = screen.getByRole<HTMLInputElement>('searchbox', { name: 'Filter exchanges' })
  fireEvent.change(filter, { target: { value: 'Vote BeginQuorumEpoch EndQuorumEpoch' } })
  await choose(user, await screen.findByRole('button', { name: 'Follow: KRaft elections' }), 'Everything')
  await waitFor(() => expect(filter.value).toBe(''))
})

it('draws a paste of one exchange', async () => {
  await Promise.all([SequenceTab.preload(), SequenceMenus.preload()])
  await renderApp('?paste&tab=sequence')
  fireEvent.change(await screen.findByRole('textbox', { name: 'Bytes in any form' }), {
    target: { value: apiVersions(7) },
  })
  await clickAndLoad(await screen.findByRole('tab', { name: 'Sequence' }))
  await waitFor(() => expect(steps()).toEqual(['demo-app to Broker: ApiVersions; response 1 API']))
})

it('draws a paste, and leads back to its frames', async () => {
  await Promise.all([SequenceTab.preload(), SequenceMenus.preload()])
  const user = await renderApp('?paste&tab=sequence')
  const text = [7, 8].map(apiVersions)
  fireEvent.change(await screen.findByRole('textbox', { name: 'Bytes in any form' }), {
    target: { value: text.join('\n') },
  })
  await clickAndLoad(await screen.findByRole('tab', { name: 'Sequence' }))
  await waitFor(() => expect(steps()).toEqual(Array(2).fill('demo-app to Broker: ApiVersions; response 1 API')))
  screen.getByRole('tab', { name: 'Sequence' }).focus()
  await user.keyboard('j')
  await waitFor(() => expect(find('[aria-current=step]').getAttribute('value')).toBe('1'))
  await user.keyboard('j')
  await waitFor(() => expect(find('[aria-current=step]').getAttribute('value')).toBe('2'))
  await user.click(await screen.findByRole('button', { name: 'Open the whole frame: ApiVersions response' }))
  await waitFor(() => find('[data-path="body.ApiKeys"][aria-selected=true]'))
})

it.each([
  ['', '', 'sequence.svg'],
  ['group:shipping', 'Group shipping', 'sequence-group-shipping.svg'],
  ['partition:orders-1', 'Partition orders-1', 'sequence-partition-orders-1.svg'],
])('the picture that follows “%s” says so, and so does its file', async (follow, caption, file) => {
  const user = await openRebalance(`&follow=${follow}`)
  await clickAndLoad(screen.getByRole('button', { name: 'Share' }))
  expect((await screen.findByLabelText<HTMLInputElement>('Caption')).value).toBe(caption)
  expect(textOf(find('.share-preview'))).toContain(caption)
  const saved = watchDownloads()
  await user.click(screen.getByRole('button', { name: 'Save SVG' }))
  expect(saved).toEqual([file])
})

it('keeps the hidden lanes and the folds through a reload', async () => {
  const user = await openRebalance()
  await user.click(menu('Lanes'))
  await user.click((await screen.findAllByRole('menuitemcheckbox'))[0]!)
  await user.keyboard('{Escape}')
  await choose(user, menu('Folded'), 'Unfold everything')
  await waitFor(() => expect([search().getAll('hide').length, search().get('folds')]).toEqual([1, '']))
  await waitFor(() => expect(textOf(menu('Lanes'))).toContain(' of '))
  const lanes = textOf(menu('Lanes'))
  await openRebalance(`&${new URLSearchParams([...search()].filter(([name]) => /hide|folds/.test(name))).toString()}`)
  await waitFor(() =>
    expect([textOf(menu('Lanes')), textOf(menu('Folded'))]).toEqual([lanes, expect.stringContaining('nothing')]),
  )
})

it('says in the caption that a picture has only some steps, until the user writes one', async () => {
  const user = await openRebalance()
  await clickAndLoad(screen.getByRole('button', { name: 'Share' }))
  const caption = (): HTMLInputElement => screen.getByLabelText<HTMLInputElement>('Caption')
  await screen.findByLabelText('Caption')
  fireEvent.change(screen.getByLabelText('to step'), { target: { value: '3' } })
  await waitFor(() => expect(caption().value).toMatch(/^Steps 1 to 3 of \d+$/))
  await user.type(caption(), '!')
  fireEvent.change(screen.getByLabelText('to step'), { target: { value: '4' } })
  expect(caption().value).toMatch(/^Steps 1 to 3 of \d+!$/)
})
