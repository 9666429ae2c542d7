import { expect, it, vi } from 'vitest'
import { findFrames, FrameList } from '../../index.ts'
import { FrameLister } from './frame-lister.ts'

it('lists a printed record without decoding it', async () => {
  const list = new FrameList()
  const lister = new FrameLister(list, {})
  const { frames } = await findFrames('Partition:0\tOffset:5\torder-1\t{"id":1}\n')
  for await (const frame of frames) {
    const getters = (['layout', 'worst', 'hasSecrets'] as const).map((name) => vi.spyOn(frame, name, 'get'))
    lister.add(frame)
    for (const getter of getters) expect(getter).not.toHaveBeenCalled()
  }
  expect(list.printed.size).toBe(1)
})

it.each([1, 3, 500])('remarks once on %i pieces that are no frame, and counts them all', async (count) => {
  const list = new FrameList()
  const onRemark = vi.fn()
  const lister = new FrameLister(list, { onRemark })
  const { frames } = await findFrames('e00d0043 4bf2e236 cec865f1 090b6fed')
  for await (const frame of frames) for (let i = 0; i < count; i++) lister.add(frame)
  expect(onRemark).toHaveBeenCalledOnce()
  expect(list.skipped['unframed-bytes']).toBe(16 * count)
})
