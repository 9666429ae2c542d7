/** `--schemas` with folders as people have them. */
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { copyTree } from '../process/folders.ts'
import { runWith } from '../testing/fake-io.ts'
import { processIo } from '../process/io.ts'

const FOLDER = 'codec/testdata/values/faults'
const { read, chunks, filesIn, isFile, realPath } = processIo()
const PRICE = { net: 100, tax: 19 }

async function list(input: string, paths: readonly string[], folder = FOLDER) {
  const args = [
    'records',
    `${FOLDER}/${input}.hex`,
    '-f',
    'jsonl',
    ...paths.flatMap((path) => ['--schemas', join(folder, path)]),
  ]
  const { out, notes, status } = await runWith(args, '', { read, chunks, filesIn, isFile, realPath })
  const { value, valueMatch } = JSON.parse(out || '{}') as Record<string, unknown>
  return { value, valueMatch, notes, status }
}

async function copyProject(): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  await copyTree(`${FOLDER}/project`, folder)
  return folder
}

it.each([
  ['price', ['two-teams'], PRICE],
  ['price', ['two-teams/clicks', 'two-teams/prices'], PRICE],
  ['price', ['two-teams/clicks/ids.json', 'two-teams/prices/ids.json'], PRICE],
  ['price', ['one-id-twice/prod', 'project/12.avsc'], PRICE],
  ['state', ['avro-versions'], { id: 7, state: 'CANCELLED' }],
  ['state', ['avro-versions/v1', 'avro-versions'], { id: 7, state: 'CANCELLED' }],
  ['total', ['proto-versions'], { total: { cents: '50' } }],
  ['total', ['proto-versions/v1/shop/money.proto', 'proto-versions'], { total: { cents: '50' } }],
  ['price', ['two-responses.json'], PRICE],
])('is certain of %s with %j, in any order', { tags: 'landing' }, async (input, paths, value) => {
  for (const order of [paths, paths.toReversed()])
    expect(await list(input, order)).toEqual({ value, valueMatch: 'id', notes: '', status: 0 })
})

it.each([
  ['price', ['nbsp.avsc'], PRICE],
  ['price', ['quoted.avsc'], PRICE],
  ['total', ['proto-versions/v2/shop/order.proto'], { total: { cents: '50' } }],
])('reads %s with %j', async (input, paths, value) => {
  expect(await list(input, paths)).toMatchObject({ value, valueMatch: 'fits', status: 0 })
})

it('names both files of an id, and gives the same result in any order', async () => {
  const whole = await list('price', ['one-id-twice'])
  expect(whole).toMatchObject({ valueMatch: 'fits', status: 0 })
  expect(whole.notes).toContain('schema id 12 differs between prod/12.avsc and test/12.avsc')
  const paths = ['one-id-twice/prod', 'one-id-twice/test/12.avsc']
  for (const order of [paths, paths.toReversed()]) expect(await list('price', order)).toEqual(whole)
})

it('does not take any money.proto for that of google/type', async () => {
  const { notes, ...result } = await list('id', ['other-money'])
  expect(result).toEqual({ value: { id: 5 }, valueMatch: 'id', status: 0 })
  expect(notes).toContain('google/type/money.proto is missing')
})

it('says what to do with Avro IDL', async () => {
  const { notes, status } = await list('price', ['price.avdl'])
  expect([notes, status]).toEqual([expect.stringMatching(/Avro IDL.*idl2schemata/), 1])
})

it('skips and counts the other files of a project, but not one that is named', async () => {
  const folder = await copyProject()
  const files = {
    'big.json': `[${'1,'.repeat(3 << 20)}1]`,
    'binary.json': Uint8Array.of(0, 1, 2, 255, 0),
    'broken.json': '{"a":',
  }
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content)
  symlinkSync(join(folder, 'nowhere'), join(folder, 'link.avsc'), 'junction')
  const { notes, ...result } = await list('price', ['.'], folder)
  expect(result).toEqual({ value: PRICE, valueMatch: 'id', status: 0 })
  for (const name of [...Object.keys(files), 'link.avsc', 'package.json', 'examples/event.json'])
    expect(notes).toContain(name)
  expect(notes).toContain('Skipped: 6 files are not readable schemas.')
  expect(notes).toContain('Skipped 3 files (neither a schema')
  for (const name of [...Object.keys(files), 'link.avsc', 'package.json'])
    expect((await list('price', ['.', name], folder)).status).not.toBe(0)
})

it('follows links to folders, but not in circles', async () => {
  const folder = await copyProject()
  const links = { self: '.', 'examples/up': '..', 'examples/parent': '../..', samples: 'examples' }
  for (const [name, target] of Object.entries(links)) symlinkSync(target, join(folder, name), 'junction')
  const { notes, ...result } = await list('price', ['.'], folder)
  expect(result).toEqual({ value: PRICE, valueMatch: 'id', status: 0 })
  expect(notes).toContain('Skipped 5 files (a link to a folder that contains it)')
  expect(notes).toContain('samples/event.json')
})

const [OTHER = '', WANTED = ''] = readFileSync(`${FOLDER}/two-responses.json`, 'utf8').split('\n')
const stray = (line: number): string =>
  `saved.json, line ${line}: Skipped text that is not a complete registry response.`

it.each([
  [
    "the registry's error",
    `${WANTED}{"error_code":40403,"message":"Schema 13 not found"}`,
    'saved.json, line 1: The registry responded with an error, not a schema: "Schema 13 not found".',
  ],
  ["curl's error", `${WANTED}\ncurl: (22) The requested URL returned error: 404\n`, stray(2)],
  ["a proxy's page", `${OTHER}\n<html>\n<a href="/">502 'Bad Gateway</a>\n</html>${WANTED}`, stray(2)],
  ['HTTP headers', `HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n\r\n${WANTED}`, stray(1)],
  ['status codes', `${OTHER}200${WANTED}200`, stray(1)],
  ['a truncated response', `${WANTED}\n\n${OTHER.slice(0, 40)}`, stray(3)],
  ['an id as a string', `${OTHER}\n${WANTED.replace('12', '"12"')}`, ''],
  ['an expanded schema', WANTED.replace(/"(\{.*\})"/, (_, text: string) => text.replaceAll('\\', '')), ''],
])('reads saved responses with %s', { tags: 'landing' }, async (_, text, notes) => {
  const folder = await copyProject()
  writeFileSync(join(folder, 'saved.json'), text)
  expect(await list('price', ['saved.json'], folder)).toEqual({ value: PRICE, valueMatch: 'id', notes, status: 0 })
})

it.each(['decode', 'picture'])('counts guessed schemas in %s', async (command) => {
  const noteWith = async (file: string): Promise<string> =>
    (await runWith([command, `${FOLDER}/price.hex`, '--schemas', join(FOLDER, file)], '', { read, chunks })).notes
  expect(await noteWith('nbsp.avsc')).toBe('Guessed: 1 key or value has a guessed schema.')
  expect(await noteWith('project/12.avsc')).toBe('')
})

it('says why it stops if every file is skipped', async () => {
  const folder = await copyProject()
  writeFileSync(join(folder, 'settings.json'), '{"retries": 3}')
  const { value, notes, status } = await list('price', ['settings.json'], folder)
  expect(notes).toMatch(/Skipped 1 file .*\n--schemas names no schema\.$/)
  expect([value, status]).toEqual([undefined, 1])
})
