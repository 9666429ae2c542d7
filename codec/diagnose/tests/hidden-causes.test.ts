/** Mistakes that a second symptom hides, or that look like another one. */
import { describe, expect, it } from 'vitest'
import { concat, spliced, type Splice } from '../../bytes/byte-arrays.ts'
import { hexDecode, hexEncode } from '../../bytes/hex.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { getApi, listApis } from '../../catalog/apis.ts'
import { MEANINGS } from '../../catalog/meaning-tables.ts'
import { listApisReturning } from '../../explain/error-places.ts'
import { decodeFrame } from '../../frame/decode.ts'
import { encodeFrame } from '../../frame/encode-frame.ts'
import type { Side } from '../../frame/header.ts'
import type { Layout } from '../../layout/layout.ts'
import { encodeBatch } from '../../records/encode.ts'
import type { StructValue } from '../../schema/types.ts'
import { exampleFrames, layoutOf, recordedFrames } from '../../testdata/diagnosis-trials.ts'
import { diagnose } from '../diagnose.ts'
import type { Diagnosis } from '../diagnosis.ts'
import { int32Bytes } from '../hypotheses/change-bytes.ts'
import { remarksOn } from '../remarks.ts'
import { formatExplanation } from '../wording/format-diagnosis.ts'
import { formatRemark } from '../wording/format-remark.ts'

const COUNTS = [1, 3, 500]
const NOTHING = new Uint8Array(0)
const times = <T>(count: number, make: (i: number) => T): T[] => Array.from({ length: count }, (_, i) => make(i))
const resized = (bytes: Uint8Array): Uint8Array => concat([int32Bytes(bytes.length - 4), bytes.subarray(4)])

function frame(api: string, side: Side, version: number, body: StructValue): Layout {
  const spec = { side, apiKey: getApi(api)!.apiKey, version }
  const header = { correlationId: 7, ...(side === 'request' && { clientId: 'harbour-app' }) }
  return decodeFrame(encodeFrame({ ...spec, header, body }), spec)
}

function diagnoseAs({ subject: { side, apiKey, version } }: Layout, bytes: Uint8Array): Diagnosis {
  return diagnose(bytes, { format: 'size+header+body', side, apiKey, version })
}

const fixedBy = ({ layout, explanations }: Diagnosis): string =>
  hexEncode(spliced(layout.bytes, explanations[0]?.fix?.changes ?? []))

/** Removes the first `width` bytes of a row, or all of it. */
function omit(layout: Layout, path: string, width?: number): Splice {
  const row = layout.row(path)
  return { start: layout.start(row), end: width ? layout.start(row) + width : layout.end(row), bytes: NOTHING }
}

const zerosAt = (start: number, count: number): Splice => ({ start, end: start, bytes: new Uint8Array(count) })

describe('a length that was never written into its buffer', () => {
  const topics = (count: number): Layout =>
    frame('CreateTopics', 'request', 2, {
      topics: times(count, (i) => ({ name: `crossings-${i}`, numPartitions: 12, replicationFactor: 3 })),
      timeoutMs: 20_000,
    })

  it.each(COUNTS)('is inserted in each of %i strings, whether the zeros follow each or all', (count) => {
    const sound = topics(count)
    const paths = times(count, (i) => `body.Topics[${i}].Name`)
    const afterEach = paths.flatMap((path) => [omit(sound, path, 2), zerosAt(sound.end(sound.row(path)), 2)])
    const afterAll = [...paths.map((path) => omit(sound, path, 2)), zerosAt(sound.bytes.length, 2 * count)]
    for (const changes of [afterEach, afterAll]) {
      const diagnosis = diagnoseAs(sound, spliced(sound.bytes, changes))
      expect(fixedBy(diagnosis)).toBe(hexEncode(sound.bytes))
      expect(formatExplanation(diagnosis.explanations[0]!)).toMatch(/length of .*Name.* is missing.* zero bytes/)
    }
  })

  it.each(COUNTS)('is inserted before %i elements, whether the zeros follow the array or the body', (count) => {
    const sound = topics(count)
    for (const end of [sound.end(sound.row('body.Topics')), sound.bytes.length]) {
      const broken = spliced(sound.bytes, [omit(sound, 'body.Topics', 4), zerosAt(end, 4)])
      expect(fixedBy(diagnoseAs(sound, broken))).toBe(hexEncode(sound.bytes))
    }
  })

  it.each(COUNTS)('is inserted for the empty arrays of %i elements', (count) => {
    const sound = topics(count)
    const omitted = times(count, (i) => omit(sound, `body.Topics[${i}].Configs`))
    const broken = spliced(sound.bytes, [...omitted, zerosAt(sound.bytes.length, 4 * count)])
    expect(fixedBy(diagnoseAs(sound, broken))).toBe(hexEncode(sound.bytes))
  })
})

