import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { describe, expect, test } from 'vitest'
import { selectionStore } from '../../document/selection.ts'
import { expectHex, find, hex, paths, pick, renderApp, row, tree, type } from '../../testing/render-app.tsx'

const PRODUCE = 'api/Produce/?v=13&values=example'
const METADATA = 'api/Metadata/?values=example&side=response'
const RECORDS = 'body.TopicData[0].PartitionData[0].Records'
const BATCH = `${RECORDS}.batch[0]`
const PARTITIONS = 'body.Topics[0].Partitions'

const selected = () => document.querySelector('.tree [aria-selected=true]')?.getAttribute('data-path')
const label = (side: 'request' | 'response', path: string) => row(side, path).getAttribute('aria-label')
/** As a click on a byte does. */
const selectByte = (side: string, path: string) => act(() => selectionStore.getState().select(side, path, 'grid'))

describe('the compact tree', () => {
  test('shows the values of folded rows, and whole descriptions', async () => {
    await renderApp(PRODUCE)
    expect(row('request', 'header').textContent).toMatch(/size 250.*correlation_id 7.*client_id "shop-1"/)
    expect(row('request', BATCH).textContent).toMatch(
      /offsets 0 to 2.*2026-03-02 09:30:00.*no producer ID.*CRC matches/,
    )
    expect(row('request', `${BATCH}.records[1]`).textContent).toContain('key "order-1002"')
    expect(row('request', `${BATCH}.records[0].headerCount`).textContent).toContain('"source" = "web"')
    expect(row('request', RECORDS).textContent).toContain('3 records')
    await waitFor(() => expect(row('request', 'body.Acks').textContent).toContain('0 gets no response'))
    expect(tree('request').closest('.object-tree')?.getAttribute('data-wrap')).toBe('true')
  })

  test('selects the field of a length byte, and unfolds the way to it', async () => {
    await renderApp(PRODUCE)
    selectByte('request', `${BATCH}.records[1].keyLength`)
    expect(selected()).toBe(`${BATCH}.records[1].key`)
    expect(paths('request').filter((path) => /Length$|\.length$/.test(path))).toEqual([])
    selectByte('request', 'size')
    expect(selected()).toBe('size')
    expect(paths('request')).toContain('header.clientId')
  })

  test('gives a length its own row if a link requests it', async () => {
    await renderApp(`${PRODUCE}&at=body.TopicData.length`)
    await waitFor(() => expect(selected()).toBe('body.TopicData.length'))
  })

  test('adds a record at the records field, and opens it', async () => {
    const user = await renderApp(PRODUCE)
    await user.click(within(row('request', RECORDS)).getByRole('button', { name: 'Add record' }))
    await waitFor(() => expect(selected()).toBe(`${BATCH}.records[3].key`))
    expect(paths('request')).toContain(`${BATCH}.records[3].key`)
  })

  test('compresses a batch from its row, and appends to it', async () => {
    const user = await renderApp(PRODUCE)
    await user.selectOptions(within(row('request', BATCH)).getByRole('combobox'), 'gzip')
    await waitFor(() => expect(paths('request')).toContain(`${BATCH}.compressedRecords`))
    await waitFor(() => expect(label('request', `${BATCH}.records[0].key`)).toContain('order-1001'))
    await user.click(within(row('request', RECORDS)).getByRole('button', { name: 'Add record' }))
    await waitFor(() => expect(selected()).toBe(`${BATCH}.records[3].key`))
    expect(label('request', `${BATCH}.records[0].key`)).toContain('order-1001')
  })

  test('says in the row of a batch that its CRC is wrong', async () => {
    await renderApp(PRODUCE)
    const broken = hex('request').replace('ff7db224', '007db224')
    await renderApp(`./#hex=${broken}`)
    await screen.findByRole('region', { name: 'Diagnosis' })
    await waitFor(() => expect(row('request', BATCH).textContent).toContain('wrong CRC'))
    expect(row('request', `${BATCH}.crc`).className).toContain('is-error')
  })

  test('replaces a null by what is typed, and restores it from the menu', async () => {
    const user = await renderApp(PRODUCE)
    const before = hex('request')
    await type(user, 'request', 'body.TransactionalId', 'tx')
    await waitFor(() => expect(hex('request')).toContain('037478ffff'))
    await user.keyboard('{Enter}{Shift>}{F10}{/Shift}')
    await pick(user, 'Set to null')
    await waitFor(() => expect(hex('request')).toBe(before))
    expect(document.activeElement).toBe(tree('request'))
  })

  test('offers an absent tagged field, which keeps its position when it is added', async () => {
    const user = await renderApp('api/Produce/?v=13&values=example&side=response')
    const before = paths('response')
    expect(row('response', 'body.NodeEndpoints').className).toContain('is-absent')
    await waitFor(() => expect(row('response', 'body.NodeEndpoints').textContent).toContain('Addresses of the leaders'))
    await user.click(screen.getByRole('button', { name: 'Add NodeEndpoints' }))
    await waitFor(() => expect(label('response', 'body.NodeEndpoints')).toContain('1 element'))
    expect(paths('response').slice(0, before.length)).toEqual(before)
  })

  test('marks an absent tagged field that a version step brought', async () => {
    const user = await renderApp('api/Fetch/?values=example&v=17')
    await user.keyboard('.')
    const step = (name: string) => row('request', `${PARTITIONS}[0].${name}`).querySelector('.row-step')?.textContent
    await waitFor(() => expect(step('HighWatermark')).toBe('new in v18'))
    expect(step('ReplicaDirectoryId')).toBeUndefined()
  })

  test('adds an unknown tagged field to a struct that has no row for its tags', async () => {
    const user = await renderApp(PRODUCE)
    fireEvent.contextMenu(row('request', 'body.TopicData[0]'))
    await pick(user, 'Add tagged field…')
    await user.type(await screen.findByLabelText('Tag'), '7')
    await user.type(screen.getByLabelText('hex bytes'), 'ab{Enter}')
    await waitFor(() => expect(hex('request')).toMatch(/010701ab00$/))
    expect(paths('request')).toContain('body.TopicData[0]._tags[0].data')
  })

  test('shows a wrong size below its folded row, and keeps its editor until it is left', async () => {
    const user = await renderApp('./?tree=compact#hex=000000130012000000000001000568656c6c6f')
    // As it was meant, the frame is read-only.
    await user.click(await screen.findByRole('button', { name: 'Show how a broker reads it' }))
    await waitFor(() => expect(row('request', 'size').className).toContain('is-error'))
    await type(user, 'request', 'size', '15')
    await waitFor(() => expect(hex('request')).toMatch(/^0000000f/))
    expect(document.activeElement).toBe(within(row('request', 'size')).getByRole('textbox'))
  })
})

