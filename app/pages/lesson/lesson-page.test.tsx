import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { readCourseProgress } from '../../features/course/progress.ts'
import { find, findAll, hex, renderApp } from '../../testing/render-app.tsx'
import { unitsOfKind } from '../../text/course.ts'

const countOpen = (): number => document.querySelectorAll('.connection-exchanges > li[data-open]').length
const heading = (): string | undefined => document.querySelector('h1')?.textContent

test('all exchanges open and close together', async () => {
  const user = await renderApp('learn/connection/')
  await user.click(await screen.findByText('Open all'))
  expect(countOpen()).toBe(7)
  await user.click(screen.getByText('Close all'))
  expect(countOpen()).toBe(0)
})

test('J belongs to a menu while that is open', async () => {
  const user = await renderApp('learn/connection/')
  await user.click(await screen.findByText('Open all'))
  await user.click(screen.getByText('Close all'))
  await user.click(within(find('.topbar')).getByRole('button', { name: 'Docs' }))
  await waitFor(() => find('[role=menu]'))
  await user.keyboard('j')
  expect(findAll('[role=menu]')).toHaveLength(1)
  expect(countOpen()).toBe(0)
})

test('an exchange opens in the editor', async () => {
  const user = await renderApp('learn/connection/')
  await screen.findByText('Open all')
  await user.click(within(document.getElementById('produce')!).getByText('Open in editor'))
  await waitFor(() => expect(hex('request')).toContain('70696e67'))
  expect(location.pathname).toMatch(/api\/Produce\/$/)
  await screen.findByText('Well-formed')
})

test.each(unitsOfKind('chapter'))('the chapter $id has its name and its frame', async ({ href, name }) => {
  await renderApp(`${href}#frame`)
  await screen.findByRole('region', { name: /^\w+ (request|response)$/ })
  expect(heading()).toBe(name)
  const below = [...document.querySelectorAll('.live-figure')].map((figure) => figure.nextElementSibling?.className)
  expect(new Set(below)).toEqual(new Set(['figure-rule']))
})

test.each(['50%', 'nowhere', 'produce/request/body.Nowhere'])(
  'the unknown anchor #%s shows the story',
  async (hash) => {
    const user = await renderApp(`learn/connection/#${hash}`)
    await user.click(await screen.findByText('Open all'))
    expect([heading(), countOpen()]).toEqual(['The illustrated Kafka connection', 7])
    // The lesson remembers the open exchanges across visits.
    await user.click(screen.getByText('Close all'))
  },
)

async function openFigure(unit: string, id: string) {
  const user = await renderApp(`learn/${unit}/`)
  await screen.findByRole('navigation', { name: 'Units' })
  const figure = document.querySelector<HTMLElement>(`[data-figure=${id}]`)!
  const all = (selector: string) => [...figure.querySelectorAll(selector)]
  const texts = (selector: string) => all(selector).map(({ textContent }) => textContent.trim())
  // A figure stays as an earlier test left it.
  await user.click(all('figcaption button')[0]!)
  return {
    user,
    figure,
    texts,
    clickBox: (name: string, row = 0) => user.click(all(`[data-path$="${name}"] .field-box`)[row]!),
    expectBytes: (name: string, ...rows: string[]) =>
      waitFor(() => expect(texts(`[data-path$="${name}"] .field-bytes`)).toEqual(rows)),
  }
}

test('typing changes both rows and releases the preset, and undo brings it back', async () => {
  const { user, texts, clickBox, expectBytes } = await openFigure('classic', 'string-length')
  await clickBox('Name', 1)
  await user.keyboard('d{Enter}')
  await expectBytes('Name', '00 01 64', '02 64')
  expect(texts('.is-marked .field-name')).toEqual(['Name', 'Name'])
  expect(texts('figcaption [aria-pressed=true], .figure-foot [role=status]')).toEqual([''])
  expect(texts('.figure-foot')[0]).toContain('Name (Compact) holds 1 byte, so its length is written as 02.')
  expect(texts('.side-effects')[0]).toContain('size')
  expect(document.querySelector('[data-figure=array-count] .is-marked')).toBeNull()
  await user.keyboard('{Control>}z{/Control}')
  await waitFor(() => expect(texts('figcaption [aria-pressed=true]')).toEqual(['letters']))
  expect(texts('.is-marked, .field-action')).toEqual([])
})

test('null and Escape reach the other row too', async () => {
  const { user, clickBox, expectBytes } = await openFigure('headers', 'request-header')
  await clickBox('clientId')
  await user.keyboard('x')
  await expectBytes('clientId', '00 01 78', '00 01 78')
  await user.keyboard('{Escape}')
  await expectBytes('clientId', '00 06 72 65 61 64 65 72', '00 06 72 65 61 64 65 72')
  await user.keyboard('{Delete}')
  await expectBytes('clientId', 'ff ff', 'ff ff')
})

test('a field is linked where its path differs, and the link opens the current bytes', async () => {
  const { user, figure, clickBox, expectBytes } = await openFigure('assignment', 'passed-on')
  await clickBox('.Partitions[0]')
  await user.keyboard('9{Enter}')
  await expectBytes('.Partitions[0]', '00 00 00 09', '00 00 00 09')
  await user.click(within(figure).getByText('SyncGroup v5 response'))
  await waitFor(() => expect(hex('response')).toContain('00000009ffffffff'))
})

test('a value keeps its box while it is empty, and while it becomes JSON', async () => {
  const { user, texts, clickBox, expectBytes } = await openFigure('marker', 'marker-type')
  expect(texts('.field-name')).toEqual(['crc', 'value', 'crc', 'key: version', 'key: Type'])
  await clickBox('.value')
  expect(texts('.node-extent')[0]).toMatch(/^4 bytes/)
  await user.keyboard('{Backspace}')
  await expectBytes('.value', '')
  await user.keyboard('{{"a":1} ')
  await expectBytes('.value', '7b 22 61 22 3a 31 7d 20')
})

test('a calculator answers for the bytes that it shows', async () => {
  const user = await renderApp('learn/batch/')
  const calculator = await screen.findByRole('group', { name: 'VARINT calculator' })
  const answer = (): string => calculator.querySelector('.figure-result')!.textContent
  expect(answer()).toBe('−64 still fits into one byte, 7f.')
  for (const [label, typed, expected] of [
    ['Value', '64', '64 takes two bytes, 80 01.'],
    ['Value', '−150', 'Here, −150 takes two bytes, ab 02.'],
    ['Value', '0x10', 'Here, 16 takes one byte, 20.'],
    ['Value', 'x', ''],
    ['Bytes (hex)', 'ff 00', 'Here, −64 takes two bytes, ff 00.'],
  ] as const) {
    const input = within(calculator).getByLabelText(label)
    await user.clear(input)
    await user.type(input, typed)
    expect(answer()).toBe(expected)
  }
})

test('Decompress shows the records of the whole frame', async () => {
  const user = await renderApp('learn/compression/#frame')
  await user.click(await screen.findByText('Decompress'))
  expect(await within(document.getElementById('frame')!).findAllByText('"ping"')).toHaveLength(3)
})

// e2e/learn/course.spec.ts scrolls to the end, which needs a layout.
test('Next unit at the top of a lesson does not mark it as done', async () => {
  const user = await renderApp('learn/classic/')
  await user.click(within(await screen.findByRole('navigation', { name: 'Units' })).getByText('Next unit'))
  await waitFor(() => expect(heading()).toBe('Tagged fields'))
  expect(readCourseProgress()).toMatchObject({ doneCount: 0 })
})
