/** What a row says about itself in text: its type, its location in the schema, the meaning of its value. */
import { expect, it } from 'vitest'
import {
  decodeAs,
  decodeFrame,
  encodeFrame,
  hexDecode,
  loadDescriptions,
  type Layout,
  formatValue,
  printable,
  explainValue,
} from '../../codec/index.ts'
import { describeNode, schemaLocation } from './schema-location.ts'

const metadata = (errorCode: number): Layout => {
  const body = { brokers: [], topics: [{ errorCode, name: 'orders', partitions: [] }] }
  const context = { side: 'response', apiKey: 3, version: 12 } as const
  return decodeFrame(encodeFrame({ ...context, header: { correlationId: 7 }, body }), context)
}
const TOPIC = 'body.Topics[0]'

it('a row is found in the schema of its own message, header or structure', () => {
  const layout = metadata(0)
  const locationOf = (path: string, of = layout) => {
    const { schema, version, names } = schemaLocation(of, of.row(path))
    return [schema?.name, version, names]
  }
  expect(locationOf(`${TOPIC}.Name`)).toEqual(['MetadataResponse', 12, ['Topics', 'Name']])
  expect(locationOf('header.correlationId')).toEqual(['ResponseHeader', 1, ['CorrelationId']])
  expect(locationOf('body')).toEqual([undefined, undefined, []])
})

it('a row is described by the description of its field', async () => {
  const descriptions = await loadDescriptions()
  const layout = metadata(0)
  const about = (path: string): string | undefined => describeNode(layout, layout.row(path), descriptions)
  expect(about(`${TOPIC}.Name`)).toBe(descriptions.field('MetadataResponse', ['Topics', 'Name']))
  expect(about(`${TOPIC}.Name`)).toMatch(/^\S.+\.$/)
  expect(about('size')).toBe(descriptions.node(layout.shape(layout.row('size')).words!))
  expect(about(TOPIC)).toBe(descriptions.field('MetadataResponse', ['Topics']))
})

it('an error code is named, with whether clients try again', () => {
  const describeError = (errorCode: number) => {
    const layout = metadata(errorCode)
    return explainValue(layout, layout.row(`${TOPIC}.ErrorCode`))
  }
  expect(describeError(5)).toMatchObject({ name: 'LEADER_NOT_AVAILABLE' })
  expect(describeError(5)?.about).toMatch(/\. Retriable\.$/)
  expect(describeError(29)).toMatchObject({ name: 'TOPIC_AUTHORIZATION_FAILED' })
  expect(describeError(29)?.about).toMatch(/\. Not retriable\.$/)
  const layout = metadata(5)
  expect(explainValue(layout, layout.row(`${TOPIC}.Name`))).toBeUndefined()
})

it('a value is one line in the look of its kind', () => {
  const layout = metadata(5)
  const shown = (path: string, of = layout): string[] => {
    const { text, look } = formatValue(of, of.row(path))
    return [text, look]
  }
  expect(shown('body.Topics')).toEqual(['1 element', 'count'])
  expect(shown('body.Brokers')).toEqual(['0 elements', 'count'])
  expect(shown(`${TOPIC}.Name`)).toEqual(['"orders"', 'plain'])
  expect(shown(`${TOPIC}._tags`)).toEqual(['0', 'idle'])
  expect(shown(TOPIC)).toEqual(['', 'none'])
  const broken = decodeAs(hexDecode('7fffffff0102')!, { format: 'body', side: 'response', apiKey: 3, version: 0 })
  const rest = Array.from({ length: broken.rowCount }, (_, row) => row).find(
    (row) => broken.shape(row).role === 'undecoded',
  )!
  expect(shown(broken.path(rest), broken)).toEqual(['6 bytes', 'count'])
})

it('bytes are text where all of it can be seen, also when it is truncated within a character', () => {
  const euro = Uint8Array.of(0x61, 0xe2, 0x82, 0xac)
  expect(printable(euro)).toBe('a€')
  expect(printable(euro.subarray(0, 3))).toBeNull()
  expect(printable(euro.subarray(0, 3), true)).toBe('a')
  expect(printable(Uint8Array.of(0x61, 0x0a, 0x09, 0x0d))).toBe('a\n\t\r')
  expect(printable(Uint8Array.of(0x61, 0x00))).toBeNull()
})
