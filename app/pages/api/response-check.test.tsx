/** Which rules the editor applies to a response that the visitor builds. */
import { act, screen, waitFor } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderApp, type, shownExchange } from '../../testing/render-app.tsx'

const MISMATCHED = 'The correlation id is 77, but the request'

const readVerdict = (): string => {
  const verdict = screen.getByRole('group', { name: 'Verdict' })
  return verdict.getAttribute('aria-busy') === 'true' ? '' : verdict.textContent.trim()
}
const expectVerdict = (text: string): Promise<void> => waitFor(() => expect(readVerdict()).toContain(text))
const expectNoBlame = (): Promise<void> => waitFor(() => expect(readVerdict()).toBe('Well-formed'))

async function renameTopic(query = '', viewport?: { width: number; height: number }) {
  const user = await renderApp(`api/Metadata/?values=example&side=response${query}`, viewport)
  const exchange = shownExchange()
  await act(() => exchange.response.edit({ op: 'set', path: 'header.correlationId', value: 77 }))
  await type(user, 'response', 'body.Topics[0].Name', 'mine')
  return { user, exchange }
}

it('blames a response for a sample request only while that is shown', async () => {
  const { user, exchange } = await renameTopic()
  await expectNoBlame()
  await user.click(screen.getByRole('tab', { name: 'Both' }))
  await expectVerdict(MISMATCHED)
  await user.click(screen.getByRole('tab', { name: /^Response/ }))
  await expectNoBlame()
  act(() => exchange.fill('request', 'defaults'))
  act(() => exchange.stepVersion(-1))
  await expectNoBlame()
})

it('takes the request for hidden where the window is too narrow for Both', async () => {
  await renameTopic('&tab=both', { width: 800, height: 900 })
  await expectNoBlame()
})

it('compares with a hidden request that was edited', async () => {
  const { exchange } = await renameTopic()
  await act(() => exchange.request.edit({ op: 'set', path: 'header.clientId', value: 'me' }))
  await expectVerdict(MISMATCHED)
})

it('warns of a response whose records pass its own high watermark', async () => {
  const user = await renderApp('api/Fetch/?v=12&values=example&side=response')
  await type(user, 'response', 'body.Responses[0].Partitions[0].HighWatermark', '-5')
  await expectVerdict('HighWatermark is -5.')
})
