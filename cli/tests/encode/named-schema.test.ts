/** JSON that names a `schemaFile`: its fields need that schema, and its `hex` does not. */
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { changedFile, fieldOf, type FieldJson, OWN_SCHEMAS } from '../../../codec/testdata/own-schemas.ts'
import { runWith } from '../../testing/fake-io.ts'
import { startScriptedBroker } from '../../testing/scripted-broker.ts'
import { folderWith, REAL_FILES } from '../../testing/temporary-folder.ts'

/** Heartbeat v0, with a GenerationId of eight bytes. */
const FRAME = '00000019000c000000000007000161000167000000000000000100016d'

const saved = (name: string, text: string): string => join(folderWith({ [name]: text }), name)
const schemas = (name: string, change: (json: FieldJson) => void): string[] => [
  '--schemas',
  saved(name, changedFile('HeartbeatRequest', change).text),
]
const retype = (type: string) => (json: FieldJson) => void (fieldOf(json, 'GenerationId').type = type)
const widen = retype('int64')
function widenAndReorder(json: FieldJson): void {
  widen(json)
  json.fields!.reverse()
}

const run = (args: readonly string[], input: string) =>
  runWith([...args, saved('input.txt', input)], '', { ...REAL_FILES, stopped: () => new Promise(() => undefined) })
const print = async (command: string): Promise<string> =>
  (await run([command, '-f', 'jsonl', ...schemas('draft.json', widen)], FRAME)).out

async function send(input: string, ...options: string[]) {
  const broker = await startScriptedBroker()
  onTestFinished(broker.close)
  broker.respond = (socket) => void socket.end()
  const { notes } = await run(['send', '--broker', broker.address, '--allow-writes', ...options], input)
  return { notes, sent: broker.received.map((bytes) => bytes.toString('hex')) }
}

describe.each([[[]], [['nodes']], [['nodes', 'hex', 'hexCrc', 'problems']]])('a body without %j', (keys) => {
  const readJson = async (): Promise<string> =>
    JSON.stringify({ ...JSON.parse(await print('decode')), ...Object.fromEntries(keys.map((key) => [key])) })

  it.each<[string, () => string[]]>([
    ['no schema', () => []],
    ['the schemas of another API', () => ['--schemas', `${OWN_SCHEMAS}/new-api`]],
    ['a schema of other versions', () => ['--schemas', `${OWN_SCHEMAS}/draft`]],
    ['another schema of its message', () => schemas('other.json', retype('int16'))],
  ])('is refused with %s', async (_, options) => {
    const [json, refusal] = [await readJson(), expect.stringMatching(/schema draft\.json.*--schemas/) as string]
    expect(await run(['encode', ...options()], json)).toMatchObject({ status: 1, out: '', notes: refusal })
    expect(await send(json, ...options())).toEqual({ sent: [], notes: refusal })
  })

  it('is encoded with its schema, also after an edit', async () => {
    const [json, options] = [await readJson(), schemas('draft.json', widen)]
    expect((await run(['encode', ...options], json)).out).toBe(`${FRAME}\n`)
    const edited = json.replace('"generationId":1', '"generationId":2')
    expect((await send(edited, ...options)).sent).toEqual([FRAME.replace('0100016d', '0200016d')])
  })
})

it('knows a schema by its fields, and not by its name', async () => {
  const json = await print('decode')
  expect((await run(['encode', ...schemas('renamed.json', widen)], json)).out).toBe(`${FRAME}\n`)
  for (const change of [retype('int16'), retype('float64'), widenAndReorder])
    expect((await run(['encode', ...schemas('draft.json', change)], json)).notes).toContain('has other fields')
})

describe('without the schema', () => {
  it('hex is copied', async () => {
    const line = await print('frames')
    expect(await run(['encode'], line)).toMatchObject({ status: 0, out: `${FRAME}\n`, notes: '' })
    expect((await run(['encode', '--correlation-id', '8'], line)).out).toBe(`${FRAME.replace('0007', '0008')}\n`)
    expect((await run(['encode', '--to', 'go', '--comments'], line)).out).not.toContain('GenerationId')
    const bodiless = JSON.stringify({ ...JSON.parse(await print('decode')), body: null })
    for (const json of [line, bodiless]) expect((await send(json)).sent).toEqual([FRAME])
  })

  it.each(['--version 1', '--layout body'])('%s is refused', async (options) => {
    const { status, notes } = await run(['encode', ...options.split(' ')], await print('frames'))
    expect([status, notes]).toEqual([1, expect.stringContaining('draft.json')])
  })
})
