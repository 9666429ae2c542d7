import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { encodeRecords } from '../../../codec/index.ts'
import { storedFiles } from '../../../codec/testdata/stored-files.ts'
import { processIo } from '../../process/io.ts'
import { type Outcome, runWith } from '../../testing/fake-io.ts'

const { chunks, filesIn, isFile, realPath } = processIo()

const runOnDisk = (...args: string[]): Promise<Outcome> => runWith(args, '', { chunks, filesIn, isFile, realPath })

/** Returns their folder, which is removed after the test. */
function writeFiles(files: Readonly<Record<string, string | Uint8Array>>): string {
  const root = mkdtempSync(join(tmpdir(), 'wirescope_'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true })
    writeFileSync(join(root, name), content)
  }
  return root
}

const segment = (offset: number, ending = 'log'): string => `${String(offset).padStart(20, '0')}.${ending}`
const hex = (text: string): Uint8Array => new Uint8Array(Buffer.from(text, 'hex'))
const batch = (offset: number, attributes: number, values: string[], key?: string) =>
  encodeRecords([
    {
      baseOffset: BigInt(offset),
      attributes,
      producerId: 7n,
      records: values.map((value) => ({ key: key === undefined ? null : hex(key), value: hex(value) })),
    },
  ])
const inTransaction = (offset: number) => batch(offset, 0x10, ['61'])
const abort = (offset: number) => batch(offset, 0x30, ['000000000000'], '00000000')

describe("a partition's log", () => {
  const ledger = async (folder: string) => ({
    [`${folder}/${segment(0)}`]: await inTransaction(0),
    [`${folder}/${segment(0, 'index')}`]: '',
    [`${folder}/${segment(1)}`]: await abort(1),
    // Compaction has removed offset 2.
    [`${folder}/${segment(2)}`]: await inTransaction(3),
    [`${folder}/${segment(4)}`]: '',
  })

  it.each(['records', 'summary'])('gives the same %s by any path, in any order', async (command) => {
    const files = await ledger('ledger-0')
    const root = writeFiles(files)
    symlinkSync(`${root}/ledger-0`, `${root}/link`, 'junction')
    const named = await runOnDisk(command, `${root}/ledger-0`)
    expect(named.out).toMatch(/ledger\[0\] offset=0 .*aborted|offset 3 of ledger-0/)
    const mixed = Object.keys(files).map(
      (name, i) => `${root}/${name.replace('ledger-0', i % 2 ? 'ledger-0/.' : 'link')}`,
    )
    for (const paths of [[`${root}/link`], mixed.toReversed()])
      expect(await runOnDisk(command, ...paths)).toEqual(named)
  })

  it('is one log without its folder, if the offsets continue', async () => {
    const root = writeFiles(await ledger('copy'))
    const { out, notes } = await runOnDisk('summary', root)
    expect(out.match(/began at offset \d+ of the log/g)).toEqual(['began at offset 3 of the log'])
    expect(notes).toBe('')
    expect((await runOnDisk('records', root)).out).toMatch(/offset=0 .*aborted/)
  })

  it('stays apart after a gap, and is not said to have an open transaction', async () => {
    const root = writeFiles({ [segment(0)]: await inTransaction(0), [segment(5)]: await abort(5) })
    const { out, notes } = await runOnDisk('records', root)
    expect(out).not.toContain('[aborted]')
    expect(notes).toContain('open their folder')
    expect((await runOnDisk('summary', root)).out).toContain('No findings')
  })

  it('takes no marker from an overlapping log', async () => {
    const root = writeFiles({ [`a/${segment(0)}`]: await inTransaction(0), ...(await ledger('b')) })
    const lines = (await runOnDisk('records', root, '--filter', 'offset:0')).out.trim().split('\n')
    expect(lines.map((line) => line.includes('[aborted]'))).toEqual([false, true])
  })

  it.each(storedFiles().filter(({ name, bytes }) => name.endsWith('.log') && bytes.length > 0))(
    'has the same keys and values in a copy of $name',
    async ({ name, bytes }) => {
      const root = writeFiles({ [name]: bytes, 'copy.log': bytes })
      const list = async (file: string) =>
        (await runOnDisk('records', `${root}/${file}`)).out.match(/offset=.*/g)!.join('\n')
      expect(await list('copy.log')).toBe(await list(name))
    },
  )
})

