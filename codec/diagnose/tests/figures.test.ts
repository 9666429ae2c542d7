/**
 * How often bytes without any context are read right, wrong but as a guess, and wrong but as certain. Prints the
 * figures for each kind of input.
 */
import { afterAll, beforeEach, describe, expect, it } from 'vitest'
import type { Splice } from '../../bytes/byte-arrays.ts'
import { concat, spliced } from '../../bytes/byte-arrays.ts'
import { uvarintBytes } from '../../bytes/varint.ts'
import type { Side } from '../../index.ts'
import { encodeFrame, getMessage, hexEncode, listApis, sampleValue } from '../../index.ts'
import { decodePlain } from '../../frame/decode.ts'
import { sweep } from '../../testdata/levels.ts'
import { int16Bytes, int32Bytes } from '../hypotheses/change-bytes.ts'
import { diagnose } from '../diagnose.ts'
import { decodesCleanly } from '../severe-problems.ts'
import type { Site } from '../../testdata/sites.ts'
import { sitesOf } from '../../testdata/sites.ts'

/** Inputs of each kind. `INPUTS=1000 npx vitest run --project unit codec/diagnose/tests/figures --testTimeout 600000` tries more. */
const INPUTS = Number(process.env.INPUTS ?? sweep(32))

interface Sample {
  readonly side: Side
  readonly apiKey: number
  readonly version: number
  readonly bytes: Uint8Array
}

/** Numbers from 0 to 1 that are the same in each run. */
function randomFrom(seed: number): () => number {
  let state = seed
  return () => (state = (state * 48271) % 0x7fffffff) / 0x7fffffff
}
let random = randomFrom(1)
// Each test has the same inputs, whichever others run.
beforeEach(() => {
  random = randomFrom(20260817)
})
const below = (count: number): number => Math.floor(random() * count)
const oneOf = <T>(all: readonly T[]): T => all[below(all.length)]!

const CLIENTS = ['shop', 'rdkafka', 'producer-1', 'consumer-billing-3', 'adminclient-2']

/** A frame with example values. */
function anySample(side: Side = oneOf(['request', 'response'])): Sample {
  const api = oneOf(listApis())
  const { lo, hi } = api.versions
  const version = lo + below(hi - lo + 1)
  const correlationId = below(5000)
  const header = { correlationId, ...(side === 'request' && { clientId: oneOf(CLIENTS) }) }
  const body = sampleValue(getMessage(side === 'request' ? api.request : api.response), version, 'populated')
  return { side, apiKey: api.apiKey, version, bytes: encodeFrame({ side, apiKey: api.apiKey, version, header, body }) }
}

const sized = (rest: Uint8Array): Uint8Array => concat([int32Bytes(rest.length), rest])

/** The length at a site in another form than its own. */
function inOtherForm(bytes: Uint8Array, { kind, offset, end }: Site): Uint8Array | undefined {
  const value =
    kind === 'compact'
      ? bytes[offset]! - 1
      : new DataView(bytes.buffer, bytes.byteOffset)[kind === 'int16' ? 'getInt16' : 'getInt32'](offset)
  if (value <= 0 || value > 100) return undefined
  const forms = [int16Bytes(value), int32Bytes(value), uvarintBytes(value), uvarintBytes(value + 1)]
  const others = forms.filter((form) => hexEncode(form) !== hexEncode(bytes.subarray(offset, end)))
  return sized(spliced(bytes, [{ start: offset, end, bytes: oneOf(others) }]).subarray(4))
}

const LENGTHS = new Set<Site['kind']>(['compact', 'int16', 'int32'])

/** Each changes one field of a request header: it is left out, or has another width. */
const HEADER_MISTAKES: readonly ((bytes: Uint8Array) => Splice)[] = [
  () => ({ start: 6, end: 8, bytes: new Uint8Array(0) }), // no version
  () => ({ start: 8, end: 12, bytes: new Uint8Array(0) }), // no correlation id
  () => ({ start: 8, end: 10, bytes: new Uint8Array(0) }), // the correlation id as an int16
  () => ({ start: 8, end: 8, bytes: new Uint8Array(4) }), // and as an int64
  (bytes) => ({ start: 12, end: 14 + bytes[13]!, bytes: new Uint8Array(0) }), // no client id
]