describe('a table', () => {
  test('has the keys of the tree, with arrows between its cells', async () => {
    const user = await renderApp(METADATA)
    await user.click(row('response', 'body.Brokers[0]'))
    await user.keyboard('{ArrowRight}{ArrowRight}{ArrowDown}')
    expect(selected()).toBe('body.Brokers[1].Host')
    await user.keyboard('{Enter}b{Tab}7{Enter}')
    await waitFor(() => expect(hex('response')).toContain('00000002026200000007'))
    await user.keyboard('{Control>}d{/Control}')
    await waitFor(() => expect(label('response', 'body.Brokers[2].Host')).toContain('"b"'))
    await user.keyboard('{ArrowDown}{ArrowDown}')
    expect(selected()).toBe('body.ClusterId')
  })

  test('edits an array of numbers in its cell', async () => {
    const user = await renderApp(METADATA)
    await type(user, 'response', `${PARTITIONS}[1].IsrNodes`, '3, 1')
    await waitFor(() => expect(label('response', `${PARTITIONS}[1].IsrNodes`)).toContain('[3, 1]'))
    await user.keyboard(', x')
    expect(within(row('response', `${PARTITIONS}[1].IsrNodes`)).getByRole('status').textContent).toContain('int32')
    await user.keyboard('{Escape}')
    await waitFor(() => expect(label('response', `${PARTITIONS}[1].IsrNodes`)).toContain('[1, 2, 3]'))
  })

  test('selects the cell of a byte inside an array', async () => {
    await renderApp(METADATA)
    selectByte('response', `${PARTITIONS}[0].ReplicaNodes[2]`)
    expect(selected()).toBe(`${PARTITIONS}[0].ReplicaNodes`)
  })
})

