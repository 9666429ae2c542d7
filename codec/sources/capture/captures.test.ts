import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { listFolder } from '../../../cli/process/folders.ts'
import { FrameList, getApi, hexEncode, readConversation } from '../../index.ts'
import { chunksOf } from '../../testdata/traffic/found-frames.ts'

interface KnownFrame {
  readonly file: string
  readonly stream: number
  readonly n: number
  readonly t: number
}

const folder = new URL('../../testdata/captures/', import.meta.url)
const read = (name: string): Buffer => gunzipSync(readFileSync(new URL(name, folder)))
const known = read('frames.jsonl.gz')
  .toString()
  .split('\n')
  .map((line) => JSON.parse(line) as KnownFrame)
const files = listFolder(folder).filter((name) => /\.pcap(ng)?\.gz$/.test(name))

/** The complete frames of a capture as the other program writes them. */
async function framesOf(file: string, chunkSize: number): Promise<KnownFrame[]> {
  const list = new FrameList()
  const counts: number[] = []
  const numbers = new Map<number, number>()
  const frames: KnownFrame[] = []
  const sink = (index: number, bytes: Uint8Array): void => {
    if (!list.isComplete(index)) return
    const stream = list.connection(index)
    const n = counts[stream] ?? 0
    counts[stream] = n + 1
    numbers.set(index, n)
    const isResponse = list.isResponse(index)
    const isToken = list.kind(index) === 'sasl-token'
    const request = isResponse ? numbers.get(list.partner(index)) : undefined
    const isKnown = !isToken && (!isResponse || request !== undefined)
    frames.push({
      ...{ file, stream, dir: isResponse ? 'response' : 'request', n },
      apiKey: isKnown ? list.apiKey(index) : null,
      apiName: isToken ? 'SaslRawToken' : isKnown ? getApi(list.apiKey(index))?.name : 'Unpaired',
      version: isKnown ? list.version(index) : null,
      correlationId: isToken ? null : list.correlationId(index),
      ...(request !== undefined && { request }),
      t: Math.round(list.time(index)) / 1e6,
      size: bytes.length,
      hash: createHash('sha256').update(hexEncode(bytes)).digest('hex').slice(0, 16),
    } as KnownFrame)
  }
  await readConversation({ name: file, chunks: chunksOf(new Uint8Array(read(`${file}.gz`)), chunkSize) }, list, {
    sink,
  })
  return frames.sort((a, b) => a.stream - b.stream || a.n - b.n)
}

describe.each(files.map((name) => name.replace('.gz', '')))('%s', (file) => {
  it.each([1 << 20, 997, 61])('has the frames that another program found, in chunks of %i bytes', async (chunkSize) => {
    const expected = known.filter((frame) => frame.file === file)
    // The last bytes of this response were sent twice. The other program takes the time of the copy.
    for (const [i, { t }] of expected.entries()) if (t === 1.680781) expected[i] = { ...expected[i]!, t: 1.673049 }
    expect(await framesOf(file, chunkSize)).toEqual(expected)
  })
})
