/** A pasted response in the layout of another version than its request's, and what Open in editor does with a pair. */
import { screen, waitFor, within } from '@testing-library/react'
import { expect, it } from 'vitest'
import { encodeFrame, hexEncode, SIDES } from '../../../codec/index.ts'
import { openExchanges } from '../../pages/api/sync-url.ts'
import { renderApp } from '../../testing/render-app.tsx'

const REQUEST = '00000019000a00040000000300036170700000020862696c6c696e6700'
const AS_V3 = '0000001f000000030000000000000000000000010a6c6f63616c686f73740000238400'
const AS_V4 = '00000029000000030000000000020862696c6c696e67000000010a6c6f63616c686f7374000023840000000000'

const verdict = (): HTMLElement => screen.getByRole('group', { name: 'Verdict' })
const expectVerdict = (text: string) => waitFor(() => expect(verdict().textContent).toContain(text))
const findDiagnosis = (): Promise<HTMLElement> => screen.findByRole('region', { name: 'Diagnosis' })
const paste = (...frames: string[]) => renderApp(`?paste#hex=${frames.join('%0A')}`)
type User = Awaited<ReturnType<typeof paste>>

/** Returns a function that gives the version and the bytes of both sides. */
async function openInEditor(user: User): Promise<() => string[]> {
  const known = new Set(openExchanges.models)
  await user.click(await screen.findByRole('button', { name: 'Open in editor' }))
  const findNew = () => openExchanges.models.find((one) => !known.has(one))
  await waitFor(() => expect(findNew()).toBeDefined())
  return () =>
    SIDES.map((side) => {
      const { bytes, spec } = findNew()![side].source()
      return `v${spec.version!} ${hexEncode(bytes)}`
    })
}

it('offers the fix in place of another version, as one undo step', async () => {
  const user = await paste(REQUEST, AS_V3)
  expect((await findDiagnosis()).textContent).toContain('Key ("billing") repeats the request.')
  expect(screen.queryByText(/^Decode as/)).toBeNull()
  await user.click(within(verdict()).getByRole('button', { name: 'Apply fix' }))
  await expectVerdict('Well-formed')
  await user.click(screen.getByRole('button', { name: /^Undo/ }))
  await expectVerdict('Response is malformed')
  await user.click(await within(verdict()).findByRole('button', { name: 'Apply fix' }))
  await expectVerdict('Well-formed')
  expect((await openInEditor(user))()).toEqual([`v4 ${REQUEST}`, `v4 ${AS_V4}`])
})

it("offers a request's body in its stated version beside the fix of its header", async () => {
  const topics = [{ topic: 'yarns', partitions: [{ fetchOffset: 7310n, partitionMaxBytes: 1 << 20 }] }]
  const fetch = (version: number): Uint8Array =>
    encodeFrame({ side: 'request', apiKey: 1, version, header: { clientId: 'loom' }, body: { maxWaitMs: 500, topics } })
  const user = await paste(hexEncode(fetch(5).with(7, 11)))
  const { textContent } = await findDiagnosis()
  expect(textContent).toContain('Write v6 in the header, and expect the response as v6.')
  expect(textContent).toContain('Or keep the header, and write the same values as v11. SessionId (0)')
  await user.click(within(verdict()).getByRole('button', { name: 'Apply fix' }))
  await expectVerdict('Well-formed')
  await user.click(screen.getByRole('button', { name: /^Undo/ }))
  // v5 and v6 both fit, and share one offer.
  await user.click(await screen.findByRole('button', { name: 'Rewrite as v11' }))
  await expectVerdict('Well-formed')
  expect((await openInEditor(user))()[0]).toBe(`v11 ${hexEncode(fetch(11))}`)
})

it('offers the same fix in the editor', async () => {
  const user = await paste(REQUEST, AS_V3)
  await findDiagnosis()
  const listSides = await openInEditor(user)
  await user.click(await screen.findByRole('button', { name: 'Apply fix' }))
  await waitFor(() => expect(listSides()).toEqual([`v4 ${REQUEST}`, `v4 ${AS_V4}`]))
})

it('gives no tick to a pair that is decoded in two versions, and opens both frames in the editor', async () => {
  const body = { coordinatorKeys: ['billing', 'audit'] }
  const request = hexEncode(
    encodeFrame({ side: 'request', apiKey: 10, version: 4, header: { correlationId: 3 }, body }),
  )
  const user = await paste(request, AS_V3)
  expect((await findDiagnosis()).textContent).toContain('There is no fix: the request has 2 elements')
  expect(screen.queryByRole('button', { name: 'Apply fix' })).toBeNull()
  await user.click(screen.getByRole('button', { name: 'Decode as v3' }))
  await waitFor(() => expect(verdict().dataset.level).toBe('warning'))
  expect(await screen.findAllByText('The response is decoded as v3, but the request has v4.')).not.toEqual([])
  expect((await openInEditor(user))()).toEqual([`v4 ${request}`, `v4 ${AS_V3}`])
  expect(await screen.findAllByText('The response is decoded as v4, the version of its request.')).not.toEqual([])
})

it('opens a refusal of ApiVersions as v0 beside its request', async () => {
  const message = { apiKey: 18, header: { correlationId: 3 } }
  const software = { clientSoftwareName: 'loom', clientSoftwareVersion: '1' }
  const request = hexEncode(encodeFrame({ ...message, side: 'request', version: 3, body: software }))
  const refusal = { errorCode: 35, apiKeys: [{ apiKey: 18, maxVersion: 2 }] }
  const response = hexEncode(encodeFrame({ ...message, side: 'response', version: 0, body: refusal }))
  const user = await paste(request, response)
  await user.click(await screen.findByRole('button', { name: 'Decode as v0' }))
  await waitFor(() => expect(`${verdict().dataset.level!} ${verdict().getAttribute('aria-busy')!}`).toBe('ok false'))
  expect((await openInEditor(user))()).toEqual([`v3 ${request}`, `v0 ${response}`])
})

it.each([
  ['a body', AS_V4.slice(18), 'The response got a size and a header.'],
  ['a frame without its size', AS_V4.slice(8), 'The response got a size.'],
])('opens %s in the editor, and says what it added', async (_, response, message) => {
  const user = await paste(REQUEST, response)
  expect((await openInEditor(user))()).toEqual([`v4 ${REQUEST}`, `v4 ${AS_V4}`])
  expect(await screen.findAllByText(message)).not.toEqual([])
})
