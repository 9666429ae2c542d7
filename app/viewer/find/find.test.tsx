/** Finding one's way in a frame: Find and Go to. */
import { act, screen, waitFor, within } from '@testing-library/react'
import { beforeEach, expect, test, vi } from 'vitest'
import { hexEncode } from '../../../codec/index.ts'
import { largeMetadata } from '../../../codec/testdata/large-frames.ts'
import {
  expectText,
  fillIn,
  find,
  findAll,
  giveGridsSize,
  grid,
  more,
  pick,
  renderApp,
  row,
  showTab,
  textOf,
} from '../../testing/render-app.tsx'

const bar = () => within(find('[role=search][aria-label="Find in the frame"]'))
const status = () => bar().getByRole('status')
const verdict = () => find('[role=group][aria-label=Verdict]')

/** The result of Find is a lazy part. React resumes a suspended render only after an awaited `act`. */
const loadResult = () => act(() => vi.dynamicImportSettled())

beforeEach(giveGridsSize)

async function pasteFrame(bytes: Uint8Array) {
  const user = await renderApp('decode/', { width: 1366, height: 650 })
  await waitFor(() => expect(document.activeElement).toBe(screen.getByRole('textbox', { name: 'Bytes in any form' })))
  await user.paste(hexEncode(bytes))
  return user
}

test('bytes are found as hexadecimal, as text and as numbers', async () => {
  const user = await renderApp('api/Metadata/?v=9&values=example')
  await showTab(user, 'Response')
  act(() => grid('response').focus())
  await user.keyboard('{Control>}f{/Control}')
  await loadResult()
  await user.keyboard('9092')
  await expectText(status, '1 of 3: int32')
  await user.keyboard('{Enter}')
  await expectText(status, '2 of 3: int32')
  await waitFor(() => expect(row('response', 'body.Brokers[1].Port').getAttribute('aria-selected')).toBe('true'))
  await user.keyboard('{Shift>}{Enter}{/Shift}')
  await expectText(status, '1 of 3')
  await fillIn(user, bar().getByRole('textbox'), 'payments')
  await expectText(status, '1 of 1: text')
  await waitFor(() => expect(findAll('.mark-found')).toHaveLength(1))
  await fillIn(user, bar().getByRole('textbox'), '00 00 23 84')
  await expectText(status, '1 of 3: hex')
  await fillIn(user, bar().getByRole('textbox'), 'nowhere')
  await expectText(status, /^Not found$/)
  await user.keyboard('{Escape}')
  await waitFor(() => expect(document.activeElement).toBe(grid('response')))
})

test('Ctrl+G steps through the matches of Find', async () => {
  const user = await renderApp('api/Heartbeat/?values=example')
  const result = () => find('.find-result')
  await user.dblClick(find('h1'))
  await user.click(find('.row-name', row('request', 'body.GroupId')))
  await more(user, 'Find in the frame')
  await loadResult()
  await user.paste('shop')
  await expectText(result, '2 of')
  await user.keyboard('{Control>}g{/Control}')
  await expectText(result, '3 of')
  await user.keyboard('{Control>}{Shift>}G{/Shift}{/Control}')
  await expectText(result, '2 of')
})

test('in Both, a miss names its side, and the menu offers no key that would edit a value', async () => {
  const user = await renderApp('api/Heartbeat/')
  await showTab(user, 'Both')
  await more(user)
  await expectText(() => screen.getByRole('menuitem', { name: /^Go to offset/ }), /^Go to offset decimal or hex$/)
  await pick(user, 'Find in the frame')
  await loadResult()
  await fillIn(user, bar().getByRole('textbox'), 'ThrottleTimeMs')
  await expectText(status, /^Not found in Request$/)
})

test('Copy begins with the frame after Find has selected some bytes', async () => {
  const user = await renderApp('api/Heartbeat/?v=4')
  await more(user, 'Find in the frame')
  await loadResult()
  await fillIn(user, bar().getByRole('textbox'), '01 01')
  await waitFor(() => expect(row('request', 'body.MemberId').getAttribute('aria-selected')).toBe('true'))
  await user.click(screen.getByLabelText('Copy the request as'))
  const menu = within(await waitFor(() => find('[role=menu]')))
  const isChecked = (name: RegExp) => menu.getByRole('menuitemradio', { name }).getAttribute('aria-checked')
  expect(isChecked(/Selected bytes, 2 bytes/)).toBe('false')
  expect(isChecked(/Request, 23 bytes/)).toBe('true')
})

test('Go to shows both readings of plain digits, and takes either', async () => {
  const user = await pasteFrame(largeMetadata())
  await expectText(() => find('h1'), /^Metadata response v11 or v12$/)
  await expectText(verdict, 'Fits v11 or v12.')
  for (const [text, keys, label] of [
    ['4711', '{Enter}', 'Hex 0x4711 (byte 18,193) Enter'],
    ['4711', '{Shift>}{Enter}{/Shift}', 'Decimal 4,711 (0x1267) Shift Enter'],
    ['20000', '{Enter}', 'Decimal 20,000 (0x4e20) Enter'],
  ] as const) {
    await more(user, 'Go to offset')
    const goTo = within(find('.grid-bar'))
    await fillIn(user, goTo.getByRole('textbox', { name: 'Go to offset' }), text)
    const field = textOf(find('code', goTo.getByRole('button', { name: (name) => name.includes(label) })))
    await user.keyboard(keys)
    await waitFor(() => expect(textOf(find('.inspector .crumbs'))).toBe(field))
    await expectText(() => find('.byte-sheet [aria-live]'), `offset ${/0x\w+/.exec(label)![0]},`)
  }
})

test('a response without errors says that only its version is unknown', async () => {
  await pasteFrame(largeMetadata(9))
  await expectText(verdict, 'Only the version is unknown: v11 or v12, with the same fields.')
})
