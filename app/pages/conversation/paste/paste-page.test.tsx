import { readFileSync } from 'node:fs'
import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { exampleFrame, getApi, hexEncode } from '../../../../codec/index.ts'
import { acceptInput } from '../../../features/paste/accept-input.ts'
import { loadSchemaLibrary } from '../../../features/schemas/start-schemas.ts'
import { shownPaste, renderApp } from '../../../testing/render-app.tsx'

const REQUEST = '00000012 0012 0000 00000007 0008 64656d6f2d617070'
const RESPONSE = '00000010 00000007 0000 00000001 0012 0000 0004'
const LATER = '0000001a 002f 0000 00000008 0000 0000 00000001 0000 00000001 00000000'
const FOLDER = 'codec/testdata/paste/keys-and-values'

const box = (): HTMLTextAreaElement => screen.getByRole('textbox', { name: 'Bytes in any form' })
const texts = (selector: string): string[] => [...document.querySelectorAll(selector)].map((one) => one.textContent)
const shownHex = (): string => texts('.pane.is-current .run').join('').replace(/\s/g, '')
const findRecords = async (count: number): Promise<HTMLElement[]> => {
  const table = await screen.findByRole('grid', { name: 'Records' })
  await waitFor(() => expect(within(table).getAllByRole('row')).toHaveLength(count + 1))
  return within(table).getAllByRole('row').slice(1)
}

async function paste(text: string) {
  const user = await renderApp('?paste')
  fireEvent.change(box(), { target: { value: text } })
  return user
}

const drop = (...paths: string[]) =>
  act(() =>
    acceptInput(
      paths.map((path) => new File([readFileSync(path)], path.split('/').at(-1)!)),
      (input) => shownPaste().change({ input, pasted: 'all' }),
    ),
  )

it('marks the size and the byte that a fix wrote, also when the rewritten text is read again', async () => {
  const user = await paste('0000001b000300090000000100046d696e6502076f72646572730001000000')
  await user.click(await within(await screen.findByRole('group', { name: 'Verdict' })).findByText('Apply fix'))
  const marked = () => shownPaste().documents.of(shownPaste().state.found!.frames[0]!).store.getState().changed
  const [size, tagCount] = [
    { start: 0, end: 4 },
    { start: 18, end: 19 },
  ]
  expect(marked()).toEqual([size, tagCount])
  fireEvent.change(box(), { target: { value: `${box().value}\n` } })
  await act(() => shownPaste().settled())
  expect(marked()).toEqual([size, tagCount])
  expect(document.querySelector('.tree-row.is-changed')).not.toBeNull()
})

it('colours the text by region and marks the faulty byte', async () => {
  const user = await renderApp('?paste')
  await user.click(screen.getByRole('button', { name: /A typical mistake/ }))
  await waitFor(() => expect(texts('.text-editor u')).toEqual(['00']))
  expect(document.querySelector('.text-editor u')!.previousElementSibling!.textContent).toBe('00000007')
  expect(texts('.text-editor [data-region="frame"]')).toEqual(['0000001b', '00000014'])
  await user.click(within(screen.getByRole('group', { name: 'Verdict' })).getByRole('button', { name: 'Apply fix' }))
  await waitFor(() => expect(texts('.text-editor u')).toEqual([]))
})

const readMixed = (name: string): string => readFileSync(`codec/testdata/mixed-texts/${name}.txt`, 'utf8')
const expectTitle = (title: string) => waitFor(() => expect(texts('h1')).toEqual([title]))

const ROW = '.paste-items [role=option]'

it('does not count a key and its value as two records', async () => {
  await paste(
    '{\n  key: <Buffer 6e 6f 72 74 68 2d 6b 69 6c 6e>,\n  value: <Buffer 64 6f 6f 72 20 63 6c 6f 73 65 64>\n}',
  )
  await expectTitle('2 keys or values')
})

it('names no single origin for records of different tools', async () => {
  const lines = readMixed('frames-record-and-error').split('\n')
  const fromKcat = { topic: 'orders', partition: 0, offset: 5, tstype: 'create', ts: 1, key: 'a', payload: 'open' }
  await paste([lines[4], JSON.stringify(fromKcat), lines[5]].join('\n'))
  await expectTitle('2 records and 1 error message')
  expect(texts(ROW)[0]).toBe('Line 1 2 records orders in several forms')
})

it('lists the frames, the record and the error of one text, and shows the error', async () => {
  await paste(readMixed('frames-record-and-error'))
  await expectTitle('2 frames, 1 record and 1 error message')
  expect(texts(ROW)).toEqual([
    'Line 2 Metadata request v12 orders logged by Java',
    'Line 4 Metadata response v12 orders: TOPIC_AUTHORIZATION_FAILED · answers line 2 73 bytes of hex',
    'Line 5 Record orders: key 4711, value {"total":30} printed by Java',
    'Line 6 Error message TOPIC_AUTHORIZATION_FAILED Java exception',
  ])
  expect(texts(`${ROW}[aria-selected=true] b`)).toEqual(['Error message'])
})

