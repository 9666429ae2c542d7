import { expect, it } from 'vitest'
import { orderInputs } from './input-order.ts'

it('sorts log segments by offset, and keeps both of two with the same name', async () => {
  const files = [7, 0, 0].map((offset) => ({ name: `${String(offset).padStart(20, '0')}.log` }))
  const { stored } = await orderInputs(files, () => undefined)
  expect(stored.map((file) => files.indexOf(file))).toEqual([1, 2, 0])
})