/** Each makes an input from a frame; undefined where it does not apply to the frame. */
const KINDS: readonly {
  readonly name: string
  readonly side?: Side
  /** How many inputs in 1,000 may be read wrongly and still be called certain. */
  readonly maxWrongPerMille: number
  readonly make: (sample: Sample) => Uint8Array | undefined
}[] = [
  { name: 'whole frames', maxWrongPerMille: 0, make: ({ bytes }) => bytes },
  {
    name: 'frames truncated anywhere',
    maxWrongPerMille: 9,
    make: ({ bytes }) => bytes.subarray(0, 12 + below(bytes.length - 12)),
  },
  {
    name: 'requests truncated after their client id',
    side: 'request',
    maxWrongPerMille: 0,
    make: ({ bytes }) => {
      const minLength = 14 + bytes[13]!
      return bytes.length > minLength ? bytes.subarray(0, minLength + below(bytes.length - minLength)) : undefined
    },
  },
  {
    name: 'requests with one length in another form',
    side: 'request',
    maxWrongPerMille: 0,
    make: (sample) => {
      const sites = sitesOf(decodePlain(sample.bytes, { format: 'size+header+body', side: 'request' }))
      const lengths = sites.filter(({ kind, offset, end }) => LENGTHS.has(kind) && end > offset)
      return lengths.length === 0 ? undefined : inOtherForm(sample.bytes, oneOf(lengths))
    },
  },
  {
    name: 'requests with a broken header',
    side: 'request',
    maxWrongPerMille: 9,
    make: ({ bytes }) => sized(spliced(bytes, [oneOf(HEADER_MISTAKES)(bytes)]).subarray(4)),
  },
  {
    name: 'requests with their size in another form',
    side: 'request',
    maxWrongPerMille: 0,
    make: ({ bytes }) => {
      const size = bytes.length - 4
      return concat([oneOf([int16Bytes(size), uvarintBytes(size), uvarintBytes(size + 1)]), bytes.subarray(4)])
    },
  },
  { name: 'frames with one more size', maxWrongPerMille: 0, make: ({ bytes }) => sized(bytes) },
  { name: 'frames without their size', maxWrongPerMille: 9, make: ({ bytes }) => bytes.subarray(4) },
]

const lines: string[] = []
afterAll(() => {
  console.log(['of 1,000 inputs: right, wrong as a guess, wrong as certain', ...lines].join('\n'))
})

describe('without context', () => {
  it.each(KINDS.map((kind) => [kind.name, kind] as const))(
    '%s are hardly ever wrong and certain',
    { tags: 'landing' },
    (name, kind) => {
      const wrong: string[] = []
      const counts = { right: 0, guess: 0, certain: 0 }
      for (let tries = 0; counts.right + counts.guess + counts.certain < INPUTS && tries < INPUTS * 4; tries++) {
        const sample = anySample(kind.side)
        const bytes = kind.make(sample)
        if (!bytes) continue
        const { spec, sure } = diagnose(bytes)
        const isRight = (['side', 'apiKey', 'version'] as const).every((key) => spec[key] === sample[key])
        counts[isRight ? 'right' : sure ? 'certain' : 'guess']++
        if (!isRight && sure)
          wrong.push(
            `${sample.side} ${sample.apiKey} v${sample.version}: ${JSON.stringify(spec)} ${hexEncode(bytes.subarray(0, 60))}`,
          )
      }
      const done = counts.right + counts.guess + counts.certain
      const share = (count: number): string => String(Math.round((count * 1000) / done)).padStart(5)
      lines.push(`${share(counts.right)}${share(counts.guess)}${share(counts.certain)}  ${name}`)
      expect((counts.certain * 1000) / done, wrong.join('\n')).toBeLessThanOrEqual(kind.maxWrongPerMille)
    },
  )
})

describe('a length in another form', () => {
  it('is repaired by one of the first three explanations in at least 95 of 100 frames', () => {
    const missed: string[] = []
    let tried = 0
    while (tried < INPUTS) {
      const { bytes, side, apiKey, version } = anySample()
      const spec = { format: 'size+header+body', side, apiKey, version } as const
      const sites = sitesOf(decodePlain(bytes, spec)).filter(
        ({ kind, offset, end }) => LENGTHS.has(kind) && end > offset,
      )
      const site = sites[below(sites.length)]
      const broken = site && inOtherForm(bytes, site)
      if (!broken || decodesCleanly(decodePlain(broken, spec))) continue
      tried++
      const { explanations } = diagnose(broken, spec)
      const fixed = explanations.slice(0, 3).map(({ fix }) => hexEncode(spliced(broken, fix?.changes ?? [])))
      if (!fixed.includes(hexEncode(bytes))) missed.push(`${side} ${apiKey} v${version} ${site.path()} ${site.kind}`)
    }
    lines.push(
      `${String(Math.round(1000 - (missed.length * 1000) / tried)).padStart(5)}           repaired: frames with one length in another form`,
    )
    expect(missed.length / tried, missed.join('\n')).toBeLessThanOrEqual(0.05)
  })
})
