/** Repairs inside nested formats and tagged fields, and the bytes that get none. */
import { describe, expect, it } from 'vitest'
import { concat } from '../../bytes/byte-arrays.ts'
import {
  diagnose,
  encodeFrame,
  formatExplanation,
  getMessage,
  hexEncode,
  listApis,
  sampleValue,
  spliced,
} from '../../index.ts'
import { isRestored, isSure, layoutOf, type SoundFrame } from '../../testdata/diagnosis-trials.ts'
import { bytesOf, framed } from '../../testdata/fixtures.ts'
import {
  assignmentCarriers,
  carriedValues,
  generateNestedTrials,
  inEnvelope,
  judgeNestedCause,
  recordCarriers,
  staleTagSize,
  subscriptionCarriers,
} from '../../testdata/nested-trials.ts'
import { sweep } from '../../testdata/levels.ts'
import { SLIPS } from '../../testdata/slip-trials.ts'
import { int32Bytes } from '../hypotheses/change-bytes.ts'

const hex = (text: string): Uint8Array => bytesOf(text.replaceAll(' ', ''))
const ORDERS = '0006 6f7264657273'
const NULL = 'ffffffff'

const assignment = (partitions: readonly number[], userData = '', count = partitions.length): Uint8Array =>
  concat([hex(`0000 00000001 ${ORDERS}`), ...[count, ...partitions].map(int32Bytes), hex(userData)])

const [syncing, describing] = assignmentCarriers('consumer') as [typeof inEnvelope, typeof inEnvelope]

/** The diagnosis of a frame, whose first fix must give the other one. */
function expectRestored({ bytes, known }: SoundFrame, right: SoundFrame) {
  const diagnosis = diagnose(bytes, known)
  const [best] = diagnosis.explanations
  expect(diagnosis.rootCause?.code).toBe(best?.code)
  expect(hexEncode(spliced(bytes, best!.fix!.changes))).toBe(hexEncode(right.bytes))
  expect(spliced(bytes, [best!.fix!])).toEqual(spliced(bytes, best!.fix!.changes))
  return { ...diagnosis, best: best! }
}

it.each([0, 1, 7])('does not read the int16 of partition %i and half a null as one partition', (partition) => {
  const short = concat([hex(`0000 00000001 ${ORDERS} 00000001`), Uint8Array.of(0, partition), hex(NULL)])
  const { best } = expectRestored(syncing([short]), syncing([assignment([partition], NULL)]))
  expect(best.code).toBe('integer-width')
})

