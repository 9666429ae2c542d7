/** The marks on bytes and rows: what the last edit changed, and what a length or a checksum covers. */
import { screen, waitFor, within } from '@testing-library/react'
import { beforeEach, expect, test } from 'vitest'
import { expectText, fillIn, find, findAll, giveGridsSize, renderApp, row, textOf } from '../testing/render-app.tsx'

const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'

beforeEach(giveGridsSize)

test('a fix of a paste marks the size and the inserted byte', async () => {
  const user = await renderApp('decode/')
  const box = await within(find('main')).findByRole('textbox')
  await fillIn(user, box, '0000001b000300090000000100046d696e6502076f72646572730001000000')
  await user.click(await screen.findByRole('button', { name: 'Apply fix' }))
  await waitFor(() => expect(findAll('.mark-changed')).toHaveLength(2))
})

test('a figure tells a screen reader which cells have changed', async () => {
  const user = await renderApp('learn/connection/')
  const figure = within(await waitFor(() => find('.live-figure')))
  await figure.findByRole('gridcell', { name: 'length, hex 14, value 10 (zigzag)' })
  await user.click(figure.getByRole('button', { name: /ping!/ }))
  await figure.findByRole('gridcell', { name: 'length, hex 16, value 11 (zigzag), changed' })
  await figure.findByRole('gridcell', { name: 'value, hex 70 69 6e 67 21, value "ping!", changed, editable' })
})

test('an edit in a compressed record marks the decompressed bytes and its row', async () => {
  const user = await renderApp('api/Produce/?v=9&values=example')
  await user.selectOptions(within(row('request', BATCH)).getByRole('combobox', { name: /^Compression of/ }), 'gzip')
  await expectText(() => row('request', `${BATCH}.compressedRecords`), 'on the wire, 138 uncompressed')
  const key = () => row('request', `${BATCH}.records[0].key`)
  await user.click(find('.row-value', key()))
  await user.keyboard('QQ')
  await waitFor(() => expect(key().className).toContain('is-changed'))
  // The record's length, the key's length and the key.
  await waitFor(() => expect(findAll('[role=grid][aria-label$="decompressed"] .mark-changed')).toHaveLength(3))
  await user.click(find('.row-value', row('request', 'body.TimeoutMs')))
  await user.keyboard('5')
  await waitFor(() => expect(key().className).not.toContain('is-changed'))
})

test('the bytes that a length or a checksum covers are outlined', async () => {
  const user = await renderApp('api/Produce/?v=9&values=example&tree=every')
  const expectCovered = (...labels: string[]) =>
    waitFor(() => expect(findAll('.mark-covered-label').map(textOf)).toEqual(labels))
  await expectText(() => row('request', 'size'), '241')
  await user.click(row('request', 'size'))
  await expectCovered('241 bytes')
  await user.click(row('request', `${BATCH}.crc`))
  await expectCovered('under the CRC: 178 bytes')
  await user.click(row('request', 'body.Acks'))
  await expectCovered()
})
