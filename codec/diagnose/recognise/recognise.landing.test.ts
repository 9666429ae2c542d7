/** What bytes are, without their context: a request says it itself, and a guess is not called certain. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { concat, spliced } from '../../bytes/byte-arrays.ts'
import { uvarintBytes, zigzag32 } from '../../bytes/varint.ts'
import { encodeFrame, encodeRecords, formatProblem, getApi, hexEncode, listApis, utf8Encode } from '../../index.ts'
import { anyFrameSubject, anyValue } from '../../testdata/arbitrary.ts'
import { recordsFrames, saslTokens } from '../../testdata/capture-files.ts'
import { bytesOf, messageVectors } from '../../testdata/fixtures.ts'
import { sweep } from '../../testdata/levels.ts'
import { int16Bytes, int32Bytes } from '../hypotheses/change-bytes.ts'
import { diagnose } from '../diagnose.ts'
import { formatExplanation } from '../wording/format-diagnosis.ts'
import { identify, identifyFrames } from '../identify/identify.ts'
import { splitChunks } from '../split/split-chunks.ts'

const anyClientId = fc.stringMatching(/^[a-z][a-z0-9-]{2,20}$/)

/** A request with a client id, and the offset after it. */
const anyRequest = anyFrameSubject
  .filter(
    ({ side, apiKey, version }) =>
      side === 'request' && apiKey > 0 && getApi(apiKey)!.requestHeaderVersion(version) > 0,
  )
  .chain((subject) => fc.record({ subject: fc.constant(subject), body: anyValue(subject), clientId: anyClientId }))
  .map(({ subject: { apiKey, version }, body, clientId }) => {
    const header = { correlationId: 7, clientId }
    return {
      apiKey,
      version,
      idEnd: 14 + clientId.length,
      bytes: encodeFrame({ side: 'request', apiKey, version, header, body }),
    }
  })

describe('a request by itself', () => {
  it('is recognised wherever it is truncated after the first letters of its client id', async () => {
    await fc.assert(
      fc.property(anyRequest, fc.double({ min: 0, max: 1, noNaN: true }), ({ apiKey, version, bytes }, position) => {
        const end = 17 + Math.floor(position * (bytes.length - 17))
        const [found, ...more] = identifyFrames([{ bytes: bytes.subarray(0, end) }])
        expect(more).toEqual([])
        expect(found).toMatchObject({ side: 'request', apiKey, version, format: 'size+header+body', sure: true })
      }),
      { numRuns: sweep(400) },
    )
  })

  it('is recognised where it is truncated so that it looks like the first message of PostgreSQL', () => {
    const bytes = Uint8Array.of(0, 0, 0, 17, 0, 3, 0, 0, 0, 0, 0, 7, 0, 3, 97, 97, 45)
    expect(identifyFrames([{ bytes }])).toMatchObject([{ side: 'request', apiKey: 3, version: 0, sure: true }])
  })

  it('is recognised whatever its body is', async () => {
    const anyBody = fc.uint8Array({ minLength: 1, maxLength: 60 })
    await fc.assert(
      fc.property(anyRequest, anyBody, ({ apiKey, version, idEnd, bytes }, body) => {
        const broken = Uint8Array.from([0, 0, 0, idEnd - 4 + body.length, ...bytes.subarray(4, idEnd), ...body])
        expect(identifyFrames([{ bytes: broken }])).toMatchObject([{ side: 'request', apiKey, version }])
      }),
      { numRuns: sweep(200) },
    )
  })
})

describe('a request with one more size before it', () => {
  it('has the rows of the request, and the extra size as a row of its own', async () => {
    await fc.assert(
      fc.property(anyRequest, fc.constantFrom(0, 4), ({ apiKey, version, bytes }, counted) => {
        const twice = concat([int32Bytes(bytes.length - 4 + counted), bytes])
        const { spec, layout, explanations, severity } = diagnose(twice)
        expect(spec).toMatchObject({ side: 'request', apiKey, version })
        expect(layout.subject).toMatchObject({ apiKey, version })
        expect(layout.value(layout.row('extraSize'))).toBe(bytes.length - 4 + counted)
        expect(layout.value(layout.row('size'))).toBe(bytes.length - 4)
        expect(explanations.map(({ code }) => code)).toEqual(['size-twice'])
        expect(severity).toBe('error')
        // Also where the user says that it is a request.
        expect(diagnose(twice, { format: 'size+header+body', side: 'request' }).spec).toMatchObject({ apiKey, version })
      }),
      { numRuns: sweep(60) },
    )
  })
})

