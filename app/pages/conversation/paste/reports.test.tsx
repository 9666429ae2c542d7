import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { exampleFrame, getApi, hexEncode, type Side } from '../../../../codec/index.ts'
import { failedExample } from '../../../../codec/testdata/failed-example.ts'
import { selectionStore } from '../../../document/selection.ts'
import { press } from '../../../testing/controls.ts'
import { expectTexts, expectToContain } from '../../../testing/expect-text.ts'
import { shownPaste, find, findAll, inspector, renderApp, row, textOf, type } from '../../../testing/render-app.tsx'
import { messageStore } from '../../../ui/messages.ts'

const REQUEST = '0000001c000300090000000100046d696e650002076f72646572730001000000'
const DENIED =
  '0000003900000001000000000002000000010a6c6f63616c686f7374000023840000000000000102001d076f7264657273000180000000008000000000'
const NO_TAGS =
  '000000330003000c00000007000b62696c6c696e672d737663020000000000000000000000000000000009696e766f6963657300010000'
const PAIR = `${REQUEST}\n${DENIED}`
const CODE = 'body.Topics[0].ErrorCode'
const ERROR = 'TOPIC_AUTHORIZATION_FAILED for orders'

const example = (api: string, side: Side, version: number): string =>
  hexEncode(exampleFrame(getApi(api)!, side, version))
const failed = (api: string, version: number): string => hexEncode(failedExample(getApi(api)!, version).bytes)

const verdict = (): HTMLElement => screen.getByRole('group', { name: 'Verdict' })
const status = (): string => textOf(within(verdict()).getByRole('status'))
const lines = (): string[] => findAll('.frame-report').map(textOf)
const selected = (): string | undefined => selectionStore.getState().selected?.path
const announced = (): string => messageStore.getState().announced.text

/** Waits for the verdict, and for the code of the line. */
async function settle(): Promise<void> {
  await act(() => shownPaste().settled())
  await waitFor(() => expect(verdict().getAttribute('aria-busy')).toBe('false'))
  await act(() => vi.dynamicImportSettled())
}

async function paste(text: string, width = 1440, height = 900) {
  const user = await renderApp('?paste', { width, height })
  await act(() => Promise.resolve().then(() => shownPaste().change({ input: text, pasted: 'all' })))
  await settle()
  return user
}

const expectLines = (...expected: string[]): Promise<void> => waitFor(() => expect(lines()).toEqual(expected))

it('names the error of a pair in its heading, selects it, and announces it', async () => {
  const user = await paste(PAIR)
  await expectLines('orders', ERROR)
  expect([status(), selected()]).toEqual(['Well-formed. The response reports an error.', CODE])
  expect(announced()).toBe(`Metadata v9 response reports ${ERROR}.`)

  await user.click(within(find('.frame-report')).getByRole('button', { name: 'orders' }))
  expect(selected()).toBe('body.Topics[0].Name')
  expect(textOf(find('.is-failure', row('response', CODE)))).toBe('TOPIC_AUTHORIZATION_FAILED')
  await user.click(screen.getByRole('button', { name: 'TOPIC_AUTHORIZATION_FAILED' }))
  expect(selected()).toBe(CODE)
})

it('names it after the verdict with one frame in view, outside the live region', async () => {
  const user = await paste(PAIR, 1100)
  await expectLines(`It reports ${ERROR}.`)
  expect([status(), selected()]).toEqual(['Well-formed.', CODE])
  await user.click(screen.getByRole('tab', { name: 'Request' }))
  await expectLines('orders')
  await user.click(screen.getByRole('tab', { name: 'Response' }))
  await expectLines(`It reports ${ERROR}.`)
  expect(selected()).toBeUndefined()
})

it('follows an edit, which selects and announces nothing', async () => {
  const user = await paste(PAIR)
  await expectLines('orders', ERROR)
  const { count } = messageStore.getState().announced
  await type(user, 'response', CODE, '3')
  await expectLines('orders', 'UNKNOWN_TOPIC_OR_PARTITION for orders')
  expect(messageStore.getState().announced.count).toBe(count)
})

