/** Wrong values of lengths and counts, omitted fields, and how much a diagnosis claims. */
import { describe, expect, it } from 'vitest'
import {
  diagnose,
  explanationTitle,
  formatExplanation,
  formatProblem,
  hexEncode,
  identifyFrames,
  spliced,
} from '../../index.ts'
import { recordedFrames } from '../../testdata/diagnosis-trials.ts'
import { bytesOf, framed } from '../../testdata/fixtures.ts'
import { sweep } from '../../testdata/levels.ts'
import { generateSlips, judgeFirstFix, MAX_WRONG_FIXES, SLIPS } from '../../testdata/slip-trials.ts'
import { specOfPrinted } from '../find/printed-frames.ts'

const hex = (text: string): Uint8Array => bytesOf(text.replaceAll(' ', ''))
const heartbeat = (groupId: string, memberId = '0002 6d31') =>
  `000c0000 00000001 000163 ${groupId} 00000001 ${memberId}`
const NO_ID = '00'.repeat(16)
const metadata = (count: string, length: string, id = NO_ID) =>
  `0003000c 00000007 0006 73686f702d31 00 ${count} ${id} ${length} 6f7264657273 00 ${NO_ID} 09 7061796d656e7473 00 010000`

describe('slips in recorded frames', () => {
  const frames = recordedFrames()
  it.each(SLIPS)('$name is undone by the first fix in $goal of 100', { tags: 'landing' }, ({ slip, goal }) => {
    const trials = [...generateSlips(frames, slip, Math.max(60, sweep(300)), 20260103)]
    const results = trials.map((trial) => judgeFirstFix(trial, diagnose(trial.broken, trial.known)))
    const share = (result: string) => (100 * results.filter((one) => one === result).length) / results.length
    expect(share('right')).toBeGreaterThanOrEqual(goal)
    expect(share('wrong')).toBeLessThanOrEqual(MAX_WRONG_FIXES)
  })
})

it.each([
  ['a name that takes in control bytes', metadata('03', '09'), metadata('03', '07'), /is 8, but its text has 6 bytes/],
  [
    'one element too many',
    metadata('04', '07'),
    metadata('03', '07'),
    /3 elements, but has 2: the count is one too many/,
  ],
  ['a terminator', heartbeat('0004 677270'), heartbeat('0003 677270'), /terminating NUL is counted/],
  [
    'a terminator in each string',
    heartbeat('0004 677270', '0003 6d31'),
    heartbeat('0003 677270'),
    /NUL.*occurs in 2 places/,
  ],
  ['a length that counts itself', heartbeat('0005 677270'), heartbeat('0003 677270'), /counts its own bytes/],
  ['a length far off', heartbeat('0020 6f7264657273'), heartbeat('0006 6f7264657273'), /26 too many/],
  ['characters', heartbeat('0005 6772c3bcc39f65'), heartbeat('0007 6772c3bcc39f65'), /number of its characters/],
  ['code points', heartbeat('0002 61f09f9880'), heartbeat('0005 61f09f9880'), /number of its characters/],
  ['UTF-16 units', heartbeat('0003 61f09f9880'), heartbeat('0005 61f09f9880'), /number of its characters/],
  [
    'characters in each string',
    heartbeat('0002 e697a5e69cac', '0002 6dc3bc'),
    heartbeat('0006 e697a5e69cac', '0003 6dc3bc'),
    /number of its characters.*occurs in 2 places/,
  ],
  ['an omitted topic id', metadata('03', '07', ''), metadata('03', '07'), /TopicId at 0x0016 is missing/],
  [
    'an omitted nullable string',
    heartbeat('0003 677270').replace('000c0000', '000c0003'),
    `${heartbeat('0003 677270').replace('000c0000', '000c0003')} ffff`,
    /GroupInstanceId at 0x001c is missing/,
  ],
])('names %s', (name, broken, right, sentence) => {
  const { explanations } = diagnose(framed(broken))
  // Without its last field, the request is also one of an older version.
  const best = explanations.find(({ code }) => !name.includes('nullable') || code !== 'other-version')!
  expect(formatExplanation(best)).toMatch(sentence)
  expect(hexEncode(spliced(framed(broken), best.fix!.changes))).toBe(hexEncode(framed(right)))
})

it('offers no other fix that leaves control bytes in the name', () => {
  const { explanations, remarks } = diagnose(framed(metadata('03', '09')))
  expect(explanations).toMatchObject([{ code: 'length-off', at: { path: 'body.Topics[0].Name' } }])
  expect(explanations[0]!.doubt).toBeUndefined()
  expect(remarks).toEqual([])
})

it('does not blame the length of a string that may only be truncated', () => {
  const { rootCause, explanations } = diagnose(hex(heartbeat('0003 677270', '0008 6d656d626572')))
  expect(rootCause?.code).toBe('length-exceeds')
  expect(explanations[0]).toMatchObject({ code: 'length-off', doubt: 'cut' })
})

