/** Copies of a record, and Remove all, each as one step. */
import { act, screen, waitFor, within } from '@testing-library/react'
import type { UserEvent } from '@testing-library/user-event'
import { describe, expect, test } from 'vitest'
import {
  applyEdit,
  decodeFrame,
  type Edit,
  exampleFrame,
  getApi,
  type Layout,
  openAllCompressed,
} from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import { expectHex, fillIn, hex, inspector, renderApp, row, rowMenu, textOf } from '../../testing/render-app.tsx'
import { addSeveral, duplicateElement, removeAll } from './edit-commands.ts'
import type { EditorHost } from './editor-host.ts'

const FETCHED = 'body.Responses[0].Partitions[0].Records'

const edit = async (layout: Layout, one: Edit): Promise<Layout> =>
  layout.subject.read(await applyEdit(layout, { follow: true, ...one }))

/** A Fetch response with two entries. */
async function fetched(version: number, attributes: number): Promise<Layout> {
  const api = getApi('Fetch')!
  const first = decodeFrame(exampleFrame(api, 'response', version), { side: 'response', apiKey: api.apiKey, version })
  const entry = `${FETCHED}.${version < 4 ? 'message' : 'batch'}[0]`
  const layout = await edit(first, { op: 'insert', path: FETCHED })
  return attributes === 0 ? layout : edit(layout, { op: 'set', path: `${entry}.attributes`, value: attributes })
}

const spaceOf = async (layout: Layout, path: string): Promise<Layout | undefined> =>
  (await openAllCompressed(layout)).find((one) => one.row(path) > 0)

/** The result of a command, which must make exactly one edit. */
async function run(layout: Layout, command: (host: EditorHost) => Promise<void>): Promise<Layout> {
  const edits: Edit[] = []
  await command({ edit: (one: Edit) => Promise.resolve(void edits.push(one)) } as EditorHost)
  expect(edits).toHaveLength(1)
  return edit(layout, edits[0]!)
}

describe.each([
  ['a batch', 12, 0, `${FETCHED}.batch[0].records`],
  ['a compressed batch', 12, 1, `${FETCHED}.batch[0].records`],
  ['a message set', 3, 0, `${FETCHED}.message`],
  ['a compressed message', 3, 1, `${FETCHED}.message[0].message`],
])('in %s', (_, version, attributes, list) => {
  const path = `${list}[0]`
  const copy = async (layout: Layout, count: number): Promise<Layout> => {
    const space = (await spaceOf(layout, path))!
    return run(layout, (host) => addSeveral(host, space, { list, original: space.row(path) }, count))
  }

  test.each([1, 3])('%i copies are what as many duplicates give', async (count) => {
    const layout = await fetched(version, attributes)
    let expected = layout
    for (let i = 0; i < count; i++) {
      const space = (await spaceOf(expected, path))!
      expected = await edit(expected, duplicateElement(space, space.row(path), path)!)
    }
    expect((await copy(layout, count)).bytes).toEqual(expected.bytes)
  })

  test('500 copies move the high watermark by 500, and leave no problem', async () => {
    const layout = await fetched(version, attributes)
    const after = await copy(layout, 500)
    const watermark = (one: Layout) => one.value(one.row(FETCHED.replace('Records', 'HighWatermark'))) as bigint
    expect(watermark(after) - watermark(layout)).toBe(500n)
    expect((await openAllCompressed(after)).flatMap(({ problems }) => problems)).toEqual([])
  })
})

test.each([
  ['batches', 12, 0, `${FETCHED}.batch`],
  ['messages', 3, 0, `${FETCHED}.message`],
  ['records', 12, 0, `${FETCHED}.batch[0].records`],
  ['compressed records', 12, 1, `${FETCHED}.batch[0].records`],
  ['headers', 12, 0, `${FETCHED}.batch[0].records[0].headers`],
  ['compressed headers', 12, 1, `${FETCHED}.batch[0].records[0].headers`],
])('Remove all of %s gives what removing each gives', async (name, version, attributes, list) => {
  const insertPath = list.replace(/\.(batch|message)$/, '')
  const layout = await edit(await fetched(version, attributes), {
    op: 'insert',
    path: insertPath,
    values: [undefined, undefined],
  })
  let expected = layout
  while (await spaceOf(expected, `${list}[0]`)) expected = await edit(expected, { op: 'remove', path: `${list}[0]` })
  expect(expected.bytes.length, name).toBeLessThan(layout.bytes.length)
  const named = list.replace(/message$/, 'batch')
  expect((await run(layout, (host) => removeAll(host, '', named))).bytes).toEqual(expected.bytes)
})

const RECORDS = 'body.TopicData[0].PartitionData[0].Records'
const RECORD = `${RECORDS}.batch[0].records[0]`
const PRODUCE = 'api/Produce/?v=9&values=example&side=request'

async function undo(user: UserEvent, before: string): Promise<void> {
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  await expectHex('request', before)
}

test('on a record, Add several adds copies of it, as one step of undo', async () => {
  const user = await renderApp(PRODUCE)
  const [before, count] = [hex('request'), Number(/(\d+) record/.exec(textOf(row('request', RECORDS)))![1])]
  await rowMenu(user, 'request', RECORD, 'Add several copies of this record…')
  const form = within(screen.getByRole('form', { name: 'Add several copies of this record' }))
  expect(form.queryByLabelText('or a JSON array')).toBeNull()
  await fillIn(user, form.getByLabelText('How many'), '3')
  await user.keyboard('{Enter}')
  await waitFor(() => expect(textOf(row('request', RECORDS))).toContain(`${count + 3} records`))
  await undo(user, before)
})

test.each([
  [RECORDS, 'Remove all', RECORDS, '?0 bytes'],
  [`${RECORDS}.batch[0]`, 'Remove all records', RECORDS, '0 records'],
  [`${RECORD}.headerCount`, 'Remove all', `${RECORD}.headerCount`, '0 headers'],
])('the menu of %s has %s, as one step of undo', async (path, item, counted, text) => {
  const user = await renderApp(PRODUCE)
  await rowMenu(user, 'request', `${RECORD}.headerCount`, 'Add several headers…')
  const first = hex('request')
  await user.click(
    within(screen.getByRole('form', { name: 'Add several headers' })).getByRole('button', { name: 'Add' }),
  )
  await waitFor(() => expect(hex('request')).not.toBe(first))
  const before = hex('request')
  await rowMenu(user, 'request', path, item)
  await waitFor(() => expect(textOf(row('request', counted))).toContain(text))
  expect(hex('request').length).toBeLessThan(before.length)
  await undo(user, before)
})

test('the inspector splits a batch into header, framing and payload', async () => {
  await renderApp(PRODUCE)
  act(() => selectionStore.getState().select('request', `${RECORDS}.batch[0]`, 'link'))
  await waitFor(() => expect(textOf(inspector())).toMatch(/bytes in all: header 61, framing \d+, payload \d+/))
})