test('Every field has the rows of the frame, the header, the body and the lengths, with offsets and sizes', async () => {
  await renderApp('api/OffsetDelete/')
  const cells = ['.row-offset', '.row-size', '.row-name']
  const rows = [...tree('request').querySelectorAll('.tree-row')]
  expect(rows.map((one) => cells.map((cell) => one.querySelector(cell)?.textContent).join(' '))).toEqual([
    '0000 30 OffsetDeleteRequest',
    '0000 4 Frame',
    '0000 4 size',
    '0004 10 RequestHeader',
    '0004 2 request_api_key',
    '0006 2 request_api_version',
    '0008 4 correlation_id',
    '000c 2 client_id',
    '000e 16 OffsetDeleteRequest',
    '000e 2 GroupId',
    '0010 14 Topics',
    '0010 4 length',
    '0014 10 [0]',
    '0014 2 Name',
    '0016 8 Partitions',
    '0016 4 length',
    '001a 4 [0]',
    '001a 4 PartitionIndex',
  ])
})

test('a topic is added, named, moved, duplicated and removed, each with exactly its bytes', async () => {
  const head = (size: string) => `${size} 002f 0000 00000000 0000 0000`
  const topic = (name: string) => `${name} 00000001 00000000`
  // The names "b", "b-2" and "new-1".
  const [B, B_2, NEW_1] = ['000162', '0003622d32', '00056e65772d31']
  const user = await renderApp('api/OffsetDelete/')
  await user.click(within(row('request', 'body.Topics')).getByRole('button', { name: 'Add topic' }))
  await expectHex('request', `${head('00000029')} 00000002 ${topic('0000')} ${topic(NEW_1)}`)
  await type(user, 'request', 'body.Topics[1].Name', 'b')
  await expectHex('request', `${head('00000025')} 00000002 ${topic('0000')} ${topic(B)}`)

  await user.click(row('request', 'body.Topics[1]'))
  await user.keyboard('{Alt>}{ArrowUp}{/Alt}')
  await expectHex('request', `${head('00000025')} 00000002 ${topic(B)} ${topic('0000')}`)

  await user.click(row('request', 'body.Topics[0]'))
  await user.keyboard('{Control>}d{/Control}')
  await expectHex('request', `${head('00000032')} 00000003 ${topic(B)} ${topic(B_2)} ${topic('0000')}`)

  await user.click(row('request', 'body.Topics[2]'))
  await user.keyboard('{Delete}')
  await expectHex('request', `${head('00000028')} 00000002 ${topic(B)} ${topic(B_2)}`)
  expect(paths('request')).not.toContain('body.Topics[2]')
})

test("the browser opens no menu over a row's menu", async () => {
  const user = await renderApp('api/Heartbeat/?values=example')
  await user.dblClick(find('h1'))
  await user.click(find('.row-name', row('request', 'body.GroupId')))
  await user.keyboard('{Shift>}{F10}{/Shift}')
  // `fireEvent` returns false if the default was prevented.
  expect(fireEvent.contextMenu(await screen.findByRole('menu'))).toBe(false)
  expect(fireEvent.contextMenu(tree('request'))).toBe(false)
  expect(fireEvent.contextMenu(find('h1'))).toBe(true)
})
