/** Encoders whose schema differs from Kafka's in one or two fields, or that write tagged fields without sizes. */
import { describe, expect, it } from 'vitest'
import {
  type Diagnosis,
  diagnose,
  encodeFrame,
  formatExplanation,
  getApi,
  hexEncode,
  listApis,
  SIDES,
  spliced,
  type Value,
} from '../../index.ts'
import { allPaths } from '../../layout/all-paths.ts'
import { versionsOf } from '../../schema/versions.ts'
import { isSure, layoutOf, recordedFrames, type SoundFrame } from '../../testdata/diagnosis-trials.ts'
import { encodeFaulty, type MistakeKind } from '../../testdata/faulty-encoder.ts'
import { framed } from '../../testdata/fixtures.ts'
import { withoutIndexes } from '../../testdata/loop-trials.ts'
import { isCommonApi, sweep } from '../../testdata/levels.ts'
import {
  generateSchemaTrials,
  judgeSchemaTrial,
  SCHEMA_SLIPS,
  withFieldsOfOtherVersions,
} from '../../testdata/schema-trials.ts'
import { int32Bytes } from '../hypotheses/change-bytes.ts'
import { grammarOf, type GrammarSlot } from './grammar.ts'
import { editsAt } from './schema-edits.ts'

const LENGTHS = [1, 3, 500]
const times = <T>(length: number, make: (i: number) => T): T[] => Array.from({ length }, (_, i) => make(i))

function frameOf(api: string, side: 'request' | 'response', version: number, body: Value): SoundFrame {
  const known = { side, apiKey: getApi(api)!.apiKey, version }
  // Some clients draw their correlation ids at random.
  const header = { correlationId: 1_804_289_383, ...(side === 'request' && { clientId: 'shop' }) }
  return { known, bytes: encodeFrame({ ...known, header, body }) }
}

function commit(version: number, length: number): SoundFrame {
  const partitions = times(length, (i) => ({ partitionIndex: i, committedOffset: BigInt(7310 + i) }))
  const topics = [{ name: 'orders', partitions }]
  return frameOf('OffsetCommit', 'request', version, { groupId: 'billing', memberId: 'shop-1', topics })
}

function metadata(version: number, length: number): SoundFrame {
  const partitions = times(length, (i) => ({ partitionIndex: i, leaderId: 2, replicaNodes: [2, 3], isrNodes: [2, 3] }))
  const brokers = [{ nodeId: 2, host: 'kafka-2', port: 9092, rack: null }]
  return frameOf('Metadata', 'response', version, {
    brokers,
    controllerId: 2,
    topics: [{ name: 'orders', partitions }],
  })
}

/** The frame with a fault in each field whose path ends so. */
function withFaults(frame: SoundFrame, faults: Record<string, MistakeKind['fault']>): Uint8Array {
  const layout = layoutOf(frame)
  const paths = Array.from(allPaths(layout), withoutIndexes)
  const kinds = Object.entries(faults).map(([name, fault]): MistakeKind => {
    return { name, fault, everywhere: true, applies: (_, row) => paths[row]!.endsWith(name) }
  })
  return encodeFaulty(layout, kinds, ([row]) => row!)!
}

/** Diagnoses the broken bytes, and checks that the first fix gives back the frame. */
function expectRestored(frame: SoundFrame, broken: Uint8Array): Diagnosis & { text: string } {
  const diagnosis = diagnose(broken, frame.known)
  const [best] = diagnosis.explanations
  expect(diagnosis.rootCause?.code).toBe(best?.code)
  expect(hexEncode(spliced(broken, best?.fix?.changes ?? []))).toBe(hexEncode(frame.bytes))
  return { ...diagnosis, text: formatExplanation(best!) }
}

