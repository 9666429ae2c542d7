/** A size that counts itself is the most common mistake of beginners, and often not the only one. */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { spliced, type Splice } from '../../bytes/byte-arrays.ts'
import { uvarintBytes } from '../../bytes/varint.ts'
import { encodeFrame, getMessage, hexEncode, listApis, sampleValue } from '../../index.ts'
import { sweep } from '../../testdata/levels.ts'
import { int32Bytes } from '../hypotheses/change-bytes.ts'
import { diagnose } from '../diagnose.ts'
import { identifyFrames } from '../identify/identify.ts'

const ID = 'go-client'
const TAGS = 14 + ID.length

/** A request of each API with header v2 that clients send, at its newest version and with example values. */
const requests = listApis()
  .filter(({ listeners }) => listeners.includes('broker'))
  .filter(({ requestHeaderVersion, versions }) => requestHeaderVersion(versions.hi) === 2)
  .map(({ apiKey, request, versions: { hi: version } }) => {
    const body = sampleValue(getMessage(request), version, 'populated')
    return encodeFrame({ side: 'request', apiKey, version, header: { correlationId: 5, clientId: ID }, body })
  })

it.each<[string, Splice]>([
  ['a compact client id', { start: 12, end: 14, bytes: uvarintBytes(ID.length + 1) }],
  ['a client id with an int32 length', { start: 12, end: 14, bytes: int32Bytes(ID.length) }],
  ['a header without its tag buffer', { start: TAGS, end: TAGS + 1, bytes: new Uint8Array(0) }],
])('are found together: a size that counts itself, and %s', (_, change) => {
  const missed = requests.filter((right) => {
    const grown = change.bytes.length - (change.end - change.start)
    const bytes = spliced(right, [{ start: 0, end: 4, bytes: int32Bytes(right.length + grown) }, change])
    const fixes = diagnose(bytes).explanations.map(({ fix }) => hexEncode(spliced(bytes, fix?.changes ?? [])))
    return !fixes.slice(0, 3).includes(hexEncode(right))
  })
  // Some bodies also read to their end with the mistake: then they seem to be truncated.
  expect(missed.length / requests.length, missed.map((frame) => hexEncode(frame)).join('\n')).toBeLessThan(0.1)
})

it('leave the bytes behind a size that is too small with their request', () => {
  // API key 0 is left out, because zero bytes are no evidence of a request.
  for (const right of requests.filter((frame) => frame[5] !== 0)) {
    // The writer counted the length of the client id as an int16 and wrote it as an int32.
    const bytes = spliced(right, [{ start: 12, end: 14, bytes: int32Bytes(ID.length) }])
    expect(identifyFrames([{ bytes }]), hexEncode(bytes)).toHaveLength(1)
  }
})

it('are not looked for where no frame begins: then the API key is the cause', async () => {
  const anyStart = fc.uint8Array({ minLength: 40, maxLength: 80 }).map((bytes) => {
    bytes.set([0x4b, 0xf3, 0x92, 0x3f, 0x8f, 0x12])
    return bytes
  })
  await fc.assert(
    fc.property(anyStart, (bytes) => {
      const { sure, rootCause } = diagnose(bytes, { format: 'size+header+body', side: 'request' })
      expect({ sure, code: rootCause?.code }).toMatchObject({ code: 'unknown-api' })
    }),
    { numRuns: sweep(60) },
  )
})
