import { describe, expect, it } from 'vitest'
import { diagnose, formatExplanation, getApi, type Layout, spliced } from '../../index.ts'
import { example, layOut } from '../../testdata/example-messages.ts'
import { framed } from '../../testdata/fixtures.ts'

const THROTTLE = '00000064'
const TOPIC = '00000001 0006 6c6f61766573 00000001 00000001 0000'
const PRODUCED = `${TOPIC} 000000000000032c ffffffffffffffff 0000000000000000`

describe.each([
  { apiKey: 0, version: 7, belongs: 'end', header: '', fields: PRODUCED, tags: '' },
  {
    apiKey: 2,
    version: 2,
    belongs: 'start',
    header: '',
    fields: `${TOPIC} ffffffffffffffff 000000000000032c`,
    tags: '',
  },
  { apiKey: 42, version: 2, belongs: 'start', header: '00', fields: '02 07 6c6f61766573 0045 00', tags: '00' },
  {
    apiKey: 18,
    version: 3,
    belongs: 'end',
    header: '',
    fields: '0000 02 0003 0000 000c 00',
    tags: '01 01 08 0000000000000009',
  },
])('ThrottleTimeMs of API $apiKey v$version', ({ apiKey, version, belongs, header, fields, tags }) => {
  const first = framed(`0000000b ${header} ${THROTTLE} ${fields} ${tags}`)
  const last = framed(`0000000b ${header} ${fields} ${THROTTLE} ${tags}`)
  const [right, wrong] = belongs === 'start' ? [first, last] : [last, first]

  it.each([
    ['size+header+body', 0],
    ['header+body', 4],
    ['body', 8 + header.length / 2],
  ] as const)(`moves to the ${belongs} with its value, in %s`, (format, start) => {
    const broken = wrong.subarray(start)
    const [best] = diagnose(broken, { format, side: 'response', apiKey, version }).explanations
    expect(formatExplanation(best!)).toContain(`belongs at the ${belongs}`)
    expect(formatExplanation(best!)).not.toContain('size')
    expect(spliced(broken, best!.fix!.changes)).toEqual(right.subarray(start))
    expect(spliced(broken, [best!.fix!])).toEqual(right.subarray(start))
  })
})

it('appends a ThrottleTimeMs that is missing', () => {
  const { rootCause } = diagnose(framed(`0000000b ${PRODUCED}`), { side: 'response', apiKey: 0, version: 7 })
  expect(rootCause).toMatchObject({ code: 'field-missing', path: 'body.ThrottleTimeMs' })
})

it('finds the version if only the API is chosen', () => {
  const { rootCause } = diagnose(framed(`0000000b 00000000 ${PRODUCED}`), { side: 'response', apiKey: 0 })
  expect(rootCause?.code).toBe('throttle-time-misplaced')
})

/** The frame as an encoder writes it that puts the fields `from` to `to` of a struct behind those up to `last`. */
function withOtherOrder(layout: Layout, from: string, to: string, last: string): Uint8Array {
  const changes = Array.from({ length: layout.rowCount }, (_, row) => row)
    .filter((row) => layout.shape(row).role === 'field' && layout.name(row) === from)
    .map((row) => {
      const endOf = (name: string): number =>
        layout.end(layout.children(layout.parent(row)).find((one) => layout.name(one) === name)!)
      const [start, middle, end] = [layout.start(row), endOf(to), endOf(last)]
      const bytes = Uint8Array.of(...layout.bytes.subarray(middle, end), ...layout.bytes.subarray(start, middle))
      return { start, end, bytes }
    })
  return spliced(layout.bytes, changes)
}

describe.each([1, 3, 500])('in %i elements', (count) => {
  const repeat = <T>(make: (i: number) => T): T[] => Array.from({ length: count }, (_, i) => make(i))
  const commit = (version: number): Layout =>
    layOut(getApi('OffsetCommit')!, 'request', version, {
      groupId: 'pickers',
      topics: [
        {
          name: 'apples',
          partitions: repeat((partitionIndex) => ({
            partitionIndex,
            committedOffset: 7310n,
            committedLeaderEpoch: 12,
            committedMetadata: 'crate',
          })),
        },
      ],
    })
  const groups = layOut(getApi('ListGroups')!, 'response', 0, {
    errorCode: 0,
    groups: repeat((i) => ({ groupId: `pickers-${i}`, protocolType: 'consumer' })),
  })
  const epoch = ['CommittedLeaderEpoch', 'CommittedLeaderEpoch', 'CommittedMetadata'] as const

  it.each([
    ['two neighbours', commit(6), epoch, 'CommittedLeaderEpoch at $ belongs before CommittedMetadata.'],
    ['two neighbours of a flexible version', commit(8), epoch, 'belongs before CommittedMetadata.'],
    ['the fields of a body', groups, ['ErrorCode', 'ErrorCode', 'Groups'], 'ErrorCode at $ belongs before Groups.'],
    [
      'a first field that is last',
      commit(6),
      ['PartitionIndex', 'PartitionIndex', 'CommittedMetadata'],
      'PartitionIndex at $ belongs before CommittedOffset, at the start of its struct.',
    ],
    [
      'a last field that is first',
      commit(6),
      ['PartitionIndex', 'CommittedLeaderEpoch', 'CommittedMetadata'],
      'CommittedMetadata at $ belongs after CommittedLeaderEpoch, at the end of its struct.',
    ],
  ] as const)('the fix restores the order of %s', (_, right, [from, to, last], text) => {
    const broken = withOtherOrder(right, from, to, last)
    const { side, apiKey, version } = right.subject
    const { explanations, rootCause } = diagnose(broken, { side, apiKey, version })
    expect(rootCause?.code).toBe('field-order')
    expect(formatExplanation(explanations[0]!).replace(/0x\w+/, '$')).toContain(text)
    expect(spliced(broken, explanations[0]!.fix!.changes)).toEqual(right.bytes)
  })

  it('a sound frame with a wrong size gets no other order', () => {
    const { bytes } = example(getApi('JoinGroup')!, 'request', 5, count)
    const { explanations } = diagnose(bytes.with(3, (bytes[3]! + 4) % 256).with(2, bytes[2]! + Number(bytes[3]! > 251)))
    expect(explanations.map(({ code }) => code)).not.toContain('field-order')
  })
})
