import { screen, waitFor, within } from '@testing-library/react'
import { expect, it } from 'vitest'
import { encodeFrame, encodeRecords, exampleFrame, getApi, hexEncode, utf8Encode } from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import { renderApp } from '../../testing/render-app.tsx'

const RECORD = 'body.TopicData[0].PartitionData[0].Records.batch[0].records'
const view = (): HTMLElement => screen.getAllByRole('grid', { name: /fields$/ })[0]!
const field = (path: string): HTMLElement => view().querySelector(`[data-path="${path}"]`)!
const box = (path: string): HTMLElement => field(path).querySelector('.field-box')!
const selected = (): string | undefined => selectionStore.getState().selected?.path

async function openFields(url: string) {
  const user = await renderApp(url)
  await user.click(await screen.findByRole('button', { name: 'Fields' }))
  return user
}

it('edits a value, marks what followed, and goes on with Tab', async () => {
  const user = await openFields('api/Produce/?v=13&values=example')
  await user.click(box('header.clientId'))
  await user.keyboard('ab')
  await waitFor(() => expect(field('header.clientId').textContent).toContain('00 02 61 62'))
  expect(field('size').className).toContain('is-changed')
  await user.tab()
  expect(document.activeElement).toBe(within(field('body.TransactionalId')).getByRole('textbox'))
  await user.tab()
  expect(document.activeElement).toBe(within(field('body.Acks')).getByRole('textbox'))
  await user.keyboard('1{Escape}{ArrowRight}')
  await waitFor(() => expect(box('body.Acks').textContent).toBe('-1'))
  expect([document.activeElement, selected()]).toEqual([view(), 'body.TimeoutMs'])
})

it('starts a line with each record, and adds and removes one', async () => {
  const user = await openFields('api/Produce/?v=13&values=example')
  await user.click(screen.getByRole('button', { name: 'Add to recordCount' }))
  await waitFor(() => expect(document.activeElement).toBe(within(field(`${RECORD}[3].key`)).getByRole('textbox')))
  expect(within(view()).getAllByRole('row').at(-1)!.textContent).toMatch(/^Record\[3\]/)
  await user.keyboard('{Enter}{Shift>}{ArrowUp}{/Shift}{Delete}')
  await waitFor(() => expect(field(`${RECORD}[3].length`)).toBeNull())
})

it('selects the next element after removing a middle one, as the tree does', async () => {
  const user = await openFields('api/Produce/?v=13&values=example')
  await user.click(field(`${RECORD}[1].length`))
  await user.keyboard('{Shift>}{ArrowUp}{/Shift}{Delete}')
  await waitFor(() => expect(field(`${RECORD}[2].length`)).toBeNull())
  expect(selected()).toBe(`${RECORD}[1]`)
})

it('truncates a long value unless it is selected, and makes it null and back', async () => {
  const user = await openFields('api/Produce/?v=13&values=example')
  const path = `${RECORD}[0].value`
  expect(field(path).querySelector('code')!.textContent).toContain('…')
  await user.click(field(path))
  expect(field(path).querySelector('code')!.textContent).not.toContain('…')
  await user.keyboard('{Delete}')
  await waitFor(() => expect(box(path).textContent).toBe('null'))
  await user.keyboard('{Enter}')
  await waitFor(() => expect(document.activeElement).toBe(within(field(path)).getByRole('textbox')))
})

it('shows decompressed records', async () => {
  const records = await encodeRecords([{ attributes: 1, records: [{ key: utf8Encode('inside'), value: null }] }])
  const body = { topicData: [{ partitionData: [{ records }] }] }
  await openFields(`?paste#hex=${hexEncode(encodeFrame({ side: 'request', apiKey: 0, version: 9, body }))}`)
  await waitFor(() => expect(view().textContent).toMatch(/decompressed.*"inside"/))
})

it('masks secrets', async () => {
  const body = { authBytes: utf8Encode('\0alice\0hunter2') }
  await openFields(`?paste#hex=${hexEncode(encodeFrame({ side: 'request', apiKey: 36, version: 1, body }))}`)
  expect(view().textContent).toContain('alice')
  expect(view().textContent).not.toMatch(/hunter2|68 75 6e/)
})

it('shows the problem of a truncated frame', async () => {
  await openFields(`?paste#hex=${hexEncode(exampleFrame(getApi('DeleteTopics')!, 'request', 5).subarray(0, -8))}`)
  expect(view().querySelector('.field-problem.is-broken')).not.toBeNull()
})

it('presents from a URL, and keeps `present` in it until the dialog closes', async () => {
  const user = await renderApp('api/Heartbeat/?values=example&present=response')
  const dialog = await screen.findByRole('dialog', { name: /^Heartbeat v\d+ response/ })
  await user.keyboard('{PageDown}')
  expect(within(dialog).getByRole('status').textContent).toMatch(/^correlation_id, field 2 of/)
  await waitFor(() => expect(location.search).toMatch(/at=header.correlationId.*&present=response$/))
  await user.keyboard('{Enter}9{Escape}')
  expect(dialog.isConnected).toBe(true)
  await user.keyboard('{Escape}')
  expect([dialog.isConnected, location.search.includes('present')]).toEqual([false, false])
})

it.each(['', 'learn/connection/', 'api/Heartbeat/?view=fields'])(
  'undoes and redoes one edit at a time at "%s"',
  async (url) => {
    const user = await renderApp(url)
    const id = () => document.querySelector('.field[data-path="header.correlationId"] .field-box')!
    const expectId = (text: string) => waitFor(() => expect(id().textContent).toBe(text))
    const original = await waitFor(() => id().textContent)
    for (const text of ['8', '9']) {
      await user.click(id())
      await user.keyboard(`${text}{Enter}`)
      await expectId(text)
    }
    await user.keyboard('{Control>}z{/Control}')
    await expectId('8')
    await user.keyboard('{Control>}y{/Control}')
    await expectId('9')
    await user.keyboard('{Control>}zz{/Control}')
    await expectId(original)
  },
)