describe('an assignment without UserData', () => {
  const known = { side: 'response', apiKey: 14, version: 5 } as const
  const response = (value: Uint8Array): SoundFrame => ({
    known,
    bytes: encodeFrame({
      ...known,
      header: { correlationId: 3 },
      body: { protocolType: 'consumer', protocolName: 'range', assignment: value },
    }),
  })

  const withoutType = (value: Uint8Array, count = 1): SoundFrame => {
    const v3 = { side: 'request', apiKey: 14, version: 3 } as const
    const assignments = Array.from({ length: count }, (_, i) => ({ memberId: `m-${i}`, assignment: value }))
    return { known: v3, bytes: encodeFrame({ ...v3, header: { clientId: 'c' }, body: { groupId: 'g', assignments } }) }
  }

  it.each([1, 3, 500])('is recognised by its topic in a version without ProtocolType: %i members', (count) => {
    const { best } = expectRestored(
      withoutType(assignment([0, 1]), count),
      withoutType(assignment([0, 1], NULL), count),
    )
    expect(best.at.path).toBe('body.Assignments[0].Assignment.UserData')
  })

  it.each(['0000 00000000', '0000 00000001 0000 00000000', `0000 00000001 ${ORDERS} 0000`, '7b22 61223a31 7d0a 20'])(
    'leaves %s opaque there',
    (bytes) => {
      const { bytes: frame, known: spec } = withoutType(hex(bytes))
      expect(diagnose(frame, spec)).toMatchObject({ problems: [], explanations: [] })
    },
  )

  it('is named at the end of the value, and stays a warning', () => {
    const diagnosis = expectRestored(response(assignment([0, 1])), response(assignment([0, 1], NULL)))
    expect(diagnosis).toMatchObject({
      severity: 'warning',
      rootCause: { code: 'field-missing', path: 'body.Assignment.UserData', offset: 0x39, end: 0x39 },
    })
    expect(formatExplanation(diagnosis.best)).toBe(
      'body.Assignment.UserData at 0x0039 is missing. Insert UserData; its default is ff ff ff ff (hex). The size becomes 58.',
    )
  })

  it.each([
    ['has only partition 0, which also reads as empty bytes', assignment([0])],
    ['has no topic', hex('0000 00000000')],
    ['needs a second byte for its length after the fix', assignment(Array.from({ length: 27 }, (_, i) => i))],
  ])('is repaired if it %s', (_, value) => {
    expectRestored(response(value), response(concat([value, hex(NULL)])))
  })

  it.each([NULL, '00000000'])('is not what a count that is too high makes of the UserData %s', (userData) => {
    const { best } = expectRestored(response(assignment([0, 1], userData, 3)), response(assignment([0, 1], userData)))
    expect(best.code).toBe('count-off')
  })

  it.each([1, 3, 500])('is one cause in %i members of a request and of a response', (length) => {
    const values = (userData = ''): Uint8Array[] => Array.from({ length }, (_, i) => assignment([i + 1], userData))
    for (const carry of [syncing, describing]) {
      const diagnosis = expectRestored(carry(values()), carry(values(NULL)))
      expect([diagnosis.best.facts.places, diagnosis.best.also, isSure(diagnosis)]).toEqual([length, undefined, true])
    }
  })

  it('is sure if only the first member could have another mistake', () => {
    const values = (userData = ''): Uint8Array[] => [0, 1, 2].map((i) => assignment([i], userData))
    expect(isSure(expectRestored(syncing(values()), syncing(values(NULL))))).toBe(true)
  })

  it('leaves the sound members alone, and corrects another mistake with it', () => {
    const sound = assignment([5], '00000002 0102')
    const { best } = expectRestored(
      syncing([sound, assignment([1]), assignment([2, 3], NULL, 1)]),
      syncing([sound, assignment([1], NULL), assignment([2, 3], NULL)]),
    )
    expect(best).toMatchObject({ code: 'field-missing', also: [{ code: 'count-off' }], doubt: 'weak' })
  })

  it.each([
    ['body', 9],
    ['header+body', 4],
  ] as const)('is repaired in a pasted %s', (format, start) => {
    const [bytes, right] = ['', NULL].map((userData) => response(assignment([0, 1], userData)).bytes.subarray(start))
    const { rootCause, explanations } = diagnose(bytes!, { ...known, format })
    expect(rootCause?.path).toBe('body.Assignment.UserData')
    expect(hexEncode(spliced(bytes!, explanations[0]!.fix!.changes))).toBe(hexEncode(right!))
  })

  it('may only be truncated if it is pasted alone, and still gets its fix', () => {
    const { rootCause, explanations } = diagnose(assignment([0, 1]), { format: 'value:ConsumerProtocolAssignment' })
    expect([rootCause?.code, explanations[0]!.doubt]).toEqual(['truncated', 'cut'])
    expect(spliced(assignment([0, 1]), explanations[0]!.fix!.changes)).toEqual(assignment([0, 1], NULL))
  })
})

