import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { Sight } from '../analysis/model/sight.ts'
import { Inspection } from '../analysis/summary/inspection.ts'
import { logFiles, segmentName } from '../testdata/transaction-logs.ts'
import { StoredConversation, type StoredInput } from './stored-conversation.ts'

const inputsOf = (files: Record<string, Uint8Array>, isGone: (name: string) => boolean): StoredInput[] =>
  Object.entries(files).map(([name, bytes]) => {
    const read: StoredInput['read'] = (start, end) =>
      isGone(name) ? Promise.reject(new Error('gone')) : Promise.resolve(bytes.slice(start, end))
    async function* chunks() {
      yield await read(0, bytes.length)
    }
    return { name, size: bytes.length, read, chunks }
  })

it.each([1, 3, 500])('skips %i files at each stage, and counts each once', { tags: 'landing' }, async (count) => {
  const stored = new StoredConversation()
  const [remarks, frames] = [[] as string[], [] as number[]]
  let gone = 0
  const inputs = inputsOf(logFiles(count), (name) => name.endsWith(segmentName(gone)))
  await stored.addAll(inputs, { onRemark: (text) => remarks.push(text) })
  expect([stored.list.length, stored.list.skipped]).toEqual([4 * count, { 'unreadable-file': count }])
  gone = 1
  await stored.readAll((frame) => frames.push(frame))
  expect(frames.splice(0)).toHaveLength(2 * count)
  await stored.readFrames([0, 1, 2], (frame) => frames.push(frame))
  expect([frames, stored.list.skipped]).toEqual([[2], { 'unreadable-file': 2 * count }])
  expect(remarks).toEqual(
    [0, 1].map((offset): unknown => expect.stringContaining(`Could not read paid-0/${segmentName(offset)}`)),
  )
})

it('still rejects for a single file, for files outside a folder, and for an error of the sink', async () => {
  const captures = { 'a.pcap': new Uint8Array(1), 'b.pcap': new Uint8Array(1) }
  for (const files of [logFiles(1, [0]), captures])
    await expect(new StoredConversation().addAll(inputsOf(files, () => true))).rejects.toThrow('gone')
  const sink = () => {
    throw new Error('full')
  }
  await expect(
    new StoredConversation().addAll(
      inputsOf(logFiles(1), () => false),
      { sink },
    ),
  ).rejects.toThrow('full')
})

it.each([true, false])('vouches for the time of a rotated file only if it was read: %s', async (isRead) => {
  const capture = gunzipSync(readFileSync('codec/testdata/captures/java-client.pcap.gz'))
  const packets: Buffer[] = []
  for (let at = 24; at < capture.length; at += packets.at(-1)!.length)
    packets.push(capture.subarray(at, at + 16 + capture.readUInt32LE(at + 8)))
  const part = (i: number) => Buffer.concat([capture.subarray(0, 24), ...packets.slice(30 * i, 30 * i + 30)])
  const stored = new StoredConversation()
  const { add, model } = new Inspection(stored.list)
  const inputs = inputsOf({ a: part(0), b: part(1), c: part(2) }, (name) => name === 'b' && !isRead)
  await stored.addAll(
    inputs.map((input) => ({ ...input, isInFolder: true })),
    { sink: add },
  )
  const sight = new Sight(model)
  expect([sight.keptAll(0, 1), sight.keptAll(0, Infinity)]).toEqual([true, isRead])
})