it('shows an error before bytes that are only a guess', async () => {
  await paste(readMixed('python-traceback'))
  await waitFor(() => expect(texts(`${ROW}[aria-selected=true] b`)).toEqual(['Error message']))
  expect(texts(ROW)).toHaveLength(2)
})

it('calls a frame truncated, and not malformed, if the text omits its end', async () => {
  await paste(`<<0, 0, 3, 9, 0, 0, 0, 2, 0, 0, 3, 234, 0, 60, ${'98, '.repeat(30)}...>>`)
  const verdict = await screen.findByRole('group', { name: 'Verdict' })
  await waitFor(() => expect(verdict.textContent).toMatch(/Truncated.*as Metadata .* is a guess/))
  expect(texts('.paste-remark')).toEqual(['The text omits some bytes from 0x002c to the end. '])
})

it('lists such a frame as a truncated guess', async () => {
  const truncated = (id: number) => `<<0, 0, 3, ${id}, 0, 0, 0, 2, 0, 0, 3, 234, 0, 60, ${'98, '.repeat(30)}...>>`
  await paste(`${truncated(8)}\n${truncated(9)}`)
  const list = await screen.findByRole('listbox', { name: 'Found in the text' })
  await waitFor(() => expect(list.textContent).toMatch(/(?:truncated · best guess.*){2}/))
})

it('lists bytes that are not recognised without calling them malformed', async () => {
  await paste('<<159, 60, 225, 183, 212, 138, 242, 101, 201, 3, 142>>\n<<201, 3, 142, 189, 167, 241, 159, 60, 225>>')
  const list = await screen.findByRole('listbox', { name: 'Found in the text' })
  await waitFor(() => expect(list.textContent).toMatch(/(?:Not recognised.*){2}/))
  expect(list.textContent).not.toContain('malformed')
})

it('shows no list for a single exchange', async () => {
  await paste(`${REQUEST}\n${RESPONSE}`)
  await expectTitle('ApiVersions v0 request and response')
  expect(document.querySelector(ROW)).toBeNull()
})

it('stays on the page while more than eight frames are typed', async () => {
  await paste(REQUEST)
  await expectTitle('ApiVersions request v0')
  fireEvent.change(box(), { target: { value: `${REQUEST}\n`.repeat(9) } })
  await expectTitle('9 frames')
})

it('keeps the worker and the filter of its records while the text is typed in', async () => {
  const user = await paste('Offset:1\tpier\thigh\nOffset:2\tlock\tlow')
  await findRecords(2)
  await user.type(screen.getByLabelText('Filter records'), 'key:pier')
  await findRecords(1)
  const terminate = vi.spyOn(Worker.prototype, 'terminate')
  onTestFinished(() => terminate.mockRestore())
  for (const text of [' ', '  ', '\nOffset:3\tpier\tlow']) {
    fireEvent.change(box(), { target: { value: box().value + text } })
    await act(() => shownPaste().settled())
  }
  await findRecords(2)
  expect(terminate).not.toHaveBeenCalled()
})

it('lists bytes that are no frame, and moves through the list by keyboard', async () => {
  const user = await paste([REQUEST, RESPONSE, LATER, '474554202f20485454502f312e310d0a0d0a'].join('\n'))
  await waitFor(() => expect(texts(`${ROW} code`)).toEqual(['not Kafka']))
  await user.click(document.querySelector(ROW)!)
  await waitFor(() => expect(shownHex()).toBe(REQUEST.replaceAll(' ', '')))
  act(() => screen.getByRole('listbox', { name: 'Found in the text' }).focus())
  await user.keyboard('jj')
  await waitFor(() => expect(shownHex()).toBe(LATER.replaceAll(' ', '')))
})

it('opens the sample of tool output as a table, whose rows lead to their bytes', async () => {
  const user = await renderApp('?paste')
  await user.click(screen.getByRole('button', { name: /Avro records/ }))
  const rows = await findRecords(3)
  await waitFor(() => expect(rows[1]!.textContent).toContain('"millimetres":-35'))
  await user.click(rows[1]!)
  await waitFor(() => expect(shownHex()).toBe('00000000150c6c6f636b2d3245c0c9dcedee6600'))
  await user.keyboard('{ArrowDown}')
  await waitFor(() => expect(texts('.pane-record')[0]).toContain('offset 42, key "weir-11"'))
  await user.type(screen.getByLabelText('Filter records'), 'key:pier')
  await findRecords(1)
  // The sample's schema does not decode the user's own records.
  fireEvent.change(box(), { target: { value: String.raw`k	\x00\x00\x00\x00\x15\x02a` } })
  await screen.findByText('No schema for id 21.')
})

