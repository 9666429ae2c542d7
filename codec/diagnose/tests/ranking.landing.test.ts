/** The goals of the diagnosis on generated mistakes, and which of several fixes comes first. */
import { describe, expect, it } from 'vitest'
import {
  decodeRecords,
  diagnose,
  encodeFrame,
  encodeRecords,
  formatProblem,
  hexEncode,
  openCompressed,
  spliced,
} from '../../index.ts'
import {
  exampleFrames,
  generateTrials,
  isIdentified,
  isRestored,
  layoutOf,
  recordedFrames,
} from '../../testdata/diagnosis-trials.ts'
import { encodeFaulty } from '../../testdata/faulty-encoder.ts'
import { bytesOf } from '../../testdata/fixtures.ts'
import { sweep } from '../../testdata/levels.ts'

describe('generated mistakes', () => {
  const frames = [...exampleFrames(), ...recordedFrames()]

  it('come from an encoder that otherwise writes the original bytes', () => {
    for (const frame of sweep(frames, { landing: (_, i) => i % 64 === 0 }))
      expect(hexEncode(encodeFaulty(layoutOf(frame), [], () => 0)!)).toBe(hexEncode(frame.bytes))
  })

  it.each([
    [1, 0.95],
    [2, 0.8],
  ])('are undone by the first fix: %i in a frame, in a share of %f', (mistakes, goal) => {
    const trials = [...generateTrials(frames, mistakes, sweep(400), 20260101)]
    const missed = trials.filter((trial) => !isRestored(trial, diagnose(trial.broken, trial.known)))
    expect(1 - missed.length / trials.length, missed.map((trial) => trial.mistakes).join('\n')).toBeGreaterThanOrEqual(
      goal,
    )
  })

  it('are not certainly something else without context', () => {
    const wrong = [...generateTrials(frames, 1, sweep(200), 20260102)].filter((trial) => {
      const diagnosis = diagnose(trial.broken)
      return diagnosis.sure && !isIdentified(trial, diagnosis)
    })
    expect(wrong.map(({ broken }) => hexEncode(broken))).toEqual([])
  })
})

const hex = (text: string): Uint8Array => bytesOf(text.replaceAll(' ', ''))

it.each([
  [
    'keeps "all topics"',
    '00000017 0003000d 00000003 0005776865656c 00 00000000 010000',
    '00000014 0003000d 00000003 0005776865656c 00 00 010000',
  ],
  ['removes trailing zeros', '0000000f 00120000 00000001 000163 00000000', '0000000b 00120000 00000001 000163'],
  [
    'inserts a forgotten field',
    '00000013 000c0000 00000001 000163 00026731 00026d31',
    '00000017 000c0000 00000001 000163 00026731 00000000 00026d31',
  ],
  [
    'widens an integer',
    '00000015 000c0000 00000001 000163 00026731 0005 00026d31',
    '00000017 000c0000 00000001 000163 00026731 00000005 00026d31',
  ],
  [
    'swaps every integer',
    '17000000 0c000100 01000000 010063 02006731 05000000 02006d31',
    '00000017 000c0001 00000001 000163 00026731 00000005 00026d31',
  ],
])('the first fix %s', (_, broken, right) => {
  expect(hexEncode(spliced(hex(broken), diagnose(hex(broken)).explanations[0]!.fix!.changes))).toBe(
    hexEncode(hex(right)),
  )
})

it.each(['ffff', '0000'])(
  'a request with the client id %s and one invalid field is not taken for a response',
  (clientId) => {
    for (const body of ['ffff', 'fffe', '0009'])
      expect(diagnose(hex(`0000000c 000a0000 00000000 ${clientId} ${body}`)).spec).toMatchObject({
        side: 'request',
        apiKey: 10,
      })
  },
)

it('does not blame a count where bytes without a size are only truncated', () => {
  const { severity } = diagnose(hex('00140000 00000007 000163 00000002 00066f7264657273 00087061'))
  expect(severity).toBe('incomplete')
})

it('folds the problems that follow from the cause', () => {
  const { rootCause, problems, consequences } = diagnose(hex('00000000 0000bc55'), {
    format: 'size+header+body',
    side: 'response',
    apiKey: 18,
    version: 3,
  })
  expect([rootCause?.path, problems.length, consequences]).toEqual(['size', 2, [0, 1]])
})

describe('a batch', () => {
  const records = Array.from({ length: 20 }, (_, i) => ({ key: null, value: Buffer.from(`order ${i ** 5}`) }))
  const problemsInside = async (bytes: Uint8Array) => (await openCompressed(decodeRecords(bytes), 1)).problems

  it('says that the input ends inside a varint', async () => {
    const batch = await encodeRecords([{ records: [{ key: null, value: null }] }])
    batch.fill(0x80, -2)
    expect(decodeRecords(batch).problems.map(formatProblem).join()).toContain(
      'valueLength ends inside a varint: after 2 bytes',
    )
  })

  it.each([1, 2, 3, 4])('with codec %i has no error where a Fetch response truncates it', async (attributes) => {
    const batch = await encodeRecords([{ attributes, records }])
    for (let end = 62; end < batch.length; end++)
      expect(await problemsInside(batch.subarray(0, end)), `${end} bytes`).toEqual([])
  })

  it('confirms the length of Records although its own records cannot be repaired', async () => {
    const batch = (await encodeRecords([{ records }])).fill(0xff, 70, 90)
    const body = { topicData: [{ name: 'orders', partitionData: [{ index: 0, records: batch }] }] }
    const frame = encodeFrame({ side: 'request', apiKey: 0, version: 7, header: { clientId: 'shop' }, body })
    const offset = frame.length - batch.length - 4
    frame.set([0, 0, 0, 1], offset)
    expect(diagnose(frame).rootCause).toMatchObject({ code: 'records-length', offset })
  })

  it('remarks on a little-endian xerial header', async () => {
    const batch = await encodeRecords([{ attributes: 2, records }])
    expect(await problemsInside(batch)).toEqual([])
    batch.subarray(69, 77).reverse()
    expect((await problemsInside(batch)).map(formatProblem)).toEqual([expect.stringMatching(/xerial .* little-endian/)])
  })
})

it.each([
  ['Assignment', '0000 00000002 0008746f6d6361742d31 0000000c 00000000 00000001 00000002 00000003 00000004'],
  ['Subscription', '0001 00000002 0008746f6d6361742d31 0008746f6d6361742d32 ffffffff 00000001 0008746f6d636174'],
])('does not take a truncated %s for the other value of the consumer protocol', (name, text) => {
  const bytes = hex(text)
  const formats = new Set<string>()
  for (let length = 28; length <= bytes.length; length++) formats.add(diagnose(bytes.subarray(0, length)).spec.format)
  expect([...formats].filter((format) => format.includes('ConsumerProtocol'))).toEqual([
    `reading:ConsumerProtocol${name}`,
  ])
})