describe('a request with its size in another form', () => {
  const zeros = new Uint8Array(4)
  const forms: readonly [string, (size: number) => Uint8Array][] = [
    ['int16', int16Bytes],
    ['int64', (size) => concat([zeros, int32Bytes(size)])],
    ['unsigned varint', uvarintBytes],
    ['unsigned varint of the size plus one', (size) => uvarintBytes(size + 1)],
    ['signed varint', (size) => uvarintBytes(zigzag32(size))],
  ]
  it.each(forms)('is recognised, and the explanation writes the size as an int32: %s', async (_, form) => {
    await fc.assert(
      fc.property(anyRequest, ({ apiKey, version, bytes }) => {
        const odd = concat([form(bytes.length - 4), bytes.subarray(4)])
        const { spec, sure, layout, explanations, severity } = diagnose(odd)
        expect({ ...spec, sure }).toMatchObject({ side: 'request', apiKey, version, sure: true })
        expect(layout.subject).toMatchObject({ apiKey, version })
        expect(severity).toBe('error')
        expect(explanations.map(({ code }) => code)).toEqual(['size-form'])
        expect(hexEncode(spliced(odd, explanations[0]!.fix!.changes))).toBe(hexEncode(bytes))
      }),
      { numRuns: sweep(60) },
    )
  })
})

describe('a request without its last bytes', () => {
  it('is truncated, and the mistake is in no other field', async () => {
    await fc.assert(
      fc.property(anyRequest, fc.integer({ min: 1, max: 8 }), ({ idEnd, bytes }, lost) => {
        fc.pre(idEnd < bytes.length)
        const { severity, rootCause, explanations } = diagnose(bytes.subarray(0, Math.max(idEnd, bytes.length - lost)))
        expect({ severity, code: rootCause?.code }).toEqual({ severity: 'incomplete', code: 'size-mismatch' })
        // Other explanations do not contradict that.
        for (const explanation of explanations)
          expect(formatExplanation(explanation)).toMatch(/^Possible cause, unless the input is truncated: /)
      }),
      { numRuns: sweep(100) },
    )
  })
})

describe('a request of an API that is newer than the catalog', () => {
  it('is a request, and its problem says where the catalog ends and how old it is', async () => {
    const last = listApis().at(-1)!.apiKey
    await fc.assert(
      fc.property(anyRequest, fc.integer({ min: 1, max: 20 }), fc.nat(9), ({ bytes }, above, version) => {
        const newer = spliced(bytes, [{ start: 4, end: 8, bytes: int32Bytes(((last + above) << 16) | version) }])
        const { spec, sure, problems } = diagnose(newer)
        expect({ ...spec, sure }).toMatchObject({ side: 'request', apiKey: last + above, version, sure: true })
        expect(formatProblem(problems[0]!)).toMatch(new RegExp(`0 to ${last}, .* as of 20\\d\\d-\\d\\d-\\d\\d`))
      }),
      { numRuns: sweep(60) },
    )
  })
})

describe('a diagnosis', () => {
  it('names a request with a byte 00 in its client id as identifyFrames does', async () => {
    await fc.assert(
      fc.property(anyRequest, fc.nat(20), ({ bytes, idEnd }, position) => {
        const at = 14 + (position % (idEnd - 14))
        const longer = spliced(bytes, [{ start: at, end: at, bytes: new Uint8Array(1) }])
        const broken = spliced(longer, [{ start: 0, end: 4, bytes: int32Bytes(longer.length - 4) }])
        const [found] = identifyFrames([{ bytes: broken }])
        const { spec, sure } = diagnose(broken)
        const { side, apiKey, version } = spec
        expect([side, apiKey, version, sure]).toEqual([found?.side, found?.apiKey, found?.version, found?.sure])
      }),
      { numRuns: sweep(60) },
    )
  })

  it('reads bytes as identifyFrames does', () => {
    const frames = messageVectors().filter(({ frame }, i) => frame !== undefined && i % 149 === 0)
    for (const { frame = '' } of sweep(frames))
      for (const part of [1, 0.7, 0.4]) {
        const bytes = bytesOf(frame).subarray(0, Math.ceil((part * frame.length) / 2))
        const [found] = identifyFrames([{ bytes }])
        const { spec, sure } = diagnose(bytes)
        const { format, side, apiKey, version } = found!
        expect({ ...spec, sure }).toMatchObject({
          ...{ format, sure: found!.sure },
          ...(side && { side }),
          ...(apiKey !== undefined && { apiKey, version }),
        })
      }
  })
})

describe('records with a right checksum', () => {
  it('are records, whoever sent them', async () => {
    for (const magic of [0, 1, 2] as const) {
      const value = new TextEncoder().encode('19.5')
      const bytes = await encodeRecords([{ magic, baseOffset: 2n ** 33n + 12n, records: [{ key: null, value }] }])
      for (const direction of [undefined, 'client', 'server'] as const)
        expect(identifyFrames([{ bytes, ...(direction && { direction }) }])).toMatchObject([
          { format: 'recordset', sure: true },
        ])
    }
  })
})

