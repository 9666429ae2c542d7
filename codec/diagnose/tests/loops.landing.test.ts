/** One wrong line in an encoder's loop is one cause, however many elements, records or batches it writes. */
import { describe, expect, it } from 'vitest'
import { concat, sameBytes } from '../../bytes/byte-arrays.ts'
import { diagnose, encodeFrame, explanationTitle, formatExplanation, identifyFrames, spliced } from '../../index.ts'
import { allPaths } from '../../layout/all-paths.ts'
import { layoutAsMeant } from '../../layout/as-meant.ts'
import { encodeBatch } from '../../records/encode.ts'
import { encodeRecords } from '../../records/record-set.ts'
import type { RecordBatch } from '../../records/value.ts'
import { layoutOf, recordedFrames, type SoundFrame } from '../../testdata/diagnosis-trials.ts'
import { encodeFaulty, type MistakeKind } from '../../testdata/faulty-encoder.ts'
import { generateLoopTrials, judgeLoopCause, LOOP_GOALS, MAX_LOOP_SURE_AND_WRONG } from '../../testdata/loop-trials.ts'
import { sweep } from '../../testdata/levels.ts'
import { judgeFrame } from '../judge-frame.ts'

const times = <T>(length: number, make: (i: number) => T): T[] => Array.from({ length }, (_, i) => make(i))

function frameOf(side: 'request' | 'response', apiKey: number, version: number, body: object): SoundFrame {
  const known = { side, apiKey, version }
  const header = { correlationId: 31, ...(side === 'request' && { clientId: 'kiln-cli' }) }
  return { known, bytes: encodeFrame({ ...known, header, body: body as never }) }
}

const listOffsets = (length: number, timestamp = -2n, currentLeaderEpoch = 6) =>
  frameOf('request', 2, 5, {
    replicaId: -1,
    topics: [
      {
        name: 'tiles',
        partitions: times(length, (i) => ({ partitionIndex: i, currentLeaderEpoch, timestamp })),
      },
    ],
  })
const offsetCommit = (length: number) =>
  frameOf('request', 8, 8, {
    groupId: 'glazers',
    topics: [
      { name: 'tiles', partitions: times(length, (i) => ({ partitionIndex: i, committedOffset: BigInt(410 + i) })) },
    ],
  })
const partition = (i: number) => ({
  partitionIndex: i,
  leaderId: 2,
  leaderEpoch: 5,
  replicaNodes: [4, 3],
  isrNodes: [4, 3],
})
const metadata = (length: number, version = 9) =>
  frameOf('response', 3, version, {
    brokers: [{ nodeId: 2, host: 'kiln-2', port: 9092 }],
    topics: [{ name: 'tiles', partitions: times(length, partition) }],
  })
const deleteGroups = (length: number) =>
  frameOf('request', 42, 2, { groupsNames: times(length, (i) => `glazers-${i}`) })

const batchOf = (length: number, more: Partial<RecordBatch> = {}): RecordBatch => ({
  producerId: -1n,
  producerEpoch: -1,
  baseSequence: -1,
  baseTimestamp: 1_790_000_000_123n,
  records: times(length, (i) => ({
    timestampDelta: BigInt(3 * i),
    key: null,
    value: new TextEncoder().encode(`tile ${i}`),
  })),
  ...more,
})
const BATCH = encodeBatch(batchOf(3))
const produce = (length: number, records = BATCH) =>
  frameOf('request', 0, 9, {
    acks: 1,
    topicData: [{ name: 'tiles', partitionData: times(length, (index) => ({ index, records })) }],
  })
const fetched = (records: Uint8Array) =>
  frameOf('response', 1, 11, { responses: [{ topic: 'tiles', partitions: [{ highWatermark: 90n, records }] }] })

function breakEvery(frame: SoundFrame, field: RegExp, fault: MistakeKind['fault']): Uint8Array {
  const layout = layoutOf(frame)
  const paths = [...allPaths(layout)]
  const applies = (_: unknown, row: number) => field.test(paths[row]!)
  return encodeFaulty(layout, [{ name: '', fault, everywhere: true, applies }], () => 0)!
}

function explain(frame: SoundFrame, field: RegExp, fault: MistakeKind['fault']) {
  const broken = breakEvery(frame, field, fault)
  const { rootCause, severity, explanations } = diagnose(broken, frame.known)
  const best = explanations[0]!
  expect([severity, rootCause?.code, best.also]).toEqual(['error', best.code, undefined])
  const isRestored = sameBytes(spliced(broken, best.fix?.changes ?? []), frame.bytes)
  const { code, doubt, version, facts, at } = best
  return { code, doubt, version, facts, at, isRestored, title: explanationTitle(best), text: formatExplanation(best) }
}

