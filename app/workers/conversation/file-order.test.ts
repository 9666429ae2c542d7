import { expect, it } from 'vitest'
import { inOrderOfTime } from './file-order.ts'

it('sorts log segments by offset, and keeps both of two with the same name', async () => {
  const files = [7, 0, 0].map((offset) => new File([], `${String(offset).padStart(20, '0')}.log`))
  expect((await inOrderOfTime(files)).map((file) => files.indexOf(file))).toEqual([1, 2, 0])
})