describe('a compact client id', () => {
  const withCompactId = (sound: Layout, change: Splice): Uint8Array =>
    resized(spliced(sound.bytes, [{ start: 12, end: 14, bytes: Uint8Array.of(12) }, change]))
  const offsets = (count: number): Layout =>
    frame('ListOffsets', 'request', 6, {
      replicaId: -1,
      topics: [{ name: 'crossings', partitions: times(count, (i) => ({ partitionIndex: i + 3, timestamp: -2n })) }],
    })

  it.each(COUNTS)('is named whatever else is wrong, with %i elements', (count) => {
    const sound = offsets(count)
    const garbage = { start: 25, end: sound.bytes.length, bytes: new Uint8Array(20 * count).fill(0xf9) }
    for (const change of [omit(sound, 'body.Topics[0].Partitions[0].CurrentLeaderEpoch'), garbage])
      expect(diagnose(withCompactId(sound, change)).rootCause).toMatchObject({
        code: 'compact-length',
        path: 'header.clientId',
      })
  })

  it('says that its fix is not enough', () => {
    const sound = offsets(1)
    const garbage = { start: 26, end: sound.bytes.length, bytes: new Uint8Array(20).fill(0xf9) }
    const [best] = diagnose(withCompactId(sound, garbage)).explanations
    expect(formatExplanation(best!)).toContain('The rest of the frame has another mistake.')
  })
})

describe('a batch with a wrong magic', () => {
  const batch = (baseOffset: bigint, count: number): Uint8Array =>
    encodeBatch({
      baseOffset,
      baseTimestamp: 1_790_000_000_000n,
      records: times(count, (offsetDelta) => ({ offsetDelta, key: null, value: utf8Encode('low water at six') })),
    })

  it.each([0, 1, 3, 255].flatMap((magic) => COUNTS.map((count) => [magic, count] as const)))(
    'is proven by its checksum: magic %i, %i records or batches',
    (magic, count) => {
      for (const batches of [[batch(0n, count)], [batch(90_210n, 1)], times(count, (i) => batch(BigInt(i), 1))]) {
        const [sound, broken] = [concat(batches), concat(batches.map((one) => one.with(16, magic)))]
        const alone = diagnose(broken)
        expect(alone).toMatchObject({ spec: { format: 'recordset' }, sure: true, severity: 'error' })
        expect([alone.rootCause?.code, fixedBy(alone)]).toEqual(['batch-magic', hexEncode(sound)])
        const produce = (records: Uint8Array): Uint8Array =>
          frame('Produce', 'request', 9, { acks: 1, topicData: [{ name: 't', partitionData: [{ records }] }] }).bytes
        expect(fixedBy(diagnose(produce(broken)))).toBe(hexEncode(produce(sound)))
      }
    },
  )
})

describe('records that are announced but not written', () => {
  it.each([3, 7, 9, 11].flatMap((version) => [90, 300].map((length) => [version, length] as const)))(
    'are no swap of fields in Produce v%i, with %i bytes',
    (version, length) => {
      const partitionData = [{ index: 0, records: new Uint8Array(length) }]
      const sound = frame('Produce', 'request', version, { acks: -1, topicData: [{ name: 'kegs', partitionData }] })
      const end = sound.end(sound.row('body.TopicData[0].PartitionData[0].Records'))
      const broken = resized(spliced(sound.bytes, [{ start: end - length, end, bytes: NOTHING }]))
      const { rootCause, explanations } = diagnose(broken)
      expect(rootCause).toMatchObject({ code: 'length-exceeds', actual: length })
      expect(explanations.map(({ code }) => code)).not.toContain('field-order')
    },
  )
})

