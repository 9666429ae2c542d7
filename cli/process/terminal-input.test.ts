import { PassThrough } from 'node:stream'
import { expect, it } from 'vitest'
import { readTerminal } from './terminal-input.ts'

const [CTRL_C, CTRL_D] = ['\x03', '\x04']

function type(...chunks: readonly (string | Uint8Array)[]) {
  const seen = { echo: '', modes: [] as boolean[], interrupts: 0 }
  const keyboard = Object.assign(new PassThrough(), { setRawMode: (isRaw: boolean) => seen.modes.push(isRaw) })
  const output = new PassThrough().on('data', (more) => (seen.echo += String(more)))
  const text = readTerminal({ input: keyboard, output, interrupt: () => seen.interrupts++ })
  for (const chunk of chunks) keyboard.write(chunk)
  return { text, seen, keyboard }
}

it.each([
  ['nothing', '', ''],
  ['a last line without a newline', '00 01', '00 01'],
  ['a line longer than the buffer of a terminal', '00'.repeat(3000), '00'.repeat(3000)],
  ['lines with any ending', 'a\rb\nc\r\n\r\nd\r', 'a\nb\nc\n\nd\n'],
  ['tabs and other scripts', 'key\tzäh 茶 🍵', 'key\tzäh 茶 🍵'],
])('reads %s up to one Ctrl+D, and restores the terminal', async (_, keys, expected) => {
  const { text, seen } = type(keys, CTRL_D)
  expect(await text).toBe(expected)
  expect(seen.modes).toEqual([true, false])
})

it('shows what is typed at once, and ends its line before the output', async () => {
  const { text, seen, keyboard } = type('a\r', Uint8Array.of(0xc3), Uint8Array.of(0xa4))
  await expect.poll(() => seen.echo).toBe('a\r\nä')
  keyboard.write(CTRL_D)
  expect([await text, seen.echo]).toEqual(['a\nä', 'a\r\nä\n'])
})

it('restores the terminal at Ctrl+C, and gives no input to the command', async () => {
  const { text, seen } = type(`00${CTRL_C}${CTRL_D}`)
  await expect.poll(() => seen).toEqual({ echo: '00\n', modes: [true, false], interrupts: 1 })
  expect(await Promise.race([text, Promise.resolve('pending')])).toBe('pending')
})