describe('SASL messages after SaslHandshake v0', () => {
  it('are recognised with only a size before them, also where their end is missing', () => {
    const tokens = saslTokens()
    expect(tokens.length).toBeGreaterThan(10)
    for (const { hex } of tokens) {
      const bytes = bytesOf(hex)
      // The server's response to a password is empty.
      if (bytes.length === 4) continue
      expect(identifyFrames([{ bytes }]), hex).toMatchObject([{ format: 'reading:sasl-frame', sure: true }])
    }
  })
  it('are not seen in responses', () => {
    for (const { hex, side } of recordsFrames())
      if (side === 'response') expect(identifyFrames([{ bytes: bytesOf(hex) }])[0]?.format).toBe('size+header+body')
  })
})

describe('the work for one side of a connection', () => {
  const triedFor = (frames: readonly Uint8Array[]): number => {
    const parts = splitChunks([{ bytes: concat(frames) }], {})
    return [...identify(parts)].reduce((sum, { tried }) => sum + tried, 0)
  }

  it('is little for the same response again and again', () => {
    const heartbeat = bytesOf('00000006000000010000')
    expect(triedFor(Array.from({ length: 2000 }, () => heartbeat))).toBeLessThan(3000)
  })

  it('has a limit for all frames together where none is like another', () => {
    const frames = Array.from({ length: 600 }, (_, i) => {
      const bytes = new Uint8Array(16)
      new DataView(bytes.buffer).setInt32(0, 12)
      new DataView(bytes.buffer).setInt32(8, i * 7919)
      return bytes
    })
    expect(triedFor(frames)).toBeLessThan(15_000 + 100 * frames.length)
  })
})

describe('a sound response', () => {
  it.each([
    '0000000c000000080000000000000000',
    '000000110000000d00000000000000000000010100',
    '0000002500000021000000000000000100000007672d61646d696e0004446561640000000000000000',
    '0000002b00000027000000000002036a7402000000000000000001a229b2f558000000000000000000000000000000',
  ])('whose correlation id is the number of bytes after it is not called broken: %s', (hex) => {
    expect(diagnose(bytesOf(hex))).toMatchObject({ severity: 'none', sure: false })
  })
})

describe('a response with text in a bytes field', () => {
  it('is not certainly one of another API, which would have that text in a string', async () => {
    const anyText = fc.oneof(fc.json({ maxDepth: 1 }), fc.stringMatching(/^[a-z0-9,: -]{4,60}$/))
    const anyResponse = fc.constantFrom(
      ...[1, 2, 3, 4, 5].map((version) => ({ apiKey: 14, version, number: 'throttleTimeMs', field: 'assignment' })),
      ...[1, 2].map((version) => ({ apiKey: 36, version, number: 'sessionLifetimeMs', field: 'authBytes' })),
      ...[1, 2, 3].map((version) => ({ apiKey: 38, version, number: 'throttleTimeMs', field: 'hmac' })),
    )
    await fc.assert(
      fc.property(anyResponse, anyText, fc.nat(3), fc.nat(5000), (one, text, value, correlationId) => {
        const { apiKey, version, number, field } = one
        const body = { [number]: value, [field]: utf8Encode(text) }
        const bytes = encodeFrame({ side: 'response', apiKey, version, header: { correlationId }, body })
        const { spec, sure } = diagnose(bytes)
        expect(sure && spec.apiKey !== apiKey, `${hexEncode(bytes)} as ${JSON.stringify(spec)}`).toBe(false)
      }),
      { numRuns: sweep(400) },
    )
  })
})

describe('the response of a mock broker to a version that it does not know', () => {
  it('is a guess at ApiVersions, not another API that its few bytes fit by chance', () => {
    // Error 35, then a count in one byte and the rest as in version 2: no version of ApiVersions reads it to the end.
    const { spec, sure, explanations } = diagnose(bytesOf('000000110000000100230100120000000200000000'))
    expect({ ...spec, sure }).toMatchObject({ side: 'response', apiKey: 18, version: 2, sure: false })
    expect(explanations[0]).toMatchObject({ code: 'length-form', at: { path: 'body.ApiKeys' } })
  })
})

it('does not call a list with the same API twice, number 0, a certain ApiVersions response', () => {
  const { spec, sure } = diagnose(bytesOf('0000001600000e11000000000002000000000003000000000000'))
  expect({ ...spec, sure }).toMatchObject({ side: 'response', sure: false })
})
