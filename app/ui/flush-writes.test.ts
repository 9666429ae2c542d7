import { expect, it, vi } from 'vitest'
import { flushWrites, onFlushWrites } from './flush-writes.ts'

it('starts every write before it returns, and resolves when all are done, also when one fails', async () => {
  const done: string[] = []
  const stops = [
    onFlushWrites(() => {
      throw new Error('no room')
    }),
    onFlushWrites(() => Promise.reject(new Error('denied'))),
    onFlushWrites(async () => {
      done.push('started')
      await Promise.resolve()
      done.push('written')
    }),
  ]
  const flushed = flushWrites()
  expect(done).toEqual(['started'])
  await flushed
  expect(done).toEqual(['started', 'written'])
  stops.forEach((stop) => stop())
})

it('does not call a write whose document was closed', async () => {
  const write = vi.fn()
  onFlushWrites(write)()
  await flushWrites()
  expect(write).not.toHaveBeenCalled()
})
