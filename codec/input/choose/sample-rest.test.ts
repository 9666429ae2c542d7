import { expect, it } from 'vitest'
import { hexDecode } from '../../bytes/hex.ts'
import { WRITERS } from '../../testdata/paste/writers.ts'
import { samplesHaveBytes } from './sample-rest.ts'

const REQUEST = hexDecode('00000025000a00010000002a000b62696c6c696e672d737663000d62696c6c696e672d67726f757000')!
const IDS = 'order 100000 at 10:00:00 topicId=AAAAAAAAAAAAAAAAAAAAAA trace=00000000000000004bf92f3577b34da6\n'.repeat(
  300,
)

it.each(Object.keys(WRITERS))('finds a request in %s after many ids with zeros', { tags: 'landing' }, (form) => {
  expect(samplesHaveBytes(`${IDS}we got:\n${WRITERS[form]!(REQUEST)}\nthat is all`)).toBe(true)
})

it('finds no bytes in ids', () => {
  expect(samplesHaveBytes(IDS)).toBe(false)
})