describe('other formats', () => {
  it.each([
    ['compact lengths', `0000 02 07 6f7264657273 02 00000004 00`, /ConsumerProtocolAssignment v0 is not flexible/],
    ['no version', `00000001 ${ORDERS} 00000001 00000004 ${NULL}`, /Assignment\.version at 0x\w+ is missing/],
    ['a tag buffer', `0000 00000001 ${ORDERS} 00000001 00000004 ${NULL} 00`, /extra byte 00/],
  ])('an assignment with %s', (_, value, sentence) => {
    const { best } = expectRestored(syncing([hex(value)]), syncing([assignment([4], NULL)]))
    expect(formatExplanation(best)).toMatch(sentence)
  })

  it("Connect's metadata of a worker", () => {
    const [joining] = subscriptionCarriers('connect', 'default')
    const metadata = (length: string): Uint8Array => hex(`0000 ${length} 6f7264657273 0000000000000007`)
    expectRestored(joining!([metadata('0007')]), joining!([metadata('0006')]))
  })

  it('a subscription in the value of a record, with all lengths and the checksum around it', () => {
    const subscription = (userData: string): string => `0000 00000001 ${ORDERS} ${userData}`
    const group = (value: Uint8Array): Uint8Array =>
      concat([
        hex(`0000 0008 636f6e73756d6572 00000001 ffff ffff 00000001 00016d 000163 000168 00002710`),
        ...[int32Bytes(value.length), value, int32Bytes(0)],
      ])
    for (const carry of recordCarriers('__consumer_offsets', hex(`0002 ${ORDERS}`))) {
      const [broken, right] = ['', NULL].map((userData) => group(hex(subscription(userData))))
      const { best } = expectRestored(carry([broken!, broken!]), carry([right!, right!]))
      expect(best.at.path).toMatch(/records\[0\]\.value\.members\[0\]\.subscription\.UserData$/)
    }
  })

  it('a forwarded request', () => {
    const request = (end: string): Uint8Array => hex(`00140004 00000001 000163 00 02 07 6f7264657273 00007530 ${end}`)
    const { best } = expectRestored(inEnvelope([request('')]), inEnvelope([request('00')]))
    expect(best.at.path).toBe('body.RequestData.body._tags')
  })

  it('a value whose content is of an older version keeps that cause, and also gets the missing field', () => {
    const [joining] = subscriptionCarriers('consumer')
    const subscription = (rack: string): Uint8Array => hex(`0003 00000001 ${ORDERS} ${NULL} 00000000 00000004 ${rack}`)
    const { bytes, known } = joining!([subscription('')])
    const diagnosis = diagnose(bytes, known)
    expect([diagnosis.rootCause?.code, isSure(diagnosis)]).toEqual(['value-version', true])
    expect(spliced(bytes, diagnosis.explanations[1]!.fix!.changes)).toEqual(joining!([subscription('ffff')]).bytes)
  })

  const values = carriedValues()
  const slips = [...SLIPS.slice(0, 2), { name: 'a stale size of a tagged field', slip: staleTagSize }]
  it.each(slips)('$name is undone in most values of any format', ({ slip }) => {
    const results = [1, 3].flatMap((length) =>
      Array.from(generateNestedTrials(values, slip, length, Math.max(25, sweep(150)), 20270101), (trial) =>
        judgeNestedCause(trial, diagnose(trial.broken, trial.known)),
      ),
    )
    expect(results.filter((one) => one === 'right').length / results.length).toBeGreaterThanOrEqual(0.8)
  })
})

describe('no repair', () => {
  const broken = assignment([0, 1])

  it.each([
    ['the bytes of another protocol type', assignmentCarriers('custom')[0]!([broken])],
    ["the value of an application's record", recordCarriers('orders', null)[0]!([broken])],
    ['the UserData of an unknown assignor', syncing([assignment([0], `0000001a ${hexEncode(broken)}`)])],
  ])('reaches %s', (_, { bytes, known }) => {
    expect(diagnose(bytes, known)).toMatchObject({ problems: [], explanations: [] })
  })

  it('is the cause of a frame that is truncated inside an assignment', () => {
    const { bytes, known } = syncing([assignment([0, 1], NULL)])
    expect(diagnose(bytes.subarray(0, -6), known)).toMatchObject({ severity: 'incomplete', explanations: [] })
  })

  it('is the cause of a value that is truncated anywhere', () => {
    const whole = assignment([3, 4], NULL)
    for (let end = 1; end < whole.length; end++) {
      const { rootCause } = diagnose(whole.subarray(0, end), { format: 'value:ConsumerProtocolAssignment' })
      expect(rootCause?.problem, `${end} bytes`).toBeDefined()
    }
  })
})

