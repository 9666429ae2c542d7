import { act, screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { currentUrl } from '../../routing/browser-history.ts'
import { fillIn, find, findAll, renderApp, textOf } from '../../testing/render-app.tsx'
import { WIRE_TYPES } from '../../text/reference/wire-types.ts'
import { messageStore } from '../../ui/messages.ts'

const box = (label: string): HTMLInputElement => screen.getByLabelText(label)
const partitions = (): string[] => findAll('.key-partitions td:last-child').map((cell) => textOf(cell).trim())
const boxesOf = (name: string) => findAll(`[aria-label="${name} calculator"] input`) as HTMLInputElement[]

test('the page asks its question, and answers it for an example', async () => {
  await renderApp('reference/partitioner/')
  expect(textOf(find('h1'))).toBe('Which partition does this key go to?')
  expect([box('Key').value, box('Partition count').value]).toEqual(['alice', '12'])
  expect(findAll('.key-partitions tbody th').map(textOf)).toEqual(['Java', 'librdkafka', 'sarama'])
  expect(currentUrl().hash).toBe('')
})

// From Java's BuiltInPartitioner, from zlib's CRC-32, which librdkafka uses, and from Go's hash/fnv.
test.each([
  ['abc', '2147483647', ['479470107', '891568578', '440920331']],
  ['', '12', ['9', 'random', '3']],
  ['Zoë 日本 😀', '50', ['35', '22', '35']],
  [' <b>a&b=c#%41+ ', '7', ['2', '3', '1']],
  ['alice', '1', ['0', '0', '0']],
])('the key “%s” among %s partitions, typed and from its link', async (key, count, expected) => {
  const user = await renderApp('reference/partitioner/')
  await fillIn(user, box('Key'), key)
  await fillIn(user, box('Partition count'), count)
  expect(partitions()).toEqual(expected)
  await renderApp(`reference/partitioner/${currentUrl().hash}`)
  expect([box('Key').value, box('Partition count').value]).toEqual([key, count])
  expect(partitions()).toEqual(expected)
})

test.each(['', '0', '-3', '1.5', '1e3', '0x10', 'many', '2147483648'])('the count “%s” is refused', async (count) => {
  await renderApp(`reference/partitioner/#1.key=a&partitions=${count}`)
  expect(textOf(find('.error-note'))).toContain('a whole number from 1 to 2147483647')
  expect(box('Partition count').getAttribute('aria-invalid')).toBe('true')
  expect(partitions()).toEqual(['–', '–', '–'])
})

test.each(['#clients', '#2.key=b', '#1.', '#1.other=%zz'])('%s leaves the example', async (fragment) => {
  await renderApp(`reference/partitioner/${fragment}`)
  expect(box('Key').value).toBe('alice')
  expect(currentUrl().hash).toBe(fragment)
})

test('a key that is too long for a link is still hashed, and leaves no other key in the link', async () => {
  const user = await renderApp('reference/partitioner/#1.key=a&partitions=3')
  await fillIn(user, box('Key'), 'k'.repeat(70_000))
  expect(textOf(find('.partitioner'))).toContain('70,000 bytes')
  expect(currentUrl().hash).toBe('')
  expect(messageStore.getState().open.map(({ text }) => text)).toEqual([expect.stringContaining('too long for a link')])
})

test('the link has what was typed into each calculator, and opens at the last one', async () => {
  const user = await renderApp('reference/types/#UUID')
  expect(document.activeElement?.id).toBe('UUID')
  await fillIn(user, boxesOf('VARINT')[0]!, '1')
  await fillIn(user, boxesOf('STRING')[0]!, 'a&b=é')
  await fillIn(user, boxesOf('VARINT')[1]!, 'ac 02')
  expect(currentUrl().hash).toBe('#1.VARINT.hex=ac+02&STRING=a%26b%3D%C3%A9')
  expect(find('#VARINT h2 a').getAttribute('href')).toBe('reference/types/#1.VARINT.hex=ac+02')
  expect(find('#UUID h2 a').getAttribute('href')).toBe('reference/types/#UUID')
  await renderApp(`reference/types/${currentUrl().hash}`)
  expect(boxesOf('VARINT').map(({ value }) => value)).toEqual(['150', 'ac 02'])
  expect(boxesOf('STRING')[0]!.value).toBe('a&b=é')
  expect(document.activeElement?.id).toBe('VARINT')
})

test('every wire type takes an empty or a wrong input from its link', async () => {
  const names = WIRE_TYPES.filter(({ type }) => type !== undefined).map(({ name }) => name)
  await renderApp(`reference/types/#1.${names.map((name, i) => (i % 2 ? `${name}=` : `${name}.hex=zz`)).join('&')}`)
  for (const [i, name] of names.entries()) expect(boxesOf(name)[i % 2 ? 0 : 1]!.value, name).toBe(i % 2 ? '' : 'zz')
})

test('Back returns to the input', async () => {
  const user = await renderApp('reference/partitioner/')
  await fillIn(user, box('Key'), 'bob')
  await user.click(within(find('.article > nav')).getByRole('link', { name: 'Glossary' }))
  act(() => history.back())
  await waitFor(() => expect(box('Key').value).toBe('bob'))
})

test('a lesson’s calculator keeps its input too', async () => {
  const user = await renderApp('learn/batch/')
  await screen.findByRole('group', { name: 'VARINT calculator' })
  await fillIn(user, boxesOf('VARINT')[0]!, '-300')
  await renderApp(`learn/batch/${currentUrl().hash}`)
  expect(boxesOf('VARINT').map(({ value }) => value)).toEqual(['-300', 'd7 04'])
})

test.each(['reference/settings/', 'learn/batching/#keys'])('%s links to the page', async (url) => {
  await renderApp(url)
  await waitFor(() => find(':is([id="partitioner.class"], #keys) a[href="reference/partitioner/"]'))
})

test('Copy link has the key and the count', async () => {
  const user = await renderApp('reference/partitioner/')
  await fillIn(user, box('Key'), 'a&b')
  await user.click(screen.getByRole('button', { name: 'Copy link' }))
  expect(await navigator.clipboard.readText()).toMatch(/reference\/partitioner\/#1\.key=a%26b&partitions=12$/)
})
