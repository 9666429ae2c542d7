/** `encode` reads one indented JSON text at once, and other JSON in sections. */
import { expect, it } from 'vitest'
import { runWith } from '../../testing/fake-io.ts'

const OPTIONS = ['--api', 'DeleteGroups', '--version', '0', '--side', 'request', '--layout', 'body']
/** Longer than a section of 1 MiB. */
const NAMES = Array.from({ length: 1200 }, (_, i) => String(i).padEnd(1000, 'g'))

const encodeBody = (names: readonly string[]): string =>
  names.length.toString(16).padStart(8, '0') + names.map((name) => `03e8${Buffer.from(name).toString('hex')}`).join('')

it.each([
  ['line feeds', '\n'],
  ['carriage returns', '\r\n'],
])('encodes a long indented text with %s as one body', async (_, lineEnd) => {
  const text = JSON.stringify({ groupsNames: NAMES }, null, 2).replaceAll('\n', lineEnd)
  expect(await runWith(['encode', ...OPTIONS], text)).toMatchObject({ status: 0, out: `${encodeBody(NAMES)}\n` })
})

it('encodes as much in JSON Lines as a body for each line', async () => {
  const text = NAMES.map((name) => JSON.stringify({ groupsNames: [name] })).join('\n')
  const out = NAMES.map((name) => `${encodeBody([name])}\n`).join('')
  expect(await runWith(['encode', ...OPTIONS], text)).toMatchObject({ status: 0, out })
})

it('refuses a long indented text that lacks its end', async () => {
  const text = JSON.stringify({ groupsNames: NAMES }, null, 2).slice(0, -1)
  expect(await runWith(['encode', ...OPTIONS], text)).toMatchObject({ status: 1, out: '' })
})
