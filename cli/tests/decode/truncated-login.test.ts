/** A login that lacks bytes keeps its password masked in every command, and its other fields readable. */
import { describe, expect, it } from 'vitest'
import { concat } from '../../../codec/bytes/byte-arrays.ts'
import { encodeFrame, hexEncode, type StructValue, utf8Encode } from '../../../codec/index.ts'
import { runWith } from '../../testing/fake-io.ts'
import { folderWith, REAL_FILES } from '../../testing/temporary-folder.ts'

const PASSWORD = 'Zebra-Quokka-Plum-7731-Walnut-Wombatz-Mango-Xylo'
const request = (apiKey: number, version: number, correlationId: number, body: StructValue) =>
  encodeFrame({ side: 'request', apiKey, version, header: { correlationId, clientId: 'shop' }, body })
const LOGIN = request(36, 2, 2, { authBytes: utf8Encode(`\0carol\0${PASSWORD}`) })
const STREAM = concat([
  request(17, 1, 1, { mechanism: 'PLAIN' }),
  LOGIN,
  request(3, 4, 3, { topics: [{ name: 'orders' }] }),
])

const ROWS = Array.from({ length: Math.ceil(STREAM.length / 16) }, (_, i) => {
  const cells = hexEncode(STREAM.subarray(16 * i, 16 * i + 16)).replace(/../g, ' $&')
  return `${(16 * i).toString(16).padStart(8, '0')}:${cells}\n`
})
const DUMPS = { whole: ROWS.join(''), start: ROWS.slice(4).join(''), middle: ROWS.toSpliced(4, 1).join('') }

function expectMasked(output: string) {
  const compact = output.replace(/\s/g, '')
  for (let at = 0; at + 4 <= PASSWORD.length; at++) {
    const piece = utf8Encode(PASSWORD.slice(at, at + 4))
    const number = String(new DataView(piece.buffer, piece.byteOffset).getInt32(0))
    for (const form of [PASSWORD.slice(at, at + 4), hexEncode(piece), number]) expect(compact).not.toContain(form)
  }
}

describe.each(Object.entries(DUMPS))('a dump of a login: %s', (_, dump) => {
  it.each([
    ['--layout', 'reading:record-value'],
    ['--layout', 'body', '--api', 'Metadata', '--version', '4', '--side', 'request'],
  ])('is masked with %s %s', async (...options) => {
    const { out } = await runWith(['decode', '-f', 'json', ...options], dump)
    expect(out).toContain('**')
    expectMasked(out)
  })
})

it('compares nothing with the rest of a frame', async () => {
  const folder = folderWith(DUMPS)
  const { out } = await runWith(['compare', `${folder}/whole`, `${folder}/start`], '', REAL_FILES)
  expect(out).toContain('? missing    size: A has 21')
  expect(out).not.toMatch(/changed|removed/)
  expectMasked(out)
})

it('is still only truncated after it was saved', async () => {
  const saved = (await runWith(['frames', '-f', 'jsonl'], DUMPS.middle)).out
  const { out } = await runWith(['decode'], saved)
  expect(out).toContain('tagged_fields uvarint = 0')
  expect(out).not.toMatch(/^error/m)
  expectMasked(saved + out)
})

it('keeps the error code of a truncated refusal', async () => {
  const body = { errorCode: 58, errorMessage: 'Authentication failed: Invalid username or password' }
  const refusal = encodeFrame({ side: 'response', apiKey: 36, version: 2, header: { correlationId: 2 }, body })
  const saved = (await runWith(['frames', '-f', 'jsonl'], `${hexEncode(LOGIN)}\n${hexEncode(refusal.subarray(0, 30))}`))
    .out
  const { out } = await runWith(['frames'], saved)
  expect(out).toContain(`${refusal.length} B, truncated`)
  expect(out).toContain('SASL_AUTHENTICATION_FAILED')
})

it('masks the tags of a truncated login that has no tag count, because they are its token', async () => {
  const unflexible = concat([LOGIN.subarray(0, 18), LOGIN.subarray(19)])
  for (let end = 24; end < unflexible.length; end += 7)
    expectMasked((await runWith(['decode', '-f', 'json'], hexEncode(unflexible.subarray(0, end)))).out)
})