describe('a folder whose name ends in a number', () => {
  const internal = storedFiles().filter(({ name }) => name.startsWith('__') && name.endsWith(segment(0)))

  it.each(internal)('does not hide the formats of $name', async ({ name, bytes }) => {
    const root = writeFiles({ [`broker-1/${segment(0)}`]: bytes, [`copy/${segment(0)}`]: bytes })
    const { out, notes } = await runOnDisk('records', `${root}/broker-1`)
    expect(out).toBe((await runOnDisk('records', `${root}/copy`)).out)
    expect(notes).toContain(`the format of ${name.split('-')[0]!}`)
  })

  it('still names a mirror of an internal topic', async () => {
    const { name, bytes } = internal[0]!
    const root = writeFiles({ [`east.${name}`]: bytes })
    expect((await runOnDisk('records', `${root}/east.${name}`)).out).toMatch(/^east\.__consumer_offsets\[0\] /)
  })

  it.each([
    { folder: 'dump-2027-01-05', files: [segment(0)], start: 'offset=0' },
    { folder: 'ticket-4711', files: ['a.log'], start: 'offset=0' },
    { folder: 'orders-10', files: ['a.log', 'partition.metadata'], start: 'orders[10]' },
    { folder: 'orders-10', files: [segment(0)], start: 'orders[10]' },
  ])('gives $start for ./$files.0 in $folder', async ({ folder, files, start }) => {
    const bytes = await batch(0, 0, ['61'])
    const root = writeFiles(Object.fromEntries(files.map((file) => [`${folder}/${file}`, bytes])))
    expect((await runOnDisk('records', `${root}/${folder}/./${files[0]!}`)).out.split(' ')[0]).toBe(start)
  })
})

describe('a missing prefix', () => {
  const [FRAMED, PLAIN] = ['000000000c026b', '706c61696e']
  const SCHEMA = '{"type":"record","name":"A","fields":[{"name":"a","type":"string"}]}'

  it.each([0, 1])('is found first in a batch, alone in a later one, and with any filter (codec %i)', async (codec) => {
    const batches = [
      await batch(0, codec, [PLAIN]),
      await batch(1, codec, [PLAIN, FRAMED]),
      await batch(3, codec, [PLAIN]),
    ]
    const file = `t-0/${segment(0)}`
    const root = writeFiles({ [file]: Buffer.concat(batches), [`u-0/${segment(0)}`]: batches[0]!, '12.avsc': SCHEMA })
    const run = async (...args: string[]) => (await runOnDisk(...args, '--schemas', `${root}/12.avsc`)).out
    const lines = (await run('records', root)).trim().split('\n')
    expect(lines.map((line) => line.includes('prefix missing'))).toEqual([false, true, false, true, false])
    for (const offset of [0, 1, 3])
      expect(await run('records', `${root}/t-0`, '--filter', `offset:${offset}`)).toBe(`${lines[offset]!}\n`)
    expect(await run('frames', `${root}/t-0`, '--filter', 'baseOffset=3')).toContain('prefix missing')
    expect((await run('decode', `${root}/${file}`)).match(/(?<=^warning: .*)batch\[\d\]/gm)).toEqual([
      'batch[1]',
      'batch[2]',
    ])
  })

  it('is noted for a value that is listed or searched, and for no other', async () => {
    const records = [await batch(0, 0, [FRAMED], '61'), await batch(1, 0, [PLAIN], '62')]
    const root = writeFiles({ [`t-0/${segment(0)}`]: Buffer.concat(records), '12.avsc': SCHEMA })
    const notesFor = async (filter: string) =>
      (await runOnDisk('records', `${root}/t-0`, '--schemas', `${root}/12.avsc`, '--filter', filter)).notes
    expect(await notesFor('key:a')).toBe('')
    for (const filter of ['key:b', 'value:k']) expect(await notesFor(filter)).toContain('The first, at offset 1')
  })

  it('takes the schemas of an expanded pattern as schemas, and a JSON value as input', async () => {
    const root = writeFiles({
      '11.avsc': '"long"',
      '12.avsc': SCHEMA,
      '13.json': SCHEMA,
      'value.json': '{"status":"PAID","customer":"Ada"}',
      [segment(0)]: await batch(0, 0, [FRAMED]),
    })
    const files = ['11.avsc', '12.avsc', '13.json', segment(0), 'value.json'].map((name) => `${root}/${name}`)
    const { out } = await runOnDisk('records', '--schemas', ...files)
    expect(out.match(/value=\S+/g)).toEqual(['value={"a":"k"}', 'value={"status":"PAID","customer":"Ada"}'])
  })

  it('chooses the schema of --topic for a lone value', async () => {
    const root = writeFiles({
      'a-value.avsc': SCHEMA,
      'b-value.avsc': SCHEMA.replace('"A"', '"B"'),
      'value.hex': FRAMED,
    })
    const { out } = await runOnDisk('decode', `${root}/value.hex`, '--schemas', root, '--topic', 'b')
    expect(out).toContain('Avro B')
  })
})
