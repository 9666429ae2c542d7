import { readFileSync } from 'node:fs'
import { act, screen, waitFor, within } from '@testing-library/react'
import { expect, it } from 'vitest'
import { decodeFrame, editAndReport, encodeFrame, exampleFrame, getApi, hexEncode } from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import { findAll, renderApp, type, shownExchange } from '../../testing/render-app.tsx'

const verdict = (): HTMLElement => screen.getByRole('group', { name: 'Verdict' })
const findBar = (): Promise<HTMLElement> => screen.findByRole('list', { name: 'Broken rules' })

async function expectNoWarning(): Promise<void> {
  await waitFor(() =>
    expect([verdict().getAttribute('aria-busy'), findAll('.mismatch-bar, .mismatch-menu')]).toEqual(['false', []]),
  )
}

it('opens a pasted pair on its mismatch, and marks both sides', async () => {
  const message = { apiKey: 3, version: 4, header: { correlationId: 2 } }
  const request = encodeFrame({ ...message, side: 'request', body: { topics: [{ name: 'orders' }] } })
  const response = encodeFrame({ ...message, side: 'response', body: {} })
  await renderApp(`?paste#hex=${hexEncode(request)}%20${hexEncode(response)}`)
  expect((await findBar()).textContent).toContain('The topic “orders” is missing. A Metadata response lists every')
  await waitFor(() =>
    expect(verdict().textContent.trim()).toBe('Well-formed, but the response does not match its request.'),
  )
  expect(findAll('.row-rule b').map((one) => one.textContent)).toEqual(['Asked for here', '“orders” is missing'])
  await waitFor(() => expect(selectionStore.getState().selected?.path).toBe('body.Topics'))
})

it('checks a response in the editor only once it is edited, and then after every edit', async () => {
  const user = await renderApp('api/DeleteGroups/?v=2&values=example')
  const exchange = shownExchange()
  await type(user, 'request', 'body.GroupsNames[0]', 'audit')
  await act(() => exchange.request.edit({ op: 'set', path: 'header.correlationId', value: 99 }))
  act(() => exchange.setVersion(1))
  await expectNoWarning()

  await type(user, 'response', 'body.Results[0].GroupId', 'other')
  await user.click(await screen.findByRole('button', { name: /^\d warnings?$/ }))
  expect((await findBar()).textContent).toContain('The group “other” is not in the request.')
  await type(user, 'request', 'body.GroupsNames[0]', 'other')
  await expectNoWarning()

  for (const kind of ['populated', 'nulls', 'smallest'] as const) {
    act(() => exchange.fill('response', kind))
    await expectNoWarning()
  }
})

it('does not blame the request for a response that contradicts itself', async () => {
  const response = exampleFrame(getApi('Metadata')!, 'response', 12)
  const { bytes } = await editAndReport(decodeFrame(response, { side: 'response', apiKey: 3, version: 12 }), {
    op: 'set',
    path: 'body.Topics[1].Partitions[0].LeaderId',
    value: 9,
  })
  await renderApp(`?paste#hex=${hexEncode(exampleFrame(getApi('Metadata')!, 'request', 12))}%20${hexEncode(bytes)}`)
  await waitFor(() => expect(verdict().textContent.trim()).toBe('Well-formed, but the response contradicts itself.'))
})

it('names the first warning of an edit in the verdict, and lists all only on request', async () => {
  const user = await renderApp('api/Metadata/?values=example&side=response')
  await type(user, 'response', 'body.ControllerId', '9')
  const first = await within(verdict()).findByRole('button', { name: /^The controller, node 9/ })
  const count = within(verdict()).getByRole('button', { name: '1 warning' })
  const findList = () => screen.queryByRole('list', { name: 'Broken rules' })
  expect(findList()).toBeNull()

  act(() => selectionStore.getState().clear())
  await user.click(first)
  expect(selectionStore.getState().selected?.path).toBe('body.ControllerId')

  const ways = [
    () => user.keyboard('{Escape}'),
    () => user.click(screen.getByRole('heading', { level: 1 })),
    () => user.click(within(findList()!).getByRole('button')),
  ]
  for (const close of ways) {
    await user.click(count)
    expect(findList()).not.toBeNull()
    await close()
    expect([findList(), selectionStore.getState().selected?.path]).toEqual([null, 'body.ControllerId'])
  }
})

it('remarks on what a race can explain, and keeps the verdict', async () => {
  const frames = readFileSync('codec/testdata/captures/misleading-symptoms/watermark-last-offset.hex', 'utf8')
    .trim()
    .split('\n')
  await renderApp(`?paste#hex=${frames.join('%20')}`)
  expect((await findBar()).textContent).toContain('Either the value is too low, or the log grew')
  await waitFor(() => expect(verdict().textContent.trim()).toBe('Well-formed'))
})
