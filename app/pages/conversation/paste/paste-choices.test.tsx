/** What is behind Change, and how the heading follows a choice or an edit of the header. */
import { screen, waitFor, within } from '@testing-library/react'
import type { UserEvent } from '@testing-library/user-event'
import { expect, it } from 'vitest'
import { click, press, waitForElement } from '../../../testing/controls.ts'
import {
  box,
  expectBytes,
  fillBox,
  findList,
  gridOf,
  openChange,
  paste,
  readBytes,
  READING,
  STATUS,
  VERDICT,
} from '../../../testing/decode-page.ts'
import { expectTexts, expectToContain } from '../../../testing/expect-text.ts'
import { fillIn, find, findAll, giveGridsSize, paths, row, textOf, unfold } from '../../../testing/render-app.tsx'

const HELLO = '0000000e 0012 0000 00000001 0004 6d696e65'

async function selectHeaderField(user: UserEvent, name: string): Promise<void> {
  // Only a layout can tell the tree that it has room to unfold the header.
  if (!paths('request').includes(`header.${name}`)) await unfold(user, 'request', 'header')
  await user.click(find('.row-name', row('request', `header.${name}`)))
}

async function typeOver(user: UserEvent, name: string, digits: string): Promise<void> {
  await selectHeaderField(user, name)
  await press(user, await waitForElement('[role=grid][aria-description]'), digits)
}

it('takes side, API and version by hand, and undo takes the choice back', async () => {
  const user = await paste('0000001a 002f 0000 00000000 0000 0000 00000001 0000 00000001 00000000')
  await openChange(user)
  const spec = await screen.findByRole('group', { name: 'Decode as' })
  const list = (name: string): HTMLSelectElement => within(spec).getByRole('combobox', { name })
  expect(list('API').value).toBe('47')
  await user.selectOptions(list('Side'), 'response')
  await expectTexts(READING, /as you chose$/)
  for (const [name, option] of [
    ['API', '47'],
    ['Version', '0'],
    ['Decode as', 'Body alone'],
  ] as const) {
    await user.selectOptions(list(name), option)
    await waitFor(() => expect(spec.getAttribute('aria-busy')).toBe('false'))
  }
  await waitForElement(gridOf('OffsetDelete v0 response'))
  expect(within(spec).queryByRole('combobox', { name: /Header/ })).toBeNull()
  for (let step = 0; step < 4; step++) await click(user, 'button[aria-label=Undo]')
  await waitForElement(gridOf('OffsetDelete v0 request'))
  await expectTexts(STATUS, 'Well-formed. A broker would reject the empty GroupId.')
})

it('edits a value that has no page of its own where it is shown', async () => {
  const user = await paste('0003 000000000000002a ffffffff 0000 0000019000000000')
  await openChange(user)
  await user.selectOptions(await findList('Decode as'), 'reading:OffsetCommitValue')
  await user.keyboard('{Escape}')
  const offset = await waitForElement('[role=tree] [data-path$="offset"]')
  await user.click(offset)
  await fillIn(user, await within(offset).findByRole('textbox'), '43')
  await expectBytes(gridOf(''), '0003 000000000000002b ffffffff 0000 0000019000000000')
})

it('lets the recognised form be overruled, and lists first what fits too', async () => {
  // Ten numbers that are bytes in decimal as well as in hexadecimal.
  const user = await paste('10, 20, 30, 40, 50, 60, 70, 80, 90, 11')
  await openChange(user)
  const form = await findList('Input format')
  const other = find('optgroup[label="Also fits"] option', form)
  expect(other.textContent).not.toBe(find('option', form).textContent)
  const asHex = '10203040506070809011'
  const asDecimal = '0a141e28323c46505a0b'
  const first = readBytes()
  expect([asHex, asDecimal]).toContain(first)
  await user.selectOptions(form, other)
  await expectBytes(gridOf(''), first === asHex ? asDecimal : asHex)
  expect((await findList('Input format')).value).toMatch(/list|hex/)
})

it('lists what was skipped with its positions', async () => {
  const user = await paste(
    '# the request\n00 00 00 1a 00 2f 00 00 00 00 00 00 00 00 00 00\n00 00 00 01 00 00 00 00 00 01 00 00 00 00\n',
  )
  await openChange(user)
  await user.click(await screen.findByText('1 line skipped'))
  const skipped = await waitForElement('.paste-skipped[open]')
  within(skipped).getByText(/a comment/)
  within(skipped).getByRole('button', { name: '1:1' })
  expect(textOf(skipped)).toContain('# the request')
})

it('lists the arrays of the API under Decode as, and drops the choice for another API', async () => {
  const user = await paste(
    '0000 00000000 00000001 00000002 00000001 00000002 00000001 00000001 0009 00000001 00000002 00000002 00000002 00000001 00000001 00000002',
  )
  await user.selectOptions(await findList('Which API are these bytes from?'), 'Metadata (3)')
  await expectToContain('h1', 'Topics.Partitions')
  await openChange(user)
  const format = await findList('Decode as')
  await expectTexts(
    () => findAll('[label="Elements of an array"] option', format),
    'Brokers',
    'Topics',
    'Topics.Partitions',
  )
  await user.selectOptions(format, 'Brokers')
  await expectToContain('h1', 'Brokers of Metadata response')
  await user.selectOptions(await findList('API'), 'Heartbeat (12)')
  await waitFor(() => expect(textOf(find('h1'))).not.toContain('Brokers'))
  expect(textOf(document.body)).not.toMatch(/could not be decoded this way/i)
})

it('takes an edited API key for no choice, so that the text can change it again', async () => {
  giveGridsSize()
  const user = await paste(HELLO)
  await typeOver(user, 'apiKey', '0010')
  await openChange(user)
  const api = await findList('API')
  await waitFor(() => expect(api.value).toBe('16'))
  expect(api.getAttribute('aria-description')).toBe('from the header')
  await fillBox(user, HELLO)
  await expectTexts('h1', 'ApiVersions request v0')
  await expectTexts(READING, '18 bytes, from hex')
})

it('keeps the API of a response when that of its request is edited', async () => {
  giveGridsSize()
  const user = await paste(`${HELLO}\n00000010 00000001 0000 00000001 0012 0000 0004`)
  await expectTexts('h1', 'ApiVersions v0 request and response')
  await typeOver(user, 'apiKey', '0010')
  await expectTexts('h1', 'ListGroups v0 request and ApiVersions v0 response')
})

it('refuses typing in an outdated frame with a reason, until its text is whole again', async () => {
  giveGridsSize()
  const user = await paste(HELLO)
  await selectHeaderField(user, 'clientId')
  await fillBox(user, `${HELLO}0`)
  await expectToContain(VERDICT, 'Out of date.')
  for (const view of ['[role=tree]', '[role=grid]']) {
    await press(user, find(view), '41')
    await screen.findAllByText(/This frame is out of date/)
    await expectBytes('[role=grid]', HELLO)
  }
  await fillBox(user, HELLO)
  await waitForElement('main[data-age=current]')
  await typeOver(user, 'correlationId', '00000002')
  await waitFor(() => expect(box().value).toBe(HELLO.replace('00000001', '00000002')))
})
