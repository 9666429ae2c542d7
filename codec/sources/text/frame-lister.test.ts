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
