import { expect, it } from 'vitest'
import { isEdit, nameEdit, type StoredFile, storeFirst } from './message-layers.ts'

it.each([1, 3, 500])('keeps each of %i texts that are stored under one name', (count) => {
  const name = nameEdit('HeartbeatRequest')
  const texts = Array.from({ length: count }, (_, n) => String(n))
  const stored = texts.reduce<StoredFile[]>((files, text) => storeFirst([{ name, text }], files), [])
  expect(stored.map(({ text }) => text)).toEqual(texts.toReversed())
  expect(new Set(stored.map((file) => file.name)).size).toBe(count)
  expect([stored[0]!.name, stored.every(isEdit)]).toEqual([name, true])
  expect(storeFirst([stored[0]!], stored)).toEqual(stored)
})
