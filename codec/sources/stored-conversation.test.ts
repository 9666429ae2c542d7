import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { listFolder } from '../../cli/process/folders.ts'
import { FrameList, readConversation, StoredConversation, type FrameSink, type StoredInput } from '../index.ts'
import { chunksOf } from '../testdata/traffic/found-frames.ts'

const folder = new URL('../testdata/captures/', import.meta.url)
const captures = listFolder(folder).filter((name) => /\.pcap(ng)?\.gz$/.test(name))
const bytesOf = (name: string): Uint8Array => new Uint8Array(gunzipSync(readFileSync(new URL(name, folder))))

const stored = (name: string, bytes: Uint8Array): StoredInput => ({
  ...{ name, size: bytes.length },
  read: (start, end) => Promise.resolve(bytes.slice(start, end)),
  chunks: () => chunksOf(bytes, 1 << 20),
})

/** Frames by their index, as hexadecimal with the missing parts. A gap at the end is not reported by all sources. */
function collect(): { readonly sink: FrameSink; readonly frames: Map<number, string> } {
  const frames = new Map<number, string>()
  const sink: FrameSink = (index, bytes, gaps) => {
    const inside = gaps.filter(({ at }) => at < bytes.length)
    frames.set(index, `${Buffer.from(bytes).toString('hex')} ${JSON.stringify(inside)}`)
  }
  return { sink, frames }
}

describe.each(captures)('%s', (name) => {
  const bytes = bytesOf(name)

  it('has the same bytes when its frames are read again', async () => {
    const first = collect()
    await readConversation({ name, chunks: chunksOf(bytes, 1 << 20) }, new FrameList(), { sink: first.sink })
    const conversation = new StoredConversation()
    await conversation.add(stored(name, bytes))
    const again = collect()
    await conversation.readFrames([...first.frames.keys()], again.sink)
    expect([...again.frames].sort(([a], [b]) => a - b)).toEqual([...first.frames])
    for (const [index, frame] of first.frames) {
      const one = collect()
      await conversation.readFrames([index], one.sink)
      expect(one.frames.get(index)).toBe(frame)
    }
    const all = collect()
    await conversation.readAll(all.sink)
    expect([...all.frames]).toEqual([...first.frames])
  })
})
