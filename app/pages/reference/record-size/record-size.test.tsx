import { screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { currentEntry, currentUrl } from '../../../routing/browser-history.ts'
import { paste } from '../../../testing/decode-page.ts'
import { expectText, fillIn, find, findAll, renderApp, textOf } from '../../../testing/render-app.tsx'

const PAGE = 'reference/record-size/'
const box = (label: string): HTMLInputElement => screen.getByLabelText(label)
const answer = (): string => textOf(find('.size-answer'))
const remarks = (): HTMLElement => find('.size-remarks')
const editorButton = (): HTMLButtonElement => screen.getByRole('button', { name: 'Open in editor' })

test.each([
  ['', '11 bytes too large for max.request.size. The largest value that fits has 1,048,489 bytes.'],
  [
    '#1.client=librdkafka&key=36&value=1,000&headers=11%2B55',
    'It fits, with 998,860 bytes to spare under message.max.bytes. The largest value that fits has 999,860 bytes.',
  ],
  [
    '#1.client=sarama&value=1048541',
    '1 byte too large for Producer.MaxMessageBytes. The largest value that fits has 1,048,516 bytes, because of max.message.bytes.',
  ],
  ['#1.key=2000000&value=0', '951,512 bytes too large for max.request.size. Not even an empty value fits.'],
])('answers for “%s”', async (fragment, expected) => {
  await renderApp(PAGE + fragment)
  expect(answer()).toBe(expected)
})

test('a changed limit counts, and is in the link', async () => {
  const user = await renderApp(PAGE)
  await fillIn(user, box('max.request.size'), '2000000')
  expect(answer()).toMatch(/^It fits, with 16 bytes to spare under max.message.bytes/)
  await user.click(screen.getByRole('button', { name: 'Copy link' }))
  expect(await navigator.clipboard.readText()).toMatch(/reference\/record-size\/#1\.max\.request\.size=2000000$/)
})

test('several records are one batch, which clients split', async () => {
  await renderApp(`${PAGE}#1.value=1000&records=2000`)
  expect(answer()).toMatch(/^971,409 bytes too large for max.message.bytes/)
  expect(textOf(remarks())).toMatch(/judged as one batch\. Clients split them.* One record fits by itself\./)
})

test.each([
  ...['-1', '1.5', '1,5', '1e3', '2147483648'].map((text) => [`value=${text}`, 'from 0 to 2,147,483,647']),
  ['records=0', 'The number of records must be a whole number from 1'],
  ['headers=100', 'the sizes of its name and value'],
  ['headers=4%2B-1', 'the sizes of its name and value'],
  ['value=2000000000&records=2', 'no batch can have more than'],
  ['client=librdkafka&message.max.bytes=999', 'from 1,000 to 1,000,000,000'],
  ['client=other', 'a client that the page does not know'],
  ['codec=brotli', 'a codec that the page does not know'],
])('refuses %s', async (input, message) => {
  await renderApp(`${PAGE}#1.${input}`)
  expect(textOf(find('.error-note'))).toContain(message)
  expect([findAll('.size-answer'), editorButton().disabled]).toEqual([[], true])
})

test('of a pasted value only its sizes are kept, and they give the same answer', async () => {
  const user = await renderApp(`${PAGE}#1.codec=gzip`)
  expect(textOf(remarks())).toContain('To estimate gzip, paste the value.')
  await user.click(box('Or paste the value'))
  await user.paste('hünter2\r\n'.repeat(1000))
  await expectText(remarks, /is an estimate: our gzip makes \d\d bytes/)
  const [said, { hash }] = [answer(), currentUrl()]
  expect(hash).toMatch(/^#1\.codec=gzip&value=10000&compressed=\d\d$/)
  expect(JSON.stringify([currentEntry(), Object.entries(localStorage), Object.entries(sessionStorage)])).not.toContain(
    'nter2',
  )
  const again = await renderApp(PAGE + hash)
  expect(answer()).toBe(said)
  await again.selectOptions(box('Codec'), 'lz4')
  expect(textOf(remarks())).toContain('To estimate lz4, paste the value.')
})

test('a text in a box for sizes reaches neither the URL nor the history', async () => {
  const user = await renderApp(PAGE)
  expect(textOf(remarks())).toContain('is an example')
  await fillIn(user, box('Key bytes'), '7')
  await fillIn(user, box('Value bytes'), 'password=hunter2')
  expect([box('Value bytes').value, currentUrl().hash]).toEqual(['password=hunter2', '#1.key=7'])
  await user.click(screen.getByRole('button', { name: 'Copy link' }))
  expect(JSON.stringify([currentEntry(), await navigator.clipboard.readText()])).not.toContain('hunter2')
})

test.each([
  '% ERROR: Failed to produce message (1100000 bytes): Broker: Message size too large',
  '% Delivery failed for message: Broker: Message size too large',
])('kcat’s error leads to the limits of librdkafka: %s', async (line) => {
  await paste(line)
  const link = await screen.findByRole('link', { name: 'Find the largest value that fits' })
  expect(link.getAttribute('href')).toBe(`${PAGE}#1.client=librdkafka`)
})

test('the editor gets such a record, up to a size', async () => {
  await renderApp(`${PAGE}#1.value=5000000`)
  expect(editorButton().disabled).toBe(true)
  const user = await renderApp(`${PAGE}#1.client=sarama&key=2&value=5`)
  await user.click(editorButton())
  await expectText(() => find('.pane[data-side="request"]'), /vvvvv/)
  expect(currentUrl().search).toContain('v=9')
})
