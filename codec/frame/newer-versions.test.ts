/** Requests that are newer than the catalog, and the request header of Kafka 4.5. */
import { describe, expect, it } from 'vitest'
import { decodeAs, decodeFrame, encodeFrame, formatProblem, getApi, sampleValue, valueOf } from '../index.ts'
import { messageOf } from './header.ts'
import { bytesOf } from '../testdata/fixtures.ts'
import { layoutFault } from '../testdata/layout-fault.ts'

describe('a request that is newer than the catalog', () => {
  it.each([
    {
      id: 'newer-find-coordinator-v7',
      hex: '0000001e000a000700000004000576616e2d340000030576616e730662696b657300',
      ahead: 1,
      values: { 'body.KeyType': 0, 'body.CoordinatorKeys[0]': 'vans', 'body.CoordinatorKeys[1]': 'bikes' },
    },
    {
      id: 'newer-heartbeat-v5-header-v3',
      hex: '00000038000c000500000017000576616e2d34010010bd9dd09b485347578b93bb987365d6740576616e73000000060b76616e2d342d376431650000',
      ahead: 1,
      values: {
        'body.GroupId': 'vans',
        'body.GenerationId': 6,
        'body.MemberId': 'van-4-7d1e',
        'body.GroupInstanceId': null,
      },
    },
    {
      id: 'newer-list-groups-v7',
      hex: '0000002a001000070000001300066b6166626174000307537461626c6506456d7074790209636f6e73756d657200',
      ahead: 2,
      values: { 'body.StatesFilter[0]': 'Stable', 'body.TypesFilter[0]': 'consumer' },
    },
  ])('is read with the newest layout that is known: $id', ({ hex, ahead, values }) => {
    const bytes = bytesOf(hex)
    // The request stays this far ahead when the catalog gets its version.
    const readAs = getApi(bytes[5]!)!.versions.hi
    bytes[7] = readAs + ahead
    const layout = decodeFrame(bytes, { side: 'request' })
    const found = Object.keys(values).map((path) => [path, layout.value(layout.row(path))])
    expect(Object.fromEntries(found)).toEqual(values)
    expect(layout.subject).toMatchObject({ version: layout.value(layout.row('header.apiVersion')), readAs })
    expect(layout.problems).toMatchObject([{ code: 'newer-version', severity: 'warning', start: 6, expected: readAs }])
    expect(formatProblem(layout.problems[0]!)).toMatch(
      /newer than this catalog, .* as of 20\d\d-\d\d-\d\d\..* version \d/,
    )
  })

  /** The smallest request of the newest version, with another version and more bytes. */
  const newer = (apiKey: number, above: number, more: readonly number[], without = 0): Uint8Array => {
    const api = getApi(apiKey)!
    const version = api.versions.hi
    const body = sampleValue(messageOf(api, 'request'), version, 'populated')
    const frame = encodeFrame({ side: 'request', apiKey, version, body })
    const bytes = Uint8Array.of(...frame.subarray(0, frame.length - without), ...more)
    const view = new DataView(bytes.buffer)
    view.setInt32(0, bytes.length - 4)
    view.setInt16(6, version + above)
    return bytes
  }

  it('has bytes after the known fields, which are no error', () => {
    const layout = decodeFrame(newer(3, 1, [1, 2, 3]), { side: 'request' })
    expect(layoutFault(layout)).toBeUndefined()
    expect(layout.problems.map(({ code }) => code)).toEqual(['newer-version'])
    expect(layout.value(layout.row('undecoded'))).toEqual(Uint8Array.of(1, 2, 3))
  })

  it('is not wrong if its layout has changed', () => {
    const layout = decodeFrame(newer(3, 3, [], 4), { side: 'request' })
    expect(layoutFault(layout)).toBeUndefined()
    expect(layout.problems.length).toBeGreaterThan(1)
    expect(new Set(layout.problems.map(({ severity }) => severity))).toEqual(new Set(['warning']))
  })

  it('is unknown from the fourth version on', () => {
    expect(decodeFrame(newer(3, 4, []), { side: 'request' }).problems).toMatchObject([
      { code: 'unknown-version', severity: 'error' },
    ])
  })
})

it('request header 3 is written and read, with the id of the client instance', () => {
  const header = { correlationId: 7, clientId: 'van-4', clientInstanceId: 'vZ3Qm0hTR1eLk7uYc2XWdA' }
  const body = { groupId: 'vans', generationId: 6, memberId: 'm', groupInstanceId: null }
  const frame = { side: 'request', apiKey: 12, version: 4, headerVersion: 3 } as const
  const bytes = encodeFrame({ ...frame, header, body })
  const layout = decodeAs(bytes, { format: 'size+header+body', ...frame })
  expect(layout.problems).toEqual([])
  expect(layout.value(layout.row('header.clientInstanceId'))).toBe(header.clientInstanceId)
  expect(valueOf(layout)).toMatchObject({ header, body })
  // Header 2 has the same bytes, and the id is then a tagged field that it does not know.
  const older = decodeAs(bytes, { format: 'size+header+body', ...frame, headerVersion: 2 })
  expect(older.problems).toEqual([])
  expect(older.value(older.row('header._tags[0].data'))).toHaveLength(16)
})
