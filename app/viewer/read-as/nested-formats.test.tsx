/** Formats inside a bytes field: their rows are edited, and the lengths, checksums and masks around them follow. */
import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { encodeFragment } from '../../document/link-fragment.ts'
import {
  expectHex,
  expectText,
  expectValue,
  fill,
  fillIn,
  findAll,
  grid,
  hex,
  inspector,
  more,
  paths,
  renderApp,
  row,
  rowMenu,
  textOf,
  tree,
  type,
} from '../../testing/render-app.tsx'

const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'

test('an assignment opens by itself and is edited inside; its length follows', async () => {
  const user = await renderApp('api/SyncGroup/?v=5&tree=every')
  await fill(user, 'response')
  await expectText(() => row('response', 'body.Assignment'), 'ConsumerProtocolAssignment')
  await expectText(() => row('response', 'body.Assignment.length'), '44')
  const topic = 'body.Assignment.AssignedPartitions[0].Topic'
  await user.click(row('response', topic))
  await fillIn(user, within(row('response', topic)).getByRole('textbox'), 'orders-eu')
  await expectText(() => row('response', 'body.Assignment.length'), '47')
  await rowMenu(user, 'response', 'body.Assignment', 'Read as', 'Bytes')
  await waitFor(() => expect(paths('response')).not.toContain(topic))
})

test('a password is masked in row, bytes and inspector until it is asked for', async () => {
  const user = await renderApp('api/SaslAuthenticate/?v=2')
  const authBytes = row('request', 'body.AuthBytes')
  await user.click(authBytes)
  await user.selectOptions(within(authBytes).getByRole('combobox', { name: 'Format' }), 'hex')
  await fillIn(user, within(authBytes).getByRole('textbox'), '00 61 6c 69 63 65 00 73 33 63 72 33 74')
  await user.keyboard('{Enter}')
  const password = () => row('request', 'body.AuthBytes.password')
  await expectText(password, '••••••••')
  await user.click(password())
  await expectText(inspector, '••••••••')
  expect(textOf(document.body)).not.toContain('s3cr3t')
  expect(hex('request')).not.toContain('733363')
  await user.click(screen.getByRole('button', { name: 'Show secrets' }))
  await waitFor(() =>
    expect(findAll('.byte-row', grid('request')).filter((one) => textOf(one).includes('s3cr3t'))).toHaveLength(1),
  )
  await expectText(inspector, '"s3cr3t"')
  await user.click(screen.getByRole('button', { name: 'Hide secrets' }))
  await expectText(password, '••••••••')
})

test("a record's value changes its bytes, the lengths around it and the CRC, and no others", async () => {
  const user = await renderApp('api/Produce/?v=9')
  await user.click(within(tree('request')).getByRole('button', { name: 'Add record' }))
  // Up to the batch: frame and header, transactional id "", acks, timeout, one topic "", one partition 0.
  const request = (size: string, records: string): string =>
    `${size} 0000 0009 00000000 0000 00 01 0000 00000000 02 01 02 00000000 ${records} 00 00 00`
  // Base offset, length, leader epoch, magic, CRC, attributes to base sequence, one record.
  const batch = (length: string, crc: string, record: string): string =>
    `0000000000000000 ${length} 00000000 02 ${crc} ${'00'.repeat(2 + 4 + 8 + 8 + 8 + 2 + 4)} 00000001 ${record}`
  // A new record has no key and an empty value.
  await expectHex('request', request('00000061', `45 ${batch('00000038', '4fda1e30', '0c 00 00 00 01 00 00')}`))

  await type(user, 'request', `${BATCH}.records[0].value`, 'hi')
  const edited = batch('0000003a', '75c6fb8a', '10 00 00 00 01 04 6869 00')
  await expectHex('request', request('00000063', `47 ${edited}`))
  await more(user, 'Expand all')
  await expectText(() => row('request', `${BATCH}.crc`), 'CRC-32C, matches')
})

test('a wrong CRC is reported, and corrected by one button', async () => {
  await renderApp('api/Produce/?v=9')
  const request = Buffer.from(hex('request'), 'hex')
  const crc = request.indexOf(Buffer.from('595fb7dd', 'hex'))
  request.fill(0, crc, crc + 4)
  const user = await renderApp(`api/Produce/?v=9#${encodeFragment({ request })}`)
  await expectText(() => screen.getByRole('region', { name: 'Diagnosis' }), 'The CRC does not match')
  await expectText(() => row('request', `${BATCH}.crc`), '0x00000000')
  await user.click(await screen.findByRole('button', { name: 'Apply fix' }))
  await expectValue('request', `${BATCH}.crc`, '0x595fb7dd')
  await waitFor(() => expect(screen.queryAllByRole('button', { name: 'Apply fix' })).toHaveLength(0))
})
