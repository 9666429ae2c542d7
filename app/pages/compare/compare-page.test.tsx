import { act, screen, waitFor, within } from '@testing-library/react'
import { beforeEach, expect, test, vi } from 'vitest'
import { encodeFrame } from '../../../codec/index.ts'
import { encodeFragment } from '../../document/link-fragment.ts'
import { selectionStore } from '../../document/selection.ts'
import { storedDocuments } from '../../features/recent/site-storage.ts'
import { PAGES } from '../../page-table.tsx'
import { choose, find, hex, renderApp, type } from '../../testing/render-app.tsx'
import { ComparisonModel } from './comparison.ts'

// Without a storage, the notice of a failed save would appear at some time during a test.
beforeEach(() => {
  const add = vi.spyOn(storedDocuments, 'add').mockResolvedValue('stored')
  return () => add.mockRestore()
})

const summary = () => document.querySelector('.compare-bar [role=status]')!.textContent
const messages = () => [...document.querySelectorAll('.pane-message')].map(({ textContent }) => textContent)
const bytesOfB = () => [...document.querySelectorAll('.pane:last-child .run')].map((run) => run.textContent).join(' ')

test('two versions show their new encoding, and switch to the edited response and back', async () => {
  await PAGES.compare.preload?.()
  const user = await renderApp('api/Heartbeat/?v=4&values=example&tab=both')
  await type(user, 'response', 'body.ThrottleTimeMs', '4660')
  await type(user, 'request', 'body.GroupId', 'x')
  await user.click(document.querySelector('.version-changes button')!)
  const sides = within(await screen.findByRole('group', { name: 'Side' }))
  expect(messages()).toEqual(['Heartbeat v3 request', 'Heartbeat v4 request'])
  expect(summary()).toContain('+ 2 added')
  const request = bytesOfB()
  await user.click(sides.getByRole('button', { name: 'Response' }))
  expect(messages()).toEqual(['Heartbeat v3 response', 'Heartbeat v4 response'])
  expect(bytesOfB()).toContain('00 00 12 34')
  await user.click(sides.getByRole('button', { name: 'Request' }))
  expect(bytesOfB()).toBe(request)
})

test('a frame that lacks one byte has its diagnosis and one difference', async () => {
  const request = Buffer.from('0000001d001200030000000100036c6162000a7769726573636f706504312e3000', 'hex')
  const response = Buffer.from('0000001c001200030000000100036c61620a7769726573636f706504312e3000', 'hex')
  const spec = 'size%2Bheader%2Bbody~request~18~3'
  await renderApp(`compare/?a=${spec}&b=${spec}#${encodeFragment({ request, response })}`)
  expect((await screen.findByRole('region', { name: 'Diagnosis' })).textContent).toMatch(/Insert a byte 00 at 0x0011/)
  expect(find('.error-note').textContent).toMatch(/departs from A at 0x0011, in header.tagged_fields. $/)
  expect(summary().trim()).toBe('− 1 removed')
})

test('"Another frame" shows the bytes of A in its box, and puts the focus into B', async () => {
  await PAGES.compare.preload?.()
  const user = await renderApp('api/Heartbeat/?v=4&values=example')
  const request = hex('request')
  await choose(user, screen.getByRole('button', { name: 'More actions' }), 'Compare with', 'Another frame…')
  const a = await screen.findByRole<HTMLTextAreaElement>('textbox', { name: 'Input A' })
  expect(a.value.replaceAll(' ', '')).toBe(request)
  await waitFor(() => expect(document.activeElement).toBe(screen.getByRole('textbox', { name: 'Input B' })))
})

const metadata = (topic: string): string => `0000001c000300090000000100046d696e65000207${topic}0001000000`
const [ORDERS, OTHERS, ORDER1] = [metadata('6f7264657273'), metadata('6f7468657273'), metadata('6f7264657231')]

test.each([
  [[ORDERS, OTHERS], ['Compare the two requests'], OTHERS],
  [[ORDERS, OTHERS], ['Compare with', 'Another frame…'], OTHERS],
  [[ORDERS, OTHERS, ORDER1], ['Compare with', 'The frame in line 3'], ORDER1],
])('a pasted frame is compared with another one of its API (%#)', async (frames, items, expected) => {
  await PAGES.compare.preload?.()
  const user = await renderApp(`?paste#hex=${frames.join('%0A')}`)
  await choose(user, await screen.findByRole('button', { name: 'More actions' }), ...items)
  await waitFor(() => expect(summary()).toContain('1 changed'))
  expect(bytesOfB().replace(/\s/g, '')).toBe(expected)
})

const schemaLine = () => find('.compare-schema').textContent

test('two versions list the changes that their frames do not show, in either direction', async () => {
  await PAGES.compare.preload?.()
  const user = await renderApp('api/Fetch/?v=13&values=example')
  const request = hex('request')
  await user.click(find('.version-changes button'))
  await screen.findByRole('group', { name: 'Side' })
  expect(schemaLine()).toBe(
    'Changes from v12 to v13 that these frames do not show: adds ForgottenTopicsData.TopicId; drops ForgottenTopicsData.Topic.',
  )
  expect(bytesOfB().replace(/\s/g, '')).toBe(request)
  await user.click(screen.getByRole('button', { name: 'Swap' }))
  expect(schemaLine()).toMatch(
    /from v13 to v12 .*: adds ForgottenTopicsData.Topic; drops ForgottenTopicsData.TopicId.$/,
  )
  await user.click(screen.getByRole('button', { name: 'Response' }))
  expect(schemaLine()).toBe('The schema has no other change from v13 to v12.')
  await user.selectOptions(screen.getByRole('combobox', { name: 'Convert B to version' }), 'v13')
  expect(document.querySelector('.compare-schema')).toBeNull()
})

