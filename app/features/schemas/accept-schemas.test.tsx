/** Folders, and files of the same name or id, dropped on the page. */
import { readFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { act, screen, waitFor } from '@testing-library/react'
import { expect, it, onTestFinished } from 'vitest'
import { listFolder } from '../../../cli/process/folders.ts'
import { decodeAs, hexDecode, openValues, resolveValue, type Schemas } from '../../../codec/index.ts'
import { linkSchemas } from '../../document/schema-link.ts'
import { schemaStore } from '../../document/schema-store.ts'
import { renderApp } from '../../testing/render-app.tsx'
import { messageStore } from '../../ui/messages.ts'
import { acceptAndShow } from '../paste/paste-and-drop.ts'
import { loadSchemaLibrary } from './start-schemas.ts'

const FOLDER = 'codec/testdata/values/faults'
const VALUE = '000000000cc80126'
const PRICE = readFileSync(`${FOLDER}/one-id-twice/prod/12.avsc`, 'utf8')
const CLICK = readFileSync(`${FOLDER}/one-id-twice/test/12.avsc`, 'utf8')

const schemas = (): Schemas => schemaStore.getState().schemas
const names = (): string[] => schemaStore.getState().sources.files.map(({ name }) => name)
const resolve = () => resolveValue(hexDecode(VALUE)!, { schemas: schemas(), part: 'value' })
const messages = (): string =>
  messageStore
    .getState()
    .open.map(({ text }) => text)
    .join('\n')
const removeAll = async (): Promise<void> => (await loadSchemaLibrary()).removeFiles(names())

async function open() {
  const user = await renderApp(`?paste#hex=${VALUE}`)
  onTestFinished(() => act(removeAll))
  await screen.findByRole('group', { name: 'Missing schema' })
  return user
}

const drop = (files: Readonly<Record<string, string>>) =>
  act(() => acceptAndShow(Object.entries(files).map(([name, text]) => new File([text], name))))

const readFolder = (folder: string): Record<string, string> =>
  Object.fromEntries(
    listFolder(`${FOLDER}/${folder}`, { recursive: true })
      .filter((name) => name.includes('.'))
      .map((name) => [`${folder}/${name}`, readFileSync(`${FOLDER}/${folder}/${name}`, 'utf8')]),
  )

it("takes the file of each folder's own ids.json", async () => {
  await open()
  await drop(readFolder('two-teams'))
  expect(resolve()).toMatchObject({ text: '{"net":100,"tax":19}', match: 'id' })
  expect(messages()).toBe('Added 4 schema files')
})

it('has added a file that is slow to read when the drop ends', async () => {
  await open()
  const file = new File([PRICE], '12.avsc')
  const later = (blob: Blob) => () => setTimeout(20).then(() => Blob.prototype.arrayBuffer.call(blob))
  file.slice = (...range) => {
    const part = File.prototype.slice.apply(file, range)
    return Object.assign(part, { arrayBuffer: later(part) })
  }
  await act(() => acceptAndShow([file]))
  expect(resolve().match).toBe('id')
})

it('counts the other JSON of a folder, and does not store it', async () => {
  await open()
  await drop({ ...readFolder('project'), 'project/node_modules/a/12.avsc': CLICK })
  expect(resolve().match).toBe('id')
  expect(messages()).toMatch(/^Added project\/12.avsc. Skipped 2 files/)
  expect(localStorage.getItem('wirescope.schemas.1')).not.toContain('module')
})

it('keeps both files of an id, names them, and lets the user choose', async () => {
  const user = await open()
  await drop({ '12.avsc': PRICE })
  await drop({ '12.avsc': PRICE })
  expect([names(), resolve().match]).toEqual([['12.avsc'], 'id'])
  await drop({ '12.avsc': CLICK })
  expect(resolve()).toMatchObject({ text: '{"x":100,"y":19}', match: 'fits' })
  expect((await screen.findByRole('dialog')).textContent).toContain('differs between 12.avsc and earlier/12.avsc')
  await user.keyboard('{Escape}')
  await user.click(await screen.findByRole('button', { name: 'Choose schema' }))
  await user.selectOptions(await screen.findByLabelText('Schema id 12'), 'earlier/12.avsc')
  await waitFor(() => expect(resolve()).toMatchObject({ text: '{"net":100,"tax":19}', match: 'id' }))
})

it('keeps two folders of the same name apart', async () => {
  await open()
  await drop({ 'schemas/ids.json': '{"12":"value.avsc"}', 'schemas/value.avsc': PRICE })
  await drop({ 'schemas/ids.json': '{"11":"value.avsc"}', 'schemas/value.avsc': CLICK })
  expect(resolve()).toMatchObject({ text: '{"net":100,"tax":19}', match: 'id' })
})

it('keeps the earlier ids where only ids.json is replaced', async () => {
  await open()
  await drop({ 'schemas/ids.json': '{"12":"value.avsc"}', 'schemas/value.avsc': PRICE })
  await drop({ 'schemas/ids.json': '{"11":"value.avsc"}', 'schemas/value.avsc': PRICE })
  expect(names()).toContain('earlier/schemas/ids.json')
  expect(resolve()).toMatchObject({ text: '{"net":100,"tax":19}', match: 'id' })
})

it.each([
  ['price.avsc', CLICK],
  ['12.avsc', '{"type":'],
])('says that it replaced %s, which had no id or was bad', async (name, text) => {
  await open()
  await drop({ [name]: text })
  await drop({ [name]: PRICE })
  expect([names(), resolve().text]).toEqual([[name], '{"net":100,"tax":19}'])
  expect(messages()).toContain(`Replaced ${name}`)
})

it('leaves a guess a guess in a link', async () => {
  await open()
  await drop(readFolder('one-id-twice'))
  const layout = openValues(decodeAs(hexDecode(VALUE)!, { format: 'reading:record-value' }), { schemas: schemas() })
  const { fragment } = linkSchemas([{ layout, opened: [] }])
  await act(removeAll)
  await act(async () => (await loadSchemaLibrary()).borrowFromLink(fragment!))
  expect([names().length, resolve().match]).toEqual([1, 'fits'])
})
