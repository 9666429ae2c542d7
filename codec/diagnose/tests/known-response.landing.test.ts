/** A response whose API was named is read with its size, also where that is wrong or the end is missing. */
import { expect, it } from 'vitest'
import { spliced } from '../../bytes/byte-arrays.ts'
import { encodeFrame, getMessage, hexEncode, listApis, sampleValue } from '../../index.ts'
import { isCommonApi, sweep } from '../../testdata/levels.ts'
import { int32Bytes } from '../hypotheses/change-bytes.ts'
import { diagnose } from '../diagnose.ts'

const responses = sweep(listApis(), { landing: isCommonApi })
  .flatMap(({ apiKey, response, versions: { lo, hi } }) =>
    [...new Set([lo, hi])].map((version) => {
      const body = sampleValue(getMessage(response), version, 'populated')
      const spec = { side: 'response', apiKey, version } as const
      return { spec, bytes: encodeFrame({ ...spec, header: { correlationId: 42 }, body }) }
    }),
  )
  // Fewer bytes can be read in any way.
  .filter(({ bytes }) => bytes.length > 16)

it.each<[string, (bytes: Uint8Array) => Uint8Array]>([
  ['without its last 4 bytes', (bytes) => bytes.subarray(0, -4)],
  [
    'with a size that counts itself',
    (bytes) => spliced(bytes, [{ start: 0, end: 4, bytes: int32Bytes(bytes.length) }]),
  ],
  [
    'with a size that is too small',
    (bytes) => spliced(bytes, [{ start: 0, end: 4, bytes: int32Bytes(bytes.length - 9) }]),
  ],
])('%s', (_, change) => {
  const shifted = responses.filter(({ spec, bytes }) => {
    const { layout, sure } = diagnose(change(bytes), spec)
    return sure && layout.value(layout.row('header.correlationId')) !== 42
  })
  expect(shifted.map(({ spec, bytes }) => `${spec.apiKey} v${spec.version} ${hexEncode(change(bytes))}`)).toEqual([])
})
