import { describe, expect, it } from 'vitest'
import { decodeFrame, encodeFrame, getApi, getMessage, sampleValue, type Layout } from '../../codec/index.ts'
import { frameName, kafkaFrames, payloadFrames, recordsFrames } from '../../codec/testdata/capture-files.ts'
import { bytesOf } from '../../codec/testdata/fixtures.ts'
import { coveredBy } from './grid/marks.tsx'

function populated(name: string, side: 'request' | 'response', version: number): Layout {
  const api = getApi(name)!
  const context = { side, apiKey: api.apiKey, version }
  const body = sampleValue(getMessage(api[side]), version, 'populated')
  return decodeFrame(encodeFrame({ ...context, body }), context)
}

/** The first and the last field of what a row covers, and its label. */
function covers(layout: Layout, path: string): readonly string[] | undefined {
  expect(layout.row(path), path).toBeGreaterThan(0)
  const covered = coveredBy(layout, layout.row(path))
  return covered && [layout.path(layout.at(covered.start)), layout.path(layout.at(covered.end - 1)), covered.label]
}

const RECORDS = 'body.TopicData[0].PartitionData[0].Records'
const BATCH = `${RECORDS}.batch[0]`
const RECORD = `${BATCH}.records[0]`
/** The last field of the batch: its last record has no headers. */
const LAST = `${BATCH}.records[2].headerCount`
const METADATA = 'body.Protocols[0].Metadata'

describe('what is covered', () => {
  it.each([
    ['Produce', 'request', 9, 'size', ['header.apiKey', 'body._tags', '244 bytes']],
    ['Produce', 'request', 9, `${RECORDS}.length`, [`${BATCH}.baseOffset`, LAST, '199 bytes']],
    ['Produce', 'request', 3, `${RECORDS}.length`, [`${BATCH}.baseOffset`, LAST, '199 bytes']],
    ['Produce', 'request', 9, `${BATCH}.batchLength`, [`${BATCH}.partitionLeaderEpoch`, LAST, '187 bytes']],
    ['Produce', 'request', 9, `${BATCH}.crc`, [`${BATCH}.attributes`, LAST, 'under the CRC: 178 bytes']],
    ['Produce', 'request', 9, `${BATCH}.recordCount`, [`${RECORD}.length`, LAST, '3 in 138 bytes']],
    ['Produce', 'request', 9, `${RECORD}.length`, [`${RECORD}.attributes`, `${RECORD}.headers[0].value`, '57 bytes']],
    ['Produce', 'request', 9, `${RECORD}.valueLength`, [`${RECORD}.value`, `${RECORD}.value`, '30 bytes']],
    ['ApiVersions', 'response', 4, 'size', ['header.correlationId', 'body.ZkMigrationReady', '387 bytes']],
    [
      'ApiVersions',
      'response',
      4,
      'body.ApiKeys.length',
      ['body.ApiKeys[0].ApiKey', 'body.ApiKeys[3]._tags', '4 in 28 bytes'],
    ],
    ['ApiVersions', 'response', 4, 'body._tags', ['body._tags[0].tag', 'body.ZkMigrationReady', '4 in 347 bytes']],
    [
      'ApiVersions',
      'response',
      4,
      'body._tags[1].size',
      ['body.FinalizedFeaturesEpoch', 'body.FinalizedFeaturesEpoch', '8 bytes'],
    ],
    [
      'JoinGroup',
      'request',
      9,
      `${METADATA}.length`,
      [`${METADATA}.version`, `${METADATA}.OwnedPartitions.length`, '32 bytes'],
    ],
    [
      'JoinGroup',
      'request',
      5,
      `${METADATA}.length`,
      [`${METADATA}.version`, `${METADATA}.OwnedPartitions.length`, '32 bytes'],
    ],
  ] as const)('%s %s v%i: %s', (name, side, version, path, expected) => {
    expect(covers(populated(name, side, version), path)).toEqual(expected)
  })

  it('is nothing for values, groups, and lengths and counts of zero', () => {
    const layout = populated('Produce', 'request', 9)
    for (const path of ['header.apiKey', `${BATCH}.attributes`, BATCH, LAST, 'body._tags'])
      expect(covers(layout, path), path).toBeUndefined()
    expect(coveredBy(layout, -1)).toBeUndefined()
  })

  it('is what a wrong size states, and never more than there is', () => {
    const context = { side: 'request', apiKey: 18, version: 0 } as const
    // Ten bytes after the size.
    const read = (size: string) => decodeFrame(bytesOf(`${size}0012000000000007ffff`), context)
    expect(coveredBy(read('00000008'), read('00000008').row('size'))).toMatchObject({ start: 4, end: 12 })
    expect(coveredBy(read('000000ff'), read('000000ff').row('size'))).toMatchObject({ start: 4, end: 14 })
  })
})

const LENGTHS = new Set(['measure', 'compactMeasure', 'prefix'])

it('has the length that is stated, and ends where a field ends, in all frames of real clients', () => {
  const seen = new Map<string, number>()
  for (const frame of [...kafkaFrames(), ...payloadFrames(), ...recordsFrames()]) {
    const layout = decodeFrame(bytesOf(frame.hex), frame)
    if (layout.problems.length > 0) continue
    const ends = new Set(Array.from({ length: layout.rowCount }, (_, row) => layout.end(row)))
    for (let row = 0; row < layout.rowCount; row++) {
      const { role } = layout.shape(row)
      if (!LENGTHS.has(role)) continue
      const stated = Math.max(0, Number(layout.value(row)))
      const { start, end } = coveredBy(layout, row) ?? { start: 0, end: 0 }
      if (end - start !== stated || (stated > 0 && (start !== layout.end(row) || !ends.has(end))))
        expect.fail(`${frameName(frame)}: ${layout.path(row)} states ${stated} and covers ${start} to ${end}`)
      seen.set(role, (seen.get(role) ?? 0) + 1)
    }
  }
  for (const role of LENGTHS) expect(seen.get(role), role).toBeGreaterThan(50)
})