describe('one of two adjacent strings is missing', () => {
  const metadata = (count: number, rack: string | null, clusterId: string): Layout =>
    frame('Metadata', 'response', 4, {
      brokers: times(count, (i) => ({ nodeId: i + 1, host: '127.0.0.1', port: 9092, rack })),
      clusterId,
      controllerId: 1,
    })
  const blamed = (sound: Layout, paths: readonly string[]): string | undefined => {
    const omitted = paths.map((path) => omit(sound, path))
    return diagnoseAs(sound, resized(spliced(sound.bytes, omitted))).rootCause?.path
  }

  it.each(COUNTS)('blames the Rack of %i brokers, and keeps the id of the cluster', (count) => {
    const racks = times(count, (i) => `body.Brokers[${i}].Rack`)
    for (const id of ['c1', 'MkU3OEVBNTcwNTJENDM2Qk']) expect(blamed(metadata(count, null, id), racks)).toBe(racks[0])
  })

  it.each(['rack-1', 'us-east-1a', 'az2'])('blames ClusterId if the string is the rack %s', (rack) => {
    expect(blamed(metadata(1, rack, 'c1'), ['body.ClusterId'])).toBe('body.ClusterId')
  })

  it.each([
    ['JoinGroup', 'request', 5, 'GroupInstanceId', { groupId: 'g', memberId: 'clerk-a', protocolType: 'consumer' }],
    ['Heartbeat', 'request', 3, 'GroupInstanceId', { groupId: 'g', generationId: 3, memberId: 'clerk-a' }],
  ] as const)('blames the field that is usually null in a %s %s', (api, side, version, name, body) => {
    const sound = frame(api, side, version, body)
    const { explanations } = diagnoseAs(sound, resized(spliced(sound.bytes, [omit(sound, `body.${name}`)])))
    expect(explanations.find(({ code }) => code === 'field-missing')?.at.path).toBe(`body.${name}`)
  })
})

describe('ErrorCode before ThrottleTimeMs', () => {
  const findRemark = (layout: Layout) => remarksOn(layout).find(({ code }) => code === 'error-as-throttle')

  it.each([
    ['Heartbeat', 27, 'REBALANCE_IN_PROGRESS'],
    ['LeaveGroup', 25, 'UNKNOWN_MEMBER_ID'],
    ['SyncGroup', 27, 'REBALANCE_IN_PROGRESS'],
    ['EndTxn', 48, 'INVALID_TXN_STATE'],
    ['FindCoordinator', 15, 'COORDINATOR_NOT_AVAILABLE'],
  ])('gets a remark in %s', (api, code, name) => {
    const remarkFor = (throttleTimeMs: number, errorCode = 0) =>
      findRemark(frame(api, 'response', 1, { throttleTimeMs, errorCode }))
    expect(formatRemark(remarkFor(code << 16)!)).toContain(
      `ThrottleTimeMs: this is probably ErrorCode ${code} (${name})`,
    )
    expect(remarkFor(-1 << 16)).toBeDefined()
    for (const throttle of [0, 1500, 60_000, 65_536, (code << 16) + 1, 999 << 16])
      expect(remarkFor(throttle)).toBeUndefined()
    expect(remarkFor(code << 16, 25)).toBeUndefined()
  })

  it('gets one for exactly the errors that the API returns', () => {
    const errors = Object.entries(MEANINGS.table('errors')!.values).map(([code, { name }]) => ({
      code: Number(code),
      apis: /^(UNKNOWN_SERVER_ERROR|UNSUPPORTED_VERSION)$/.test(name) ? listApis() : listApisReturning(name),
    }))
    for (const api of listApis()) {
      const respond = (version: number, throttleTimeMs: number): Layout =>
        frame(api.name, 'response', version, { throttleTimeMs })
      const hasBoth = (layout: Layout): boolean =>
        layout.row('body.ThrottleTimeMs') >= 0 && layout.row('body.ErrorCode') === layout.row('body.ThrottleTimeMs') + 1
      const versions = Array.from({ length: api.versions.hi - api.versions.lo + 1 }, (_, i) => api.versions.lo + i)
      const version = versions.find((one) => hasBoth(frame(api.name, 'response', one, {})))
      if (version === undefined) continue
      const remarked = errors.filter(({ code }) => findRemark(respond(version, code << 16))).map(({ code }) => code)
      expect(remarked, api.name).toEqual(errors.filter(({ apis }) => apis.includes(api)).map(({ code }) => code))
    }
  })

  it('gets none in a sound frame', () => {
    expect([...exampleFrames(), ...recordedFrames()].map(layoutOf).filter(findRemark)).toEqual([])
  })
})

describe('a request of an unknown API', () => {
  it.each([
    ['0000001002580000000000010004' + '73686f70cafe', 'shop'],
    ['0000000c0258000000000001ffff' + 'cafe', null],
    ['0000001002580000000000010004' + '00010203cafe', undefined],
    ['0000001002580000000000010007' + '73686f706162', undefined],
    // A token of SASL/PLAIN has text in place of the version.
    ['000000100061626364656667' + '000473686f706162', undefined],
  ])('has a client id only if that fits: %s', (hex, clientId) => {
    const layout = decodeFrame(hexDecode(hex)!)
    const row = layout.row('header.clientId')
    expect(row < 0 ? undefined : layout.value(row)).toBe(clientId)
  })
})
