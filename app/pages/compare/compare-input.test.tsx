import { fireEvent, screen, waitFor } from '@testing-library/react'
import { expect, test } from 'vitest'
import { fillIn, findAll, renderApp } from '../../testing/render-app.tsx'

const HELLO = '00000019001200030000000500046d696e6500056d696e6504302e3100'
const METADATA = '0000001c000300090000000100046d696e650002076f72646572730001000000'
const LITERAL = `b'${HELLO.replace(/../g, '\\x$&')}'`

const box = (slot: string) => screen.getByRole<HTMLTextAreaElement>('textbox', { name: `Input ${slot}` })
const readGrids = () =>
  findAll('.pane').map((pane) => findAll('.run', pane).reduce((hex, run) => hex + run.textContent, ''))
const withoutSpaces = (texts: readonly string[]) => texts.map((text) => text.replace(/\s/g, ''))
const expectBoxes = (...texts: string[]) =>
  waitFor(() => expect(withoutSpaces([box('A').value, box('B').value])).toEqual(texts))
const expectGrids = (...frames: string[]) => waitFor(() => expect(withoutSpaces(readGrids())).toEqual(frames))

async function compareTwo() {
  const user = await renderApp('compare/')
  await fillIn(user, box('A'), LITERAL)
  await fillIn(user, box('B'), METADATA)
  await expectGrids(HELLO, METADATA)
  return { user, click: (name: string) => user.click(screen.getByRole('button', { name })) }
}

test('the boxes follow Swap and undo, and keep a text whose frame is shown', async () => {
  const { click } = await compareTwo()
  await expectBoxes(LITERAL, METADATA)
  await click('Swap')
  await expectBoxes(METADATA, HELLO)
  await click('Undo')
  await expectBoxes(LITERAL, METADATA)
})

test('the text that a box had before is read again', async () => {
  const { user, click } = await compareTwo()
  await click('Swap')
  await fillIn(user, box('B'), METADATA)
  await expectGrids(METADATA, METADATA)
})

test('Ctrl+Z in a box takes back half-typed text, and then goes through the history of the page', async () => {
  const { user, click } = await compareTwo()
  await click('Swap')
  await fillIn(user, box('A'), HELLO)
  await expectGrids(HELLO, HELLO)
  await fillIn(user, box('A'), 'not yet')
  await expectBoxes('notyet', HELLO)
  for (const texts of [
    [HELLO, HELLO],
    [METADATA, HELLO],
    [HELLO, METADATA],
  ]) {
    await user.keyboard('{Control>}z{/Control}')
    await expectBoxes(...texts)
    await expectGrids(...texts)
  }
})

test('Ctrl+Z after a stray key keeps the pasted text with all its frames', async () => {
  const { user } = await compareTwo()
  await fillIn(user, box('B'), `${LITERAL}\n${METADATA}`)
  await expectGrids(HELLO, HELLO)
  await user.keyboard('{Enter}x{Control>}z{/Control}')
  await expectBoxes(LITERAL, LITERAL + METADATA)
  expect(screen.getByLabelText('Frame of B').children).toHaveLength(2)
})

test('Ctrl+Z takes back the first paste of each side, and redo returns its text', async () => {
  const { user } = await compareTwo()
  await waitFor(() => expect(location.hash).not.toBe(''))
  await user.keyboard('{Control>}z{/Control}')
  await expectBoxes(LITERAL, '')
  await expectGrids()
  await user.keyboard('{Control>}z{/Control}')
  await expectBoxes('', '')
  await waitFor(() => expect(location.hash).toBe(''))
  await user.keyboard('{Control>}{Shift>}zz{/Shift}{/Control}')
  await expectBoxes(LITERAL, METADATA)
  await expectGrids(HELLO, METADATA)
})

const pasteOutside = (text: string, files: File[] = []) =>
  fireEvent.paste(document.body, { clipboardData: { getData: () => text, files } })

test('a paste outside the boxes fills the first empty one, and opens Decode if there is none', async () => {
  const user = await renderApp('compare/')
  pasteOutside(LITERAL)
  pasteOutside(METADATA)
  await expectGrids(HELLO, METADATA)
  await user.clear(box('A'))
  pasteOutside(METADATA)
  await expectGrids(METADATA, METADATA)
  pasteOutside(HELLO)
  await waitFor(() => expect(location.pathname).toMatch(/decode\/$/))
})

test('a pasted file goes to the empty box, and half-typed text stays', async () => {
  const user = await renderApp('compare/')
  await fillIn(user, box('A'), '000')
  pasteOutside('', [new File([METADATA], 'frame.txt')])
  await expectBoxes('000', METADATA)
})
