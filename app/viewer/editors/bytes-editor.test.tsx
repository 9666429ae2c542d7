/** The editor of bytes: a format that is chosen after typing, and a large value that is edited in parts. */
import { screen, waitFor, within } from '@testing-library/react'
import { describe, expect, test } from 'vitest'
import { encodeFrame, encodeRecords } from '../../../codec/index.ts'
import { encodeFragment } from '../../document/link-fragment.ts'
import { expectText, fillIn, find, renderApp, row } from '../../testing/render-app.tsx'

test.each([
  ['0x0 0x1, 0xca 0xfe', 'AAHK/g=='],
  ['0xcafe', btoa('0xcafe')],
  ['ca fe', btoa('ca fe')],
])('choosing hex after typing %j as text leaves the bytes %s', async (typed, base64) => {
  const user = await renderApp('api/Produce/?values=example')
  const key = row('request', 'body.TopicData[0].PartitionData[0].Records.batch[0].records[0].key')
  await user.click(key)
  await fillIn(user, within(key).getByRole('textbox'), typed)
  for (const form of ['hex', 'base64'])
    await user.selectOptions(within(key).getByRole('combobox', { name: 'Format' }), form)
  await waitFor(() => expect(within(key).getByRole<HTMLTextAreaElement>('textbox').value).toBe(base64))
})

describe('a large value', () => {
  const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
  const VALUE = `${BATCH}.records[0].value`
  const SIZE = 900_000

  const editor = () => within(row('request', VALUE))
  const field = () => editor().getByRole<HTMLTextAreaElement>('textbox', { name: 'value as hex' })
  const expectField = (digits: RegExp) => waitFor(() => expect(field().value).toMatch(digits))
  /** The inspector counts the value with its length, which takes three bytes. */
  const expectSize = (size: number) => expectText(() => find('.node-extent'), `${size + 3} bytes`)

  /** Opens a Produce request whose record holds bytes that are no text, 0 to 250 over and over, and clicks them. */
  async function clickLarge() {
    const value = Uint8Array.from({ length: SIZE }, (_, i) => i % 251)
    const records = await encodeRecords([{ records: [{ key: null, value }] }])
    const topicData = [{ name: 'orders', partitionData: [{ index: 0, records }] }]
    const body = { transactionalId: null, acks: 1, timeoutMs: 0, topicData }
    const request = encodeFrame({ side: 'request', apiKey: 0, version: 9, body })
    const user = await renderApp(`api/Produce/?v=9#${encodeFragment({ request })}`)
    await user.click(await waitFor(() => find('.row-value', row('request', VALUE))))
    return user
  }

  test('has a part in the page after a click, and the others are a step away', async () => {
    const user = await clickLarge()
    await waitFor(() => expect(document.activeElement).toBe(field()))
    expect(field().value.length).toBeLessThan(20_000)
    await expectField(/^00 01 02 /)
    expect(document.body.textContent.length).toBeLessThan(100_000)

    await user.click(editor().getByRole('button', { name: 'Next bytes' }))
    // 4096 is 16 times 251 and 80.
    await expectField(/^50 51 52 /)
    await user.click(editor().getByRole('button', { name: 'Previous bytes' }))
    await expectField(/^00 01 02 /)
  })

  test('keeps its other bytes when a part is typed into', async () => {
    const user = await clickLarge()
    const goTo = async (offset: number): Promise<void> => {
      await fillIn(user, editor().getByRole('textbox', { name: 'from' }), String(offset))
      await user.keyboard('{Enter}')
    }
    await goTo(SIZE - 2)
    // 899,998 is 3585 times 251 and 163.
    await expectField(/^a3 a4$/)
    await fillIn(user, field(), 'a3 a4 ff')
    await expectSize(SIZE + 1)
    await expectText(() => row('request', BATCH), 'CRC matches')
    await goTo(0)
    await expectField(/^00 01 02 /)

    await user.click(screen.getByLabelText('Undo'))
    await expectSize(SIZE)
    await expectText(() => row('request', BATCH), 'CRC matches')
  })
})
