/** Applies the `fix` of the JSON as in docs/json-output.md: `hex` replaces the bytes from `start` to `end`. */
import { describe, expect, it } from 'vitest'
import { encodeFrame, encodeRecords, getMessage, hexEncode, isBroken, sampleValue } from '../../../codec/index.ts'
import { decodePlain } from '../../../codec/frame/decode.ts'
import { BATCH_FIELDS } from '../../../codec/records/shapes.ts'
import { bytesOf } from '../../../codec/testdata/fixtures.ts'
import { MISTAKES, mutatedSubjects } from '../../../codec/testdata/mutated-vectors.ts'
import { runWith } from '../../testing/fake-io.ts'

/** Only every nth frame is used. */
const EVERY = 8

interface Reading {
  readonly what: string
  readonly apiKey: number
  readonly version: number
  readonly side: 'request' | 'response'
  readonly problems: readonly { readonly code: string; readonly start: number }[]
  readonly fix: { readonly start: number; readonly end: number; readonly hex: string } | null
}

/** The readings of the frames in the bytes, each with the fixed bytes. */
async function fixesOf(hex: string, ...options: string[]): Promise<{ reading: Reading; fixed: string }[]> {
  const { out } = await runWith(['decode', '--format', 'json', '--show-secrets', ...options], bytesOf(hex))
  const { frames } = JSON.parse(out) as { frames: { hex: string; readings: Reading[] }[] }
  return frames.flatMap((frame) =>
    frame.readings.flatMap((reading) => {
      const { fix } = reading
      if (!fix) return []
      return [{ reading, fixed: frame.hex.slice(0, fix.start * 2) + fix.hex + frame.hex.slice(fix.end * 2) }]
    }),
  )
}

it('a response that does not fit the given API is compared with all others', async () => {
  const body = sampleValue(getMessage('MetadataResponse'), 7, 'populated')
  const metadata = encodeFrame({ side: 'response', apiKey: 3, version: 7, body })
  const { out } = await runWith(['decode', '--api', 'Fetch', '--version', '12', '--side', 'response'], metadata)
  expect(out).toContain('fit the response of Metadata v7')
})

describe('the fix in the JSON of decode', () => {
  it('gives the right bytes if it changes the length of the frame', async () => {
    const [best] = await fixesOf('0000001c001200030000000100036c6162000a7769726573636f706504312e30')
    expect(best?.fixed).toBe('0000001d001200030000000100036c6162000a7769726573636f706504312e3000')
  })

  it.each(Object.entries(MISTAKES))(
    'gives bytes with exactly the problems in the JSON, for %s',
    async (mistake, make) => {
      let fixes = 0
      for (const subject of mutatedSubjects.filter((_, i) => i % EVERY === 0)) {
        const { side, apiKey, version } = subject.spec
        const broken = make(subject)
        if (!broken) continue
        const options = ['--form', 'binary', '--side', side, '--api', String(apiKey), '--version', String(version)]
        for (const { reading, fixed } of await fixesOf(hexEncode(broken), ...options)) {
          const spec = { side: reading.side, apiKey: reading.apiKey, version: reading.version }
          const { problems } = decodePlain(bytesOf(fixed), { format: 'size+header+body', ...spec })
          const severe = problems
            .filter(({ severity }) => isBroken(severity))
            .map(({ code, start }) => ({ code, start }))
          const reported = reading.problems.map(({ code, start }) => ({ code, start }))
          expect(severe, `${subject.name}, ${mistake}: ${reading.what}`).toEqual(reported)
          fixes++
        }
      }
      expect(fixes).toBeGreaterThan(2)
    },
  )
})

describe('the fix in the text of decode', () => {
  it('shows the bytes at the first difference of a long change', async () => {
    // The fix of a little-endian header rewrites all of it.
    const broken = await encodeRecords([{ records: [{ key: null, value: Buffer.from('kettle') }] }])
    for (const { start, end } of BATCH_FIELDS) broken.subarray(start, end).reverse()
    const { out } = await runWith(['decode', '--layout', 'recordset'], broken)
    const [, put, old] = /write (.+) \.\.\. \(\d+ bytes\) instead of (.+) \.\.\. \(\d+ bytes\)/.exec(out) ?? []
    const same = put!.split(' ').map((pair, i) => pair === old!.split(' ')[i])
    expect(same.slice(0, 3)).toEqual([true, true, false])
  })
})