it('points at the length of a name that ends in a NUL, also in a well-formed frame', () => {
  expect(diagnose(framed(heartbeat('0004 67727000'))).remarks).toMatchObject([
    { code: 'control-bytes', path: 'body.GroupId' },
  ])
  expect(diagnose(framed(heartbeat('0004 6772700a'))).remarks).toEqual([])
})

it('lists two mistakes once each, in the order of the bytes, with one final size', () => {
  const broken = hex(`0000004a ${metadata('03', '07').replace(' 00 03', ' 03')}`)
  const text = formatExplanation(diagnose(broken).explanations[0]!)
  expect(text).toMatch(/^2 mistakes\. \(1\) The size is 74.* Write 71, the size after all fixes\. \(2\) .*at 0x0014\.$/)
  const [twice] = diagnose(framed(heartbeat('0005 677270', '0001 6d31'))).explanations
  expect(explanationTitle(twice!)).toBe('Wrong length in 2 places')
})

it('is in doubt if another mistake at the same place is about as likely', () => {
  // Six zeros where two belong: a wide error code, or wide zeros after it.
  const known = { side: 'response', apiKey: 12, version: 1 } as const
  const { explanations } = diagnose(framed('00000001 00000000 0000 0000'), known)
  expect(explanations.length).toBeGreaterThan(1)
  expect(explanations[0]!.doubt).toBe('others')
})

it('does not take a right size for a correlation id when a response lacks a field', () => {
  const known = { format: 'size+header+body', side: 'response', apiKey: 37, version: 0 } as const
  const [best] = diagnose(framed('00000001 00000001 0003 6e6577 0000 ffff'), known).explanations
  expect(best).toMatchObject({ code: 'field-missing', at: { path: 'body.ThrottleTimeMs' } })
})

it('finds an omitted field after a wrong string length', () => {
  const broken = framed('000c0000 00000001 000163 0007 6f7264657273 0008 6d656d6265722d31')
  const [best] = diagnose(broken).explanations
  expect(best).toMatchObject({
    code: 'length-off',
    also: [{ code: 'field-missing', at: { path: 'body.GenerationId' } }],
  })
})

it('sees a wide integer in an offset that is half 0 and half -1', () => {
  const known = { side: 'response', apiKey: 9, version: 1 } as const
  const broken = framed(`00000000 00000001 0003 666f6f 00000001 ${'00'.repeat(8)} ${'ff'.repeat(8)} 0000 0000`)
  expect(diagnose(broken, known).explanations[0]!.code).toBe('integer-width')
})

it('says that only the +1 is wrong in a length of the right width', () => {
  const [best] = diagnose(framed(heartbeat('0005 677270'))).explanations
  const facts = { ...best!.facts, written: 'an int16 of N+1', own: 'an int16' }
  expect(formatExplanation({ ...best!, code: 'length-form', facts })).toContain('must be an int16 without the +1.')
})

describe('weak evidence', () => {
  it.each([
    ['00', 'reading:int8'],
    ['0001', 'reading:int16'],
    ['000001', 'reading:unrecognised'],
    ['00000000', 'reading:int32'],
    ['deadbeef', 'reading:int32'],
  ])('%s is a guess of %s, and of no message', (text, format) => {
    const [frame] = identifyFrames([{ bytes: hex(text) }])
    expect(frame).toMatchObject({ format, sure: false })
    expect(frame!.candidates.filter(({ spec }) => spec.apiKey !== undefined || /sticky/i.test(spec.format))).toEqual([])
  })

  it('of three bytes is too short to tell', () => {
    expect(formatProblem(diagnose(hex('000001')).problems[0]!)).toContain('too short to tell')
  })

  it('yields to a chosen API', () => {
    expect(diagnose(hex('001b'), { side: 'response', apiKey: 12, version: 0 }).spec.format).toBe('body')
  })

  it('yields to the topic: a key of __consumer_offsets can be a commit marker', () => {
    const record = { topic: '__consumer_offsets', key: hex('00000001') }
    expect(specOfPrinted({ record, part: 'key' } as never).format).toBe('reading:ControlRecordTypeSchema')
  })

  it('does not make a subscription a truncated request', () => {
    const { spec, sure } = diagnose(hex('0001 00000002 0004 70616964 0004 73656e74 ffffffff'))
    expect({ format: spec.format, sure }).toEqual({ format: 'reading:ConsumerProtocolSubscription', sure: false })
  })

  it('marks the readings in which text becomes numbers', () => {
    const [frame] = identifyFrames([{ bytes: hex('0000 00000001 0004 70616964 ffffffff') }])
    const absurd = (apiKey: number) => frame!.candidates.find(({ spec }) => spec.apiKey === apiKey)!.isAbsurd
    expect([absurd(18), absurd(10)]).toEqual([true, undefined])
  })
})
