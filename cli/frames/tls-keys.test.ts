import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { chunksOf } from '../../codec/testdata/traffic/found-frames.ts'
import { runWith } from '../fake-io.ts'

const load = (name: string): Buffer => readFileSync(`codec/testdata/captures/tls/${name}.gz`)
const KEYS = gunzipSync(load('tls13-aes256-scram-resumed.keylog')).toString()
const FILES: Record<string, Buffer> = {
  trace: load('tls13-aes256-scram-resumed.pcap'),
  embedded: load('tls13-chacha20-injected.pcapng'),
  keys: Buffer.from(KEYS),
  other: load('java-broker.keylog'),
  windows: Buffer.from(`\ufeff# keys\n${KEYS}`.replaceAll('\n', '\r\n'), 'utf16le'),
  truncated: Buffer.from(`${KEYS}CLIENT_RANDOM 0a`),
}

const run = (command: string) =>
  runWith(command.split(' '), '', {
    chunks: (name = '-') => chunksOf(new Uint8Array(FILES[name === '-' ? 'trace' : name]!), 5000),
    isFile: (name) => name in FILES,
    filesIn: (name) => Promise.resolve(name === 'folder' ? ['keys', 'trace'] : undefined),
  })

it.each(['trace --keylog keys --keylog other', 'trace keys', 'windows trace', 'folder', '--keylog keys'])(
  'frames %s',
  async (args) => {
    const { status, out, notes } = await run(`frames -f jsonl ${args}`)
    expect([status, out.trim().split('\n').length]).toEqual([0, 94])
    expect(notes).not.toMatch(/skipped/i)
    // The SCRAM proof.
    expect(out).toContain('****')
  },
)

it.each(['summary', 'records', 'versions', 'decode', 'picture'])(
  '%s gives the same as for the saved plaintext',
  async (command) => {
    const saved = await run('frames trace keys -f pcapng')
    const { status, out } = await run(`${command} trace --keylog keys`)
    expect(status).toBe(0)
    expect(out).not.toBe((await run(`${command} trace`)).out)
    expect(out).toBe((await runWith([command, '-'], saved.bytes)).out)
  },
)

it('decode takes a key log among its files, masks secrets, and says why it cannot decrypt', async () => {
  const { out } = await run('decode keys trace -f json')
  expect(JSON.parse(out)).toMatchObject({ form: 'capture', frames: { length: 94 } })
  const [proof] = /(?<=,p=)[\w+/]{40}/.exec(
    Buffer.from((await run('frames keys trace -f raw --show-secrets')).bytes).toString(),
  )!
  expect([proof, Buffer.from(proof).toString('hex')].filter((text) => out.includes(text))).toEqual([])
  const { status, notes } = await run('decode trace')
  expect(status).toBe(1)
  expect(notes).toContain('no key log was given')
})

it.each(['pcapng', 'jsonl', 'raw'])('writes no embedded secret to %s', async (format) => {
  const secrets = gunzipSync(FILES.embedded!)
    .toString()
    .match(/[\da-f]{64}$/gm)!
  const bytes = Buffer.from((await run(`frames embedded --show-secrets -f ${format}`)).bytes)
  expect(bytes.includes('checkout')).toBe(true)
  expect(secrets.filter((secret) => bytes.includes(secret) || bytes.includes(secret, 0, 'hex'))).toEqual([])
})

it.each([
  ['trace --keylog trace', 2, 'trace is not a TLS key log'],
  ['--keylog -', 2, 'cannot both be standard input'],
  ['trace truncated', 0, 'skipped 1 malformed line'],
  ['keys', 1, '--keylog FILE'],
])('explains frames %s', async (args, status, note) => {
  const outcome = await run(`frames ${args}`)
  expect(outcome.status).toBe(status)
  expect(outcome.notes).toContain(note)
})