describe.each(LENGTHS)('in %i elements', (length) => {
  it('names a field of an earlier version', () => {
    const frame = commit(2, length)
    const diagnosis = expectRestored(frame, withFieldsOfOtherVersions(frame, ['CommitTimestamp']))
    expect(diagnosis.text).toContain('v2 has no CommitTimestamp; only v1 has it')
    expect(diagnosis.explanations[0]!.facts.places).toBe(length)
    // The partition 256 counts as an odd value, which makes any cause a possible one.
    expect(diagnosis.explanations[0]!.doubt).toBe(length > 256 ? 'weak' : undefined)
  })

  it('names a field of later versions', () => {
    const frame = metadata(4, length)
    const { text } = expectRestored(frame, withFieldsOfOtherVersions(frame, ['LeaderEpoch'], false))
    expect(text).toContain('v4 has no LeaderEpoch; only v7 and later have it')
  })

  it('removes a field with a compact length from a flexible version', () => {
    const partitions = times(length, (i) => ({ partitionIndex: i, committedOffset: BigInt(7310 + i) }))
    const topics = [{ topicId: 'q1Sh-9_ISia_zwGINzRvyQ', partitions }]
    const frame = frameOf('OffsetCommit', 'request', 10, { groupId: 'billing', topics })
    expect(expectRestored(frame, withFieldsOfOtherVersions(frame, ['Name'])).text).toContain('v10 has no Name')
  })

  it('names two fields of other versions', () => {
    const frame = commit(5, length)
    const { text } = expectRestored(frame, withFieldsOfOtherVersions(frame, ['RetentionTimeMs', 'CommitTimestamp']))
    expect(text).toMatch(/2 mistakes.*only v2 to v4 have it.*only v1 has it/)
  })

  it('finds one name in the wrong width in two structs', () => {
    const frame = metadata(4, length)
    const { text } = expectRestored(frame, withFaults(frame, { '.ErrorCode': 'int32' }))
    expect(text).toMatch(/^Possible cause|^One of/)
    expect(text.match(/ErrorCode at \w+ was written as an int32/g)).toHaveLength(2)
  })

  it('finds a length of the other encoding with a width', () => {
    const frame = metadata(4, length)
    expectRestored(frame, withFaults(frame, { '.Host': 'compact', '.LeaderId': 'int16' }))
  })

  it('finds a missing field with an extra one', () => {
    const frame = metadata(4, length)
    const broken = withFieldsOfOtherVersions(frame, ['LeaderEpoch'], false)
    const rack = layoutOf(frame).start(layoutOf(frame).row('body.Brokers[0].Rack'))
    const changes = [
      { start: 0, end: 4, bytes: int32Bytes(broken.length - 6) },
      { start: rack, end: rack + 2, bytes: new Uint8Array(0) },
    ]
    expect(expectRestored(frame, spliced(broken, changes)).text).toMatch(/Rack at \w+ is missing.*no LeaderEpoch/)
  })

  it.each([2, 4, 8])('calls %i bytes that no version names a possible cause', (width) => {
    const groups = times(length, (i) => ({ groupId: `group${100 + i}`, errorCode: 69 }))
    const frame = frameOf('DeleteGroups', 'response', 1, { results: groups })
    const layout = layoutOf(frame)
    const extra = Uint8Array.from({ length: width }, (_, i) => (i === width - 1 ? 200 : 0))
    const changes = times(length, (i) => layout.start(layout.row(`body.Results[${i}].GroupId`))).map((start) => ({
      start,
      end: start,
      bytes: extra,
    }))
    const size = { start: 0, end: 4, bytes: int32Bytes(frame.bytes.length - 4 + length * width) }
    const diagnosis = expectRestored(frame, spliced(frame.bytes, [size, ...changes]))
    expect(diagnosis.text).toContain(`There are ${width} extra bytes before body.Results[0].GroupId`)
    expect(isSure(diagnosis)).toBe(false)
  })

  it('leaves the lead to a version that fits the whole body', () => {
    const frame = commit(5, length)
    const { explanations } = diagnose(withFieldsOfOtherVersions(frame, ['CommittedLeaderEpoch'], false))
    expect(explanations[0]).toMatchObject({ code: 'other-version', version: 6 })
    expect(explanations[0]!.doubt).not.toBe('others')
  })

  it('is not sure of a fix for three edits', () => {
    const frame = metadata(4, length)
    const broken = withFaults(frame, { '.Port': 'int16', '.IsInternal': 'omit', '.IsrNodes.length': 'compact' })
    expect(isSure(diagnose(broken, frame.known))).toBe(false)
  })

  it('inserts the sizes of tagged fields', () => {
    const partitions = times(length, (i) => ({
      index: i,
      errorCode: 6,
      currentLeader: { leaderId: 2, leaderEpoch: 9 },
    }))
    const frame = frameOf('Produce', 'response', 10, {
      responses: [{ name: 'orders', partitionResponses: partitions }],
    })
    const diagnosis = expectRestored(frame, withFaults(frame, { '._tags[].size': 'omit' }))
    expect(diagnosis.explanations[0]).toMatchObject({ code: 'tag-size-missing', facts: { places: length } })
    expect(diagnosis.text).toContain('The tagged field CurrentLeader lacks its size')
  })
})

