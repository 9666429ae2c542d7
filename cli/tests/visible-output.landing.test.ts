import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { encodeFrame, encodeRecords, hexEncode, utf8Encode } from '../../codec/index.ts'
import { NEVER_SHOWN, oddText } from '../../codec/testdata/odd-text.ts'
import { runWith } from '../testing/fake-io.ts'

/** Everything that a user sees. */
const seen = async (args: readonly string[], input: string | Uint8Array = ''): Promise<string> => {
  const { out, notes } = await runWith(args, input)
  return out + notes
}

const FORMS = [
  ['--format', 'tree', '--explain'],
  ['--format', 'hex'],
  ['--format', 'json'],
  ['--format', 'jsonl', '--show-secrets'],
  ['--format', 'tree', '--show-secrets'],
]
const forms = fc.constantFrom(...FORMS)

/** A Produce request with the text in every place where text is possible. */
const produce = async (text: string): Promise<Uint8Array> => {
  const value = utf8Encode(text)
  const records = await encodeRecords([
    { attributes: 1, records: [{ key: value, value, headers: [{ key: text, value }] }] },
  ])
  const topicData = [{ name: text, partitionData: [{ index: 0, records }] }]
  const body = { transactionalId: text, acks: -1, timeoutMs: 9, topicData }
  return encodeFrame({ side: 'request', apiKey: 0, version: 9, header: { correlationId: 7, clientId: text }, body })
}

/** A login with the text as user and password. */
const login = (text: string): Uint8Array =>
  encodeFrame({
    side: 'request',
    apiKey: 36,
    version: 1,
    header: {},
    body: { authBytes: utf8Encode(`\0${text}\0${text}`) },
  })

describe('no invisible character is printed', () => {
  it('for texts in a frame, in any format', async () => {
    await fc.assert(
      fc.property(oddText, forms, async (text, form) => {
        for (const frame of [await produce(text), login(text)])
          expect(await seen(['decode', ...form], hexEncode(frame))).not.toMatch(NEVER_SHOWN)
      }),
      { numRuns: 40 },
    )
  })

  it('for input that is not a frame, or not bytes', async () => {
    const inputs = fc.oneof(
      oddText,
      oddText.map((text) => `"${text}"`),
      oddText.map((text) => `GET /${text} HTTP/1.1\r\n\r\n`),
      oddText.map((text) => `0000 000f ${text} 0012`),
    )
    await fc.assert(
      fc.property(inputs, forms, async (text, form) => {
        expect(await seen(['decode', ...form], text)).not.toMatch(NEVER_SHOWN)
        expect(await seen(['encode', '--api', 'ApiVersions'], text)).not.toMatch(NEVER_SHOWN)
      }),
      { numRuns: 40 },
    )
  })

  it('for names and values that do not fit', async () => {
    await fc.assert(
      fc.property(oddText, async (text) => {
        const body = JSON.stringify({ [text]: 1, clientSoftwareName: 'a', clientSoftwareVersion: [text] })
        const api = ['--api', 'ApiVersions', '--version', '3', '--side', 'request']
        for (const args of [
          ['decode', '--api', text],
          ['schema', text],
          ['diff', text, '1', '2'],
          [text],
          ['encode', ...api],
        ])
          expect(await seen(args, body)).not.toMatch(NEVER_SHOWN)
      }),
      { numRuns: 150 },
    )
  })

  it('but JSON still has the real characters', async () => {
    const { out } = await runWith(['decode', '--format', 'json'], hexEncode(await produce('a\u202eb')))
    expect(out).not.toContain('\u202e')
    const { frames } = JSON.parse(out) as { frames: [{ body: { topicData: [{ name: string }] } }] }
    expect(frames[0].body.topicData[0].name).toBe('a\u202eb')
  })
})
