import { describe, expect, it } from 'vitest'
import {
  decodeFrame,
  encodeFrame,
  utf8Encode,
  exampleFrame,
  getApi,
  type Layout,
  type Side,
} from '../../../codec/index.ts'
import { findMatches } from './find-matches.ts'

const example = (name: string, side: Side, version: number): Layout => {
  const api = getApi(name)!
  return decodeFrame(exampleFrame(api, side, version), { side, apiKey: api.apiKey, version })
}
const matches = (layout: Layout, text: string): string[] =>
  findMatches(layout, { text, form: 'any' }).map(({ start, as }) => `${layout.path(layout.at(start))} ${as}`)

describe('a search in the bytes of a message', () => {
  it('finds a number once in each field that has it', () => {
    expect(matches(example('Metadata', 'response', 9), '9092')).toEqual(
      [0, 1, 2].map((broker) => `body.Brokers[${String(broker)}].Port int32`),
    )
    expect(matches(example('Fetch', 'response', 12), '811204')).toEqual(['body.SessionId int32'])
  })

  it('finds numbers also within texts and bytes, and where nothing is decoded', () => {
    const body = { authBytes: utf8Encode('\0alice\0alice-secret') }
    expect(matches(decodeFrame(encodeFrame({ side: 'request', apiKey: 36, version: 2, body })), '24940')).toEqual([
      'body.AuthBytes.authenticationId int16',
      'body.AuthBytes.password int16',
    ])
    const truncated = decodeFrame(Uint8Array.of(0, 0, 0, 9, 1, 44, 1, 44, 7, 7, 1, 44), { side: 'request' })
    expect(findMatches(truncated, { text: '300', form: 'number' })).not.toEqual([])
  })

  it('finds texts and hexadecimal digits wherever they are', () => {
    expect(matches(example('Fetch', 'response', 12), 'orders')).toHaveLength(1)
    expect(matches(example('Fetch', 'response', 12), '07 6f')).toEqual(['body.Responses[0].Topic hex'])
  })
})
