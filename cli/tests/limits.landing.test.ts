/** When a limit leaves something out, the output says so. Below the limit, it says nothing. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { concat } from '../../codec/bytes/byte-arrays.ts'
import { decodeAs, encodeRecords, formatProblem, loadCodecs, utf8Encode } from '../../codec/index.ts'
import { Scene, toCapture } from '../../codec/testdata/scene.ts'
import { ALL_TOPICS, batchOf, metadata, produce, produced, ten, times } from '../../codec/testdata/scene-steps.ts'
import { processIo } from '../process/io.ts'
import { runWith } from '../testing/fake-io.ts'

const { chunks, filesIn, isFile, realPath, read } = processIo()

function createFolder(): string {
  const root = mkdtempSync(join(tmpdir(), 'wirescope_'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  return root
}

function skippedAfter(...batches: Uint8Array[]) {
  const scene = new Scene()
  const link = scene.connect()
  for (const [i, records] of batches.entries()) link.call(i, 'Produce v9', produce(records), produced(i * 1e6))
  return scene.summary().coverage.skipped
}

it.each([
  [50_000, undefined],
  [50_003, 3],
])('of %i keys, counts %s as not compared', async (count, expected) => {
  const records = times(count).map((i) => ({ key: utf8Encode(String(i)), value: null }))
  expect(skippedAfter(await encodeRecords([{ records }]))['unchecked-key']).toBe(expected)
})

it('counts the batches that are outside a sample', async () => {
  await loadCodecs()
  const large = await encodeRecords([{ attributes: 1, records: [{ key: null, value: new Uint8Array(9 << 20) }] }])
  expect(skippedAfter(large, large)['unchecked-batch']).toBeUndefined()
  expect(skippedAfter(large, large, large)['unchecked-batch']).toBe(1)
  const many = await batchOf(100_000)
  expect(skippedAfter(many, many, ten, ten)['unchecked-batch']).toBe(1)
})

it.each([
  [10_001, undefined],
  [10_002, 1000],
])('of %i leaders in turn, counts %s changes as dropped', (count, expected) => {
  const scene = new Scene()
  const link = scene.connect()
  for (const i of times(count)) link.call(2 * i, 'Metadata v1', ALL_TOPICS, metadata(1 + (i % 2)))
  expect(scene.list.caveats['dropped-event']).toBe(expected)
})

it('says that requests count as unanswered because too many are pending', async () => {
  const scene = new Scene()
  scene.connect().send(0, 'ApiVersions v0')
  const frames = concat(times(100_002).map(() => scene.frames[0]!))
  expect((await runWith(['frames', '--filter', 'Fetch'], frames)).notes).toContain('2 requests count as unanswered')
  expect((await runWith(['frames'], toCapture(scene))).notes).not.toContain('count as unanswered')
})

it.each([
  [99, 0],
  [500, 1],
])('of %i wrong checksums, %i says that the list ends', (count, expected) => {
  const damaged = ten.slice()
  damaged[17]! ^= 1
  const { problems } = decodeAs(concat(times(count).map(() => damaged)), { format: 'recordset' })
  expect(problems.map(formatProblem).filter((text) => text.includes('are not listed'))).toHaveLength(expected)
})

it.each([
  [6, false],
  [7, true],
])('for a segment %i folders deep, a note is %s', async (depth, hasNote) => {
  const root = createFolder()
  for (const folder of [join(root, 'a-0'), join(root, ...times(depth - 1).map(String), 'b-0')]) {
    mkdirSync(folder, { recursive: true })
    writeFileSync(join(folder, `${'0'.repeat(20)}.log`), ten)
  }
  const { out, notes } = await runWith(['records', root], '', { chunks, filesIn, isFile, realPath })
  expect([out.includes('b[0]'), /Not searched.*b-0/.test(notes)]).toEqual([!hasNote, hasNote])
})

it.each([
  [21, false],
  [22, true],
])('for %i schemas with one id, a note is %s', async (count, hasNote) => {
  const root = createFolder()
  for (const i of times(count)) {
    mkdirSync(join(root, `v${i}`))
    const schema = { type: 'record', name: 'A', fields: [{ name: `f${i}`, type: 'int' }] }
    writeFileSync(join(root, `v${i}`, '1.avsc'), JSON.stringify(schema))
  }
  writeFileSync(join(root, 'a.log'), ten)
  const args = ['records', join(root, 'a.log'), '--schemas', root]
  const { notes } = await runWith(args, '', { chunks, filesIn, isFile, realPath, read })
  expect(notes.includes('Only 21 of the 22 different schemas')).toBe(hasNote)
})