test.each(['', 'b~'])('a link selects a field on its side, and follows the selection: at=%s', async (side) => {
  const bytes = Buffer.from('0000001d001200030000000100036c6162000a7769726573636f706504312e3000', 'hex')
  const spec = 'size%2Bheader%2Bbody~request~18~3'
  const fragment = encodeFragment({ request: bytes, response: bytes })!
  await PAGES.compare.preload?.()
  await renderApp(`compare/?a=${spec}&b=${spec}&at=${side}body.ClientSoftwareName#${fragment}`)
  const document = side === '' ? 'a' : 'b'
  await waitFor(() =>
    expect(selectionStore.getState().selected).toMatchObject({ document, path: 'body.ClientSoftwareName' }),
  )
  act(() => selectionStore.getState().select(document, 'header.clientId', 'tree'))
  await waitFor(() => expect(new URLSearchParams(location.search).get('at')).toBe(`${side}header.clientId`))
})

const notice = () => document.querySelector('.notice p')?.textContent
const convertB = (user: Awaited<ReturnType<typeof renderApp>>, version: string) =>
  user.selectOptions(screen.getByRole('combobox', { name: 'Convert B to version' }), version)

test('a conversion names its loss, and the other side stays the edited one in any version', async () => {
  await PAGES.compare.preload?.()
  const user = await renderApp('api/Heartbeat/?v=4&values=example&tab=both')
  await type(user, 'response', 'body.ThrottleTimeMs', '4660')
  await type(user, 'request', 'body.GroupInstanceId', 'mine')
  await user.click(find('.version-changes button'))
  await screen.findByRole('group', { name: 'Side' })
  expect(notice()).toBeUndefined()
  await convertB(user, 'v2')
  expect(notice()).toBe('The v2 request cannot carry GroupInstanceId. Changing back restores the values.')
  await user.click(screen.getByRole('button', { name: 'Response' }))
  expect([messages()[1], notice()]).toEqual(['Heartbeat v2 response', undefined])
  expect(bytesOfB()).toContain('00 00 12 34')
})

test('what a conversion set aside returns after an edit', async () => {
  const spec = { format: 'size+header+body', side: 'request', apiKey: 12, version: 4 } as const
  const frameOf = (groupId: string) => encodeFrame({ ...spec, body: { groupId, groupInstanceId: 'mine' } })
  const a = { bytes: frameOf('old'), spec, formats: new Map() }
  const comparison = new ComparisonModel({ a, b: a }, { search: '', hash: '' })
  const b = comparison.store.getState().b!
  comparison.convert('b', 2)
  await b.edit({ op: 'set', path: 'body.GroupId', value: 'new' })
  comparison.convert('b', 4)
  expect(b.source().bytes).toEqual(frameOf('new'))
})

test('what the editor set aside returns here too', async () => {
  await PAGES.compare.preload?.()
  const user = await renderApp('api/Heartbeat/?v=3&values=example')
  await type(user, 'request', 'body.GroupInstanceId', 'mine')
  await user.click(screen.getByRole('button', { name: /^Previous version/ }))
  await type(user, 'request', 'body.GroupId', 'other')
  await user.click(find('.version-changes button'))
  await screen.findByRole('group', { name: 'Side' })
  expect(notice() ?? '').not.toContain('The v2 request')
  await convertB(user, 'v3')
  expect(bytesOfB().replace(/\s/g, '')).toMatch(/00046d696e65$/)
  await convertB(user, 'v2')
  expect(notice()).toContain('The v2 request cannot carry GroupInstanceId.')
})

test('an untouched Error is made anew', async () => {
  await PAGES.compare.preload?.()
  const user = await renderApp('api/EndTxn/?v=3&values=example')
  await choose(user, screen.getByRole('button', { name: /^Values/ }), /^Error/)
  await screen.findByRole('button', { name: 'Values: error' })
  await user.click(find('.version-changes button'))
  await screen.findByRole('group', { name: 'Side' })
  await convertB(user, 'v1')
  expect(bytesOfB().replace(/\s/g, '')).toMatch(/002f$/)
})

test('Swap moves the selection, and the link keeps All fields', async () => {
  const bytes = Buffer.from('0000001d001200030000000100036c6162000a7769726573636f706504312e3000', 'hex')
  const spec = 'size%2Bheader%2Bbody~request~18~3'
  await PAGES.compare.preload?.()
  const user = await renderApp(
    `compare/?a=${spec}&b=${spec}&at=body.ClientSoftwareName#${encodeFragment({ request: bytes, response: bytes })!}`,
  )
  await waitFor(() => expect(selectionStore.getState().selected?.document).toBe('a'))
  await user.click(screen.getByRole('button', { name: 'Swap' }))
  await user.click(screen.getByRole('button', { name: 'All fields' }))
  await waitFor(() => expect(location.search).toContain('at=b~body.ClientSoftwareName&view=all'))
  await renderApp(`compare/${location.search}${location.hash}`)
  expect((await screen.findByRole('button', { name: 'All fields' })).getAttribute('aria-pressed')).toBe('true')
})