describe.each([1, 3, 500])('in each of %i', (length) => {
  const records = () => produce(1, encodeBatch(batchOf(length)))
  const batches = () => fetched(concat(times(length, () => BATCH)))

  it.each([
    ['integer-width', 'CurrentLeaderEpoch', listOffsets, /CurrentLeaderEpoch$/, 'int64'],
    ['field-missing', 'CommittedLeaderEpoch', offsetCommit, /CommittedLeaderEpoch$/, 'omit'],
    ['classic-length', 'IsrNodes', metadata, /IsrNodes\.length$/, 'classic'],
    ['classic-length', 'CommittedMetadata', offsetCommit, /CommittedMetadata$/, 'classic'],
    ['no-plus-one', 'GroupsNames', deleteGroups, /GroupsNames\[\d+\]$/, 'no-plus-one'],
    ['tags-missing', '_tags', metadata, /Partitions\[\d+\]\._tags$/, 'omit'],
    ['records-length', 'Records', produce, /Records\.length$/, 'one'],
    ['crc', 'crc', produce, /\.crc$/, 'zero'],
    ['record-count', 'recordCount', produce, /recordCount$/, 'one-more'],
    ['batch-length', 'batchLength', produce, /batchLength$/, 'count-itself'],
    ['batch-length', 'batchLength', batches, /batchLength$/, 'count-itself'],
    ['field-missing', 'lastOffsetDelta', produce, /lastOffsetDelta$/, 'omit'],
    ['field-missing', 'batchLength', batches, /batchLength$/, 'omit'],
    ['integer-width', 'attributes', batches, /batch\[\d+\]\.attributes$/, 'int8'],
    ['field-missing', 'attributes', records, /records\[\d+\]\.attributes$/, 'omit'],
    ['header-count-missing', 'headerCount', produce, /records\[1\]\.headerCount$/, 'omit'],
  ] as const)('%s in %s is one cause with one fix', (code, name, make, field, fault) => {
    const found = explain(make(length), field, fault)
    expect(found).toMatchObject({ code, isRestored: true, facts: { places: length } })
    expect(found.text).toContain(name)
    for (const words of [found.title, found.text]) expect(words.includes(`in ${length} place`)).toBe(length > 1)
  })

  it('a time in an int32 is not the end of a negative one', () => {
    const found = explain(listOffsets(length, 1_700_000_000n, -1), /Timestamp$/, 'int32')
    expect(found).toMatchObject({ code: 'integer-width', isRestored: true })
  })

  it('the fix of a record changes only its numbers', () => {
    const [best] = diagnose(breakEvery(records(), /records\[\d+\]\.attributes$/, 'omit')).explanations
    expect(best!.fix!.changes.filter(({ start, end }) => start === end)).toHaveLength(length)
    expect(best!.fix!.changes.filter(({ bytes }) => bytes.length > 4)).toEqual([])
  })

  it('the frame is laid out as it was meant', () => {
    const frame = metadata(length)
    const { layout, explanations } = diagnose(breakEvery(frame, /IsrNodes\.length$/, 'classic'), frame.known)
    const meant = layoutAsMeant(layout, layoutOf(frame), explanations[0]!.fix!.changes)!
    const row = meant.row(`body.Topics[0].Partitions[${length - 1}].IsrNodes.length`)
    expect([...meant.bytes.subarray(meant.start(row), meant.end(row))]).toEqual([0, 0, 0, 2])
  })

  it('neighbours that can each be the missing one are named', () => {
    const { text, doubt } = explain(metadata(length), /LeaderId$/, 'omit')
    expect(doubt).toBe('others')
    expect(text).toMatch(/LeaderEpoch at \w+ is missing\..* if instead PartitionIndex or LeaderId is missing/)
  })

  it('a producer of only ff does not show which of its fields is short', () => {
    const { text, ...found } = explain(produce(length), /producerId$/, 'int32')
    expect(found).toMatchObject({ doubt: 'others', isRestored: true })
    expect(text).toMatch(/baseSequence at \w+ is missing\..* producerId has the wrong width/)
  })

  it('a response is explained after its request', () => {
    const request = frameOf('request', 3, 9, {}).bytes
    const bytes = breakEvery(metadata(length), /IsrNodes\.length$/, 'classic')
    const [, response] = identifyFrames([{ bytes: request }, { bytes }])
    expect(diagnose(bytes, response).rootCause).toMatchObject({ code: 'classic-length', facts: { places: length } })
  })

  it('a mistake in the last element only stays in one place', () => {
    const found = explain(metadata(length), new RegExp(`\\[${length - 1}\\]\\.IsrNodes\\.length$`), 'classic')
    expect(found).toMatchObject({ code: 'classic-length', isRestored: true, facts: { places: 1 } })
  })

  it('a body of another version keeps that cause, with the nearest version', () => {
    expect(explain(metadata(length, 7), /LeaderEpoch$/, 'omit')).toMatchObject({ code: 'other-version', version: 6 })
    const [best] = diagnose(listOffsets(length).bytes.with(7, 3)).explanations
    expect(best).toMatchObject({ code: 'other-version', version: 4 })
  })

  it('a wrong size is not blamed on the elements', () => {
    expect(explain(metadata(length, 7), /^size$/, 'swap')).toMatchObject({
      code: 'size-little-endian',
      isRestored: true,
    })
  })

  it('tag buffers that several structs lack are one cause too', () => {
    const features = times(length, (i) => ({ name: `feature-${i}` }))
    const versions = frameOf('response', 18, 3, {
      apiKeys: [{ apiKey: 3 }],
      supportedFeatures: features,
      finalizedFeatures: features,
    })
    const cause = { code: 'tags-missing-everywhere', isRestored: true }
    expect(explain(metadata(length), /\]\._tags$/, 'omit')).toMatchObject(cause)
    expect(explain(versions, /Features\[\d+\]\._tags$/, 'omit')).toMatchObject(cause)
  })
})