it('keeps the raw bytes of a kcat file, and offers a place for its schema', async () => {
  await renderApp('?paste')
  await drop(`${FOLDER}/01-kcat-json-protobuf.json`)
  await screen.findByText('No schema for id 22.')
  expect(shownHex()).toBe('000000001602020a07736f7574682d35109601')
  expect(screen.queryByLabelText('Filter records')).toBeNull()
  onTestFinished(async () => (await loadSchemaLibrary()).removeFiles(['crate.proto']))
  await drop(`${FOLDER}/schemas/crate.proto`)
  await waitFor(async () => expect((await findRecords(1))[0]!.textContent).toContain('"metres":150'))
  expect(screen.queryByRole('group', { name: 'Missing schema' })).toBeNull()
})

it.each([
  ['MessagePack', '83a26964cd012ca46e616d65a3616e6ea16c9201c3'],
  ['Avro container file', readFileSync(`${FOLDER}/13-container-no-schema.txt`, 'utf8')],
])('asks for no schema for %s', async (name, text) => {
  await paste(text)
  await waitFor(() => expect(screen.getByRole('tree').textContent).toContain(name))
  expect(screen.queryByRole('group', { name: 'Missing schema' })).toBeNull()
})

it('shows a binary key beside its value', async () => {
  const user = await paste(String.raw`Offset:1	\x01\x02	tide`)
  await user.click(await screen.findByRole('tab', { name: 'Key' }))
  await waitFor(() => expect(shownHex()).toBe('0102'))
  expect((await findRecords(1))[0]!.textContent).toContain('0x0102tide')
})

it('shows no bytes where Java printed none', async () => {
  await renderApp('?paste')
  await drop('codec/testdata/paste/tool-output/java-ByteArray.txt')
  await screen.findByText(/Java printed a reference/)
  expect((await findRecords(6))[0]!.textContent).toContain('not printed')
  expect(document.querySelector('.pane')).toBeNull()
})

it.each([
  ['I sent 000000160012000000000007000864656d6f2d617070 and it hangs', 'Likely cause: size counts itself', true],
  ['000000160012000000000007000864656d6f2d617070', 'Size counts itself', false],
])('says whether the cause depends on how the text was read: %s', async (text, heading, isGuess) => {
  await paste(text)
  const details = await screen.findByRole('region', { name: 'Diagnosis' })
  expect(texts('.causes h3')).toEqual([heading])
  expect(details.textContent.includes('depends on how the text was read')).toBe(isGuess)
})

it('calls a reading a guess also beside an error message', async () => {
  const header = 'RequestHeader(apiKey=LEAVE_GROUP, apiVersion=2, clientId=a, correlationId=1, headerVersion=1)'
  const request = `Sending request with header ${header} to node 1: LeaveGroupRequestData(groupId='a\n\tb', memberId='')`
  await paste(`${request}\nERROR Commit failed: REBALANCE_IN_PROGRESS`)
  await screen.findByRole('heading', { name: /1 error message/ })
  expect(texts('.paste-reading > p')[0]).toContain('probably from')
})

it('says that an error message is not known, and links to the list of errors', async () => {
  await paste('ERROR: the flux capacitor is not aligned')
  expect((await screen.findByRole('link', { name: 'List of errors' })).getAttribute('href')).toBe('reference/errors/')
  expect(texts('.paste-without-bytes .paste-remark')[0]).toMatch(/it is not known to Wirescope\.$/)
})

it.each([
  ['a metadata record', '01 0c 00 11 6d657461646174612e76657273696f6e 0014 00'],
  ['an assignment', '0001 00000001 0006 6f7264657273 00000002 00000000 00000001 ffffffff'],
])('names no request body in the legend of %s', async (_, hex) => {
  await paste(hex)
  const legend = await screen.findByRole('list', { name: 'Legend' })
  expect(legend.textContent).toContain('data')
  expect(legend.textContent).not.toContain('body')
})

it.each([
  [hexEncode(exampleFrame(getApi('Metadata')!, 'response', 9)), '303 bytes, from hex, API and version inferred'],
  [REQUEST, '22 bytes, from hex'],
  [`${REQUEST}\n${RESPONSE}`, 'from hex on lines 1 and 2'],
])('says when the bytes do not name their API: %s', async (hex, source) => {
  await paste(hex)
  await waitFor(() => expect(texts('.paste-reading p')).toEqual([source]))
})

it.each(['New', 'Undo'])('takes back the offer to undo a fix after %s', async (name) => {
  const user = await paste(REQUEST.replace('00000012', '12000000'))
  await user.click(await screen.findByRole('button', { name: 'Apply fix' }))
  await screen.findByText('Fix applied. Undo restores the bytes.')
  await waitFor(() => expect(texts('.verdict b')).toContain('Well-formed'))
  expect(texts('.message').join()).toContain('Fix applied')
  await user.click(screen.getByRole('button', { name }))
  await waitFor(() => expect(texts('.message')).toEqual([]))
})
