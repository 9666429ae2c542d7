import { afterEach, expect, it, vi } from 'vitest'
import { isCharacter, keyLabel, undoDirection } from './keys.ts'

const PLAIN = { code: '', altKey: false, ctrlKey: false, metaKey: false, shiftKey: false }

afterEach(() => vi.unstubAllGlobals())

it.each([
  [{ key: 'v' }, true],
  [{ key: '😀' }, true],
  [{ key: '[', altKey: true }, true],
  [{ key: '@', altKey: true, ctrlKey: true }, true],
  [{ key: 'd', altKey: true }, false],
  [{ key: 'v', ctrlKey: true }, false],
  [{ key: '[', metaKey: true }, false],
  [{ key: 'Enter' }, false],
])('%o types a character: %s', (keys, expected) => {
  expect(isCharacter({ ...PLAIN, ...keys })).toBe(expected)
})

it.each([
  ['Russian', { key: 'я', code: 'KeyZ' }, 'undo'],
  ['Russian, with Shift', { key: 'Я', code: 'KeyZ', shiftKey: true }, 'redo'],
  ['Greek', { key: 'υ', code: 'KeyY' }, 'redo'],
  ['German', { key: 'z', code: 'KeyY' }, 'undo'],
  ['French', { key: 'w', code: 'KeyZ' }, undefined],
  ['Dvorak', { key: ';', code: 'KeyZ' }, undefined],
  ['Polish, with AltGr', { key: 'ż', code: 'KeyZ', altKey: true }, undefined],
])('finds undo and redo on the layout: %s', (_, keys, expected) => {
  expect(undoDirection({ ...PLAIN, ctrlKey: true, ...keys })).toBe(expected)
})

it.each([
  ['Macintosh', ['⌘ D', '⌥ ↓', 'fn ⌫', '⌘+C', '+']],
  ['Windows NT', ['Ctrl D', 'Alt ↓', 'Del', 'Ctrl+C', '+']],
])('names the keys of %s', (userAgent, expected) => {
  vi.stubGlobal('navigator', { userAgent })
  expect(['Ctrl D', 'Alt ↓', 'Del', 'Ctrl+C', '+'].map(keyLabel)).toEqual(expected)
})