it('selects nothing after an edit of the text', async () => {
  await paste(PAIR)
  fireEvent.change(screen.getByRole('textbox', { name: 'Bytes in any form' }), {
    target: { value: PAIR.replace('001d07', '000307') },
  })
  await expectLines('orders', 'UNKNOWN_TOPIC_OR_PARTITION for orders')
  await settle()
  expect(selected()).toBeUndefined()
})

it('keeps a routine error calm', async () => {
  await paste(`${example('Heartbeat', 'request', 4)}\n${failed('Heartbeat', 4)}`)
  await expectLines('shop, GenerationId 1', 'REBALANCE_IN_PROGRESS')
  expect([selected(), findAll('.is-failure')]).toEqual([undefined, []])
})

it.each([
  ['a phone', 390, 800, [`It reports ${ERROR}.`]],
  ['a low window', 1280, 585, ['orders', ERROR]],
])('names the error on %s, but selects nothing', async (_, width, height, expected) => {
  await paste(PAIR, width, height)
  await expectLines(...expected)
  expect(selected()).toBeUndefined()
})

it("leaves a link's field selected", async () => {
  await renderApp(`?paste&frame=2&at=body.ControllerId#hex=${REQUEST}%20${DENIED}`)
  await expectLines('orders', ERROR)
  await settle()
  expect(selected()).toBe('body.ControllerId')
})

it('leaves the verdict and the selection to a mismatch', async () => {
  await paste(PAIR.replace('6f7264657273', '6f7264657274'))
  await expectLines('ordert', ERROR)
  expect(status()).toBe('Well-formed, but the response does not match its request.')
  expect(selected()).toMatch(/^body\.Topics(?!.*ErrorCode)/)
})

it('still calls a guess one, and gives it no label', async () => {
  await paste(failed('Produce', 9))
  await expectLines('It reports MESSAGE_TOO_LARGE for orders-0.')
  expect(status()).toBe('Well-formed. Only a guess.')
  await paste(example('Produce', 'response', 9))
  expect([status(), lines()]).toEqual([expect.stringMatching(/is a guess\.$/), []])
})

it('labels one sound frame, but not in a list, on a phone, or in place of a note', async () => {
  const request = example('Produce', 'request', 9)
  await paste(request)
  await expectLines('orders-0, 3 records, Acks -1')
  expect([status(), selected(), announced()]).toEqual(['Well-formed', undefined, ''])
  await paste(`${request}\n${REQUEST}`)
  expect(lines()).toEqual([])
  await paste(request, 390)
  expect(lines()).toEqual([])
  await paste(
    example('Heartbeat', 'request', 4)
      .replace('0573686f70', '01')
      .replace(/^.{8}/, (size) => (parseInt(size, 16) - 4).toString(16).padStart(8, '0')),
  )
  expect([status(), lines()]).toEqual([expect.stringContaining('The group id must not be empty.'), []])
})

it('announces the API and the cause of a broken paste, and reports none of its values', async () => {
  await paste(NO_TAGS)
  expect(status()).toBe('Malformed: 1 mistake. Brokers accept this, but read other values.')
  expect([announced(), lines()]).toEqual(['Metadata v12 request. Tag buffer missing in the header.', []])
  const fix = within(verdict()).getByRole('button', { name: 'Apply fix' })
  expect(fix.getAttribute('aria-description')).toBe('Tag buffer missing in the header.')
})

it('lets the selected error take typing once the tree has the focus', async () => {
  const user = await paste(PAIR, 1366, 650)
  await expectToContain(inspector, 'TOPIC_AUTHORIZATION_FAILED')
  await press(user, find('.pane[data-side=response] [role=tree]'), '3')
  await expectTexts('.pane[data-side=response] .frame-report', 'UNKNOWN_TOPIC_OR_PARTITION for orders')
})
