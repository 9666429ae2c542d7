import { act, screen, waitFor, within } from '@testing-library/react'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { selectionStore } from '../../document/selection.ts'
import { grid, inspector, renderApp, row, textOf, type } from '../../testing/render-app.tsx'
import { openInspector } from './inspector-slot.tsx'

const PRODUCE = 'api/Produce/?v=13&values=example'
const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'

const text = (): string => inspector().textContent.replace(/\s+/g, ' ')
const select = (path: string): void => act(() => selectionStore.getState().select('request', path, 'grid'))
const buttons = (): HTMLElement[] => within(inspector()).getAllByRole('button')

describe('the inspector', () => {
  test('summarises the frame while idle, and leads to a field to try', async () => {
    const user = await renderApp(PRODUCE)
    const legend = within(screen.getByRole('list', { name: 'Legend' })).getAllByRole('listitem')
    expect(legend.slice(0, 6).map(textOf).join(', ')).toBe(
      'frame size, header, request body, RecordBatch, Record, tagged_fields',
    )
    expect(text()).toContain('Flexible: compact lengths are stored plus one')
    await user.click(within(inspector()).getByRole('button', { name: 'key' }))
    expect(selectionStore.getState().selected?.path).toBe(`${BATCH}.records[0].key`)
  })

  test.each([
    [
      `${BATCH}.records[0].key`,
      'Record[0] / key 11 bytes at 0x0075',
      'zigzag varint: hex 14 is 20, which stands for 10.',
    ],
    ['header.clientId', 'client_id 8 bytes at 0x000c', 'The length comes first: hex 00 06 is 6, big-endian.'],
    ['body.TransactionalId', 'Request / TransactionalId', 'stored plus one, as a varint: hex 00 means null.'],
    ['body.TopicData.length', 'TopicData / length 1 byte at 0x001c', '2 − 1 = 1 element'],
    ['header._tags', 'tagged_fields 1 byte at 0x0014', 'No tagged field follows.'],
  ])('explains the bytes of %s, with More as its only button', async (path, extent, encoding) => {
    await renderApp(PRODUCE)
    select(path)
    expect(text()).toContain(extent)
    expect(text()).toContain(encoding)
    expect(buttons()).toHaveLength(1)
  })

  test('says what an edit also changed, until another field is selected', async () => {
    const user = await renderApp(PRODUCE)
    await type(user, 'request', `${BATCH}.records[0].key`, 'order-1001-b')
    await waitFor(() =>
      expect(text()).toMatch(/Your edit also changed keyLength \d+ → 12 .*crc recomputed .*size \d+ → 252/),
    )
    select('body.Acks')
    expect(text()).not.toContain('Your edit also changed')
    expect(text()).toContain('Description')
  })

  test('explains the field that was typed over, and leaves its cause to the panel', async () => {
    // A grid takes keys once it has a size.
    const measure = vi.spyOn(Element.prototype, 'getBoundingClientRect').mockReturnValue(new DOMRect(0, 0, 360, 36))
    onTestFinished(() => measure.mockRestore())
    const user = await renderApp(PRODUCE)
    select(`${BATCH}.crc`)
    act(() => grid('request').focus())
    expect(text()).toContain('Overwriting')
    await user.keyboard('12')
    await waitFor(() => expect(text()).toMatch(/crc 4 bytes at 0x0045.*12 7d b2 24/))
    expect(screen.getByRole('group', { name: 'Verdict' }).textContent).toContain('Malformed: 1 mistake.')
    expect(text()).not.toContain('Cause')
  })

  test('has its tools under More, and their keys without it', async () => {
    const user = await renderApp(PRODUCE)
    select('body.Acks')
    await user.keyboard(']')
    expect(text()).toContain('Request / TimeoutMs')
    await user.click(screen.getByRole('button', { name: 'More details' }))
    await user.click(screen.getByRole('button', { name: 'Previous field' }))
    expect(selectionStore.getState().selected?.path).toBe('body.Acks')
    expect(screen.getByRole('button', { name: 'Copy the hex' })).toBeDefined()
    await user.click(screen.getByRole('button', { name: 'More details' }))
    expect(buttons()).toHaveLength(1)
  })

  test('opens on demand on a phone, and Escape closes it', async () => {
    const user = await renderApp(PRODUCE, { width: 390, height: 844 })
    select('body.Acks')
    act(openInspector)
    expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Close the inspector' }))
    await user.keyboard('{Escape}')
    expect(inspector().classList).not.toContain('is-sheet')
  })
})

test('the side effects of a removal stay until the user selects another row', async () => {
  const user = await renderApp('api/Metadata/?v=12&values=example')
  await user.click(row('request', 'body.Topics[0]'))
  await user.keyboard('{Delete}')
  await waitFor(() => expect(document.querySelector('.side-effects')).not.toBeNull())
  await user.click(row('request', 'body.AllowAutoTopicCreation'))
  expect(document.querySelector('.side-effects')).toBeNull()
})