it.each([3, 500])('%i elements show a wrong width without a size, but truncation stays truncation', (length) => {
  const frame = listOffsets(length)
  const spec = { ...frame.known, format: 'header+body' } as const
  const wide = breakEvery(frame, /CurrentLeaderEpoch$/, 'int64').subarray(4)
  expect(diagnose(wide, spec).rootCause).toMatchObject({ code: 'integer-width', facts: { places: length } })
  for (const width of [2, 4, 8])
    expect(diagnose(frame.bytes.subarray(4, -width * length), spec).severity).toBe('incomplete')
})

it('the halves of one length are no rival of a wrong count', () => {
  const { bytes } = frameOf('request', 15, 0, { groups: ['a'] })
  const [best] = diagnose(bytes.with(-4, 2)).explanations
  expect([best!.code, best!.doubt]).toEqual(['count-off', undefined])
})

describe('a batch header', () => {
  const OF_PRODUCER = { producerId: 4711n, producerEpoch: 3, baseSequence: 17 }
  const FIELDS = [...allPaths(layoutOf(produce(1)))].flatMap((path) => /batch\[0\]\.(\w+)$/.exec(path)?.[1] ?? [])
  const inHeader = (name: string) => new RegExp(`batch\\[0\\]\\.${name}$`)

  it.each([0, 1, 2, 3, 4])('with codec %i names each field that is missing', async (attributes) => {
    const frame = produce(1, await encodeRecords([batchOf(3, { ...OF_PRODUCER, attributes })]))
    expect(FIELDS).toHaveLength(13)
    for (const name of FIELDS)
      expect(explain(frame, inHeader(name), 'omit').text).toMatch(new RegExp(`${name}[\\w ,]* is missing`))
  })

  it('breaks no rule with the values that it has shifted', async () => {
    const verdict = await judgeFrame(breakEvery(produce(3), inHeader('baseSequence'), 'omit'))
    expect(verdict).toMatchObject({ status: 'malformed', violations: [] })
    expect(verdict.message).toContain('Insert baseSequence as ff ff ff ff')
  })

  it('is sure of a field that its values single out', () => {
    const found = explain(produce(1, encodeBatch(batchOf(3, OF_PRODUCER))), inHeader('producerId'), 'int32')
    expect(found).toMatchObject({ code: 'integer-width', doubt: undefined, isRestored: true })
  })

  it.each(FIELDS)('without %s is explained without a frame, and in a response without its request', (name) => {
    const frame = fetched(BATCH)
    const broken = breakEvery(frame, inHeader(name), 'omit')
    for (const bytes of [broken, broken.subarray(frame.bytes.length - BATCH.length)])
      expect(diagnose(bytes).rootCause?.code, `${bytes.length} bytes`).toBe('field-missing')
  })

  it.each([{}, { attributes: 1 }, { magic: 0 }, { magic: 1 }] as const)(
    'is left alone where a Fetch truncates %o',
    async (kind) => {
      const records = await encodeRecords([batchOf(2, kind), batchOf(2, kind)])
      for (let end = 1; end <= records.length; end++) {
        const { bytes, known } = fetched(records.subarray(0, end))
        expect(diagnose(bytes, { ...known, format: 'size+header+body' }).explanations).toEqual([])
      }
    },
  )
})

it.each(['element', 'record', 'batch'] as const)('most mistakes in every %s of recorded frames are found', (loop) => {
  const trials = [...generateLoopTrials(recordedFrames(), loop, 3, Math.max(60, sweep(300)), 20270102)]
  const results = trials.map((trial) => judgeLoopCause(loop, trial, diagnose(trial.broken, trial.known)))
  const share = (result: string) => (100 * results.filter((one) => one === result).length) / results.length
  expect(share('right')).toBeGreaterThanOrEqual(LOOP_GOALS[loop])
  expect(share('sure')).toBeLessThanOrEqual(MAX_LOOP_SURE_AND_WRONG)
})