it('names each field whose removal gives the same bytes', () => {
  const body = { topics: [{ topic: 'orders', partitions: [{ partition: 1, fetchOffset: 7n }] }], maxWaitMs: 500 }
  const frame = frameOf('Fetch', 'request', 5, body)
  const { text } = expectRestored(frame, withFieldsOfOtherVersions(frame, ['SessionEpoch']))
  expect([text.includes('SessionId'), text.includes('SessionEpoch')]).toEqual([true, true])
})

it('names the field that an extra zero can be', () => {
  const [best] = diagnose(framed('00030001 00000001 000163 00000001 0006 6f7264657273 00')).explanations
  expect(formatExplanation(best!)).toContain('AllowAutoTopicCreation')
})

it('does not take a sound response for a request with edits', () => {
  // Its correlation id also reads as Produce v5, which fits if TransactionalId is missing and Index is an int16.
  const assignment = '0000 00000001 000a 746f2d636c6173736963 00000002 00000000 00000001 00000000'
  const { spec, severity } = diagnose(framed(`00000005 00000000 0000 00000022 ${assignment}`))
  expect([spec.side, spec.apiKey, severity]).toEqual(['response', 14, 'none'])
})

it('does not take a truncated frame for one with edits', () => {
  const { bytes, known } = commit(2, 3)
  for (let end = 30; end < bytes.length; end++) expect(isSure(diagnose(bytes.subarray(0, end), known))).toBe(false)
})

it.each(sweep(listApis(), { landing: isCommonApi }))(
  'can add each field that another version of $name has',
  ({ apiKey, versions }) => {
    for (const side of SIDES)
      for (const version of versionsOf(versions)) {
        // A set's iterator also visits what is added on the way.
        const slots = new Set<GrammarSlot | undefined>([grammarOf({ format: 'body', side, apiKey, version })])
        for (const slot of slots) for (const next of slot ? [slot.next, ...slot.inner] : []) slots.add(next)
        const absent = [...slots].flatMap((slot) => slot?.boundaries.flatMap((one) => one.absent) ?? [])
        const added = [...slots]
          .flatMap((slot) => (slot ? editsAt(slot) : []))
          .filter((edit) => edit.extra?.place.field)
        expect(added.map(({ extra }) => extra!.place.name)).toEqual(
          absent.filter((one) => one.versions).map(({ name }) => name),
        )
      }
  },
)

describe('in recorded frames', () => {
  const [TRIALS, SEED] = [300, 20270101]

  it.each(SCHEMA_SLIPS)('$name: the first cause is right in $goal of 100', ({ kinds, goal }) => {
    const right = [...generateSchemaTrials(recordedFrames(), kinds, TRIALS, SEED)].filter(
      (trial) => judgeSchemaTrial(trial, diagnose(trial.broken, trial.known)) === 'right',
    )
    expect((100 * right.length) / TRIALS).toBeGreaterThanOrEqual(goal)
  })
})

it.each([
  ['00000000', 'surplus-bytes'],
  ['e30d0a0d', 'surplus-bytes'],
  ['00000002', 'field-surplus'],
])('takes the bytes %s after the last field for %s', (extra, code) => {
  const broken = Buffer.from(`00000014001200000000000100066d792d617070${extra}`, 'hex')
  expect(diagnose(broken).explanations[0]!.code).toBe(code)
})