describe('a tagged field with a stale size', () => {
  const produced = { side: 'response', apiKey: 0, version: 10 } as const
  const endpoints = (size: string): Uint8Array =>
    framed(`00000003 00 01 00000000 01 00 ${size} 02 00000003 0a 3132372e302e302e31 00007e93 00 00`)

  it('is named, and its size is marked', () => {
    const diagnosis = expectRestored(
      { bytes: endpoints('1f'), known: produced },
      { bytes: endpoints('15'), known: produced },
    )
    expect(diagnosis.rootCause).toMatchObject({ code: 'tag-size', path: 'body._tags[0].size', offset: 16, end: 17 })
    expect(formatExplanation(diagnosis.best)).toBe(
      'The tagged field NodeEndpoints has 21 bytes, but its size, body._tags[0].size at 0x0010, is 31. The size counts only the bytes of the value. Write 0x15 at 0x0010.',
    )
  })

  const withStaleSizes = ({ bytes, known }: SoundFrame, rows?: readonly number[], choice = 2): Uint8Array => {
    const layout = layoutOf({ bytes, known })
    const all = rows ?? Array.from({ length: layout.rowCount }, (_, row) => row)
    const broken = spliced(
      bytes,
      all.flatMap((row) => staleTagSize(layout, row)[choice] ?? []),
    )
    broken.set(int32Bytes(broken.length - 4))
    return broken
  }

  it.each([1, 3, 500])('is one cause in %i partitions', (length) => {
    const currentLeader = { leaderId: 3, leaderEpoch: 8 }
    const partitionResponses = Array.from({ length }, (_, index) => ({ index, errorCode: 6, currentLeader }))
    const body = { responses: [{ name: 'orders', partitionResponses }] }
    const right = { known: produced, bytes: encodeFrame({ ...produced, header: { correlationId: 3 }, body }) }
    const { best } = expectRestored({ ...right, bytes: withStaleSizes(right) }, right)
    expect([best.code, best.facts.name, best.facts.places]).toEqual(['tag-size', 'CurrentLeader', length])
  })

  it('is restored for every tagged field of the requests and responses', () => {
    const trials = listApis().flatMap((api) =>
      (['request', 'response'] as const).flatMap((side) => {
        const known = { side, apiKey: api.apiKey, version: api.versions.hi }
        const body = sampleValue(getMessage(api[side]), known.version, 'populated')
        const frame = { known, bytes: encodeFrame({ ...known, header: { correlationId: 3, clientId: 'shop' }, body }) }
        const layout = layoutOf(frame)
        return Array.from({ length: layout.rowCount }).flatMap((_, row) =>
          staleTagSize(layout, row).map((__, choice) => ({
            ...frame,
            broken: withStaleSizes(frame, [row], choice),
            mistakes: `${api[side]} ${layout.path(row)} ${choice}`,
          })),
        )
      }),
    )
    expect(trials.length).toBeGreaterThan(100)
    const missed = trials.filter((trial) => !isRestored(trial, diagnose(trial.broken, trial.known)))
    expect(missed.map(({ mistakes }) => mistakes)).toEqual([])
  })

  it('gets no guess if the schema does not know the tag', () => {
    const { explanations } = diagnose(framed('00000003 00 01 00000000 01 09 1f 0102030405'), produced)
    expect(explanations.filter(({ code }) => code === 'tag-size')).toEqual([])
  })

  it('is not blamed if the frame is truncated inside the value', () => {
    expect(diagnose(endpoints('15').subarray(0, -3), produced)).toMatchObject({
      severity: 'incomplete',
      explanations: [],
    })
  })
})
