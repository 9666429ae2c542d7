/** Encoders that gain a version and forget several conditions, a byte that slides into a length, and counts that are too high. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { diagnose, encodeFrame, formatExplanation, type FrameSpec, hexEncode, spliced } from '../../index.ts'
import { allPaths } from '../../layout/all-paths.ts'
import { isRestored, isSure, layoutOf, recordedFrames, type SoundFrame } from '../../testdata/diagnosis-trials.ts'
import { encodeFaulty } from '../../testdata/faulty-encoder.ts'
import { bytesOf, framed } from '../../testdata/fixtures.ts'
import { withoutIndexes } from '../../testdata/loop-trials.ts'
import { countOneTooHigh, generateSlips } from '../../testdata/slip-trials.ts'
import { generateVersionSlips, judgeVersionSlip, VERSION_SLIPS } from '../../testdata/version-slips.ts'

interface Case {
  readonly name: string
  readonly hex: string
  readonly known?: Partial<FrameSpec>
  readonly fixed?: string
}

const CASES = readFileSync(new URL('../../testdata/paste/version-slips.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Case)

function diagnoseCase(wanted: string) {
  const { hex, known } = CASES.find(({ name }) => name === wanted)!
  return diagnose(bytesOf(hex), known)
}

it.each(CASES.filter(({ fixed }) => fixed))('the first fix gives the meant bytes: $name', ({ hex, known, fixed }) => {
  const { rootCause, explanations } = diagnose(bytesOf(hex), known)
  expect(rootCause?.code).toBe(explanations[0]!.code)
  expect(hexEncode(spliced(bytesOf(hex), explanations[0]!.fix!.changes))).toBe(fixed)
})

function metadataResponse(version: number, length: number): SoundFrame {
  const known = { side: 'response', apiKey: 3, version } as const
  const brokers = Array.from({ length }, (_, i) => ({ nodeId: i + 1, host: `kafka-${i}`, port: 9092, rack: null }))
  const partitions = brokers.map((_, i) => ({ partitionIndex: i, leaderId: 1, replicaNodes: [1], isrNodes: [1] }))
  const body = { brokers, controllerId: 1, topics: [{ name: 'orders', partitions }] }
  return { known, bytes: encodeFrame({ ...known, header: { correlationId: 7 }, body }) }
}

function without(frame: SoundFrame, ...fields: string[]): Uint8Array {
  const layout = layoutOf(frame)
  const paths = Array.from(allPaths(layout), withoutIndexes)
  const applies = (_: unknown, row: number): boolean => fields.some((field) => paths[row]!.endsWith(`.${field}`))
  return encodeFaulty(layout, [{ name: 'omitted', fault: 'omit', everywhere: true, applies }], ([row]) => row!)!
}

describe('two fields of later versions', () => {
  it.each([1, 3, 500])('are found missing in %i elements, as a possible cause', (length) => {
    const frame = metadataResponse(5, length)
    const broken = without(frame, 'Rack', 'OfflineReplicas.length')
    const [best] = diagnose(broken, frame.known).explanations
    expect(best).toMatchObject({
      code: 'field-missing',
      at: { path: 'body.Brokers[0].Rack' },
      facts: { places: length },
      also: [{ code: 'field-missing', facts: { places: length } }],
      doubt: expect.any(String) as string,
    })
    expect(hexEncode(spliced(broken, best!.fix!.changes))).toBe(hexEncode(frame.bytes))
  })

  it('each name their neighbours of equal width', () => {
    // A Fetch request v7 without IsolationLevel and without SessionId or SessionEpoch.
    const topics = '00000001 0006 6f7264657273 00000001 00000002 0000000000000007 ffffffffffffffff 00100000'
    const [best] = diagnose(
      framed(`00010007 00000001 000163 ffffffff 000001f4 00000001 03200000 00000000 ${topics} 00000000`),
    ).explanations
    const text = formatExplanation(best!)
    expect(text).toMatch(/^One of several possible causes: 2 mistakes\. \(1\) body\.IsolationLevel/)
    expect(text).toMatch(/\(2\) body\.Session(Id|Epoch) .* if instead Session(Id|Epoch) is missing/)
  })

  it.each([1, 3, 500])('leave a body of %i elements that is whole in another version to that version', (length) => {
    const { explanations } = diagnose(metadataResponse(1, length).bytes, metadataResponse(3, 1).known)
    expect(explanations[0]).toMatchObject({ code: 'other-version', version: 1 })
    expect(explanations.filter(({ also }) => also)).toEqual([])
  })

  it('are not looked for in a truncated frame', () => {
    expect(diagnoseCase('ok-truncated')).toMatchObject({ severity: 'incomplete', explanations: [] })
  })

  it('are not made up for three missing fields', () => {
    const frame = metadataResponse(7, 3)
    const { explanations } = diagnose(without(frame, 'ThrottleTimeMs', 'Rack', 'IsInternal'), frame.known)
    expect(explanations.filter(({ fix }) => fix)).toEqual([])
  })
})

describe('lengths of the other encoding in one kind of field', () => {
  it('names arrays with compact counts, and asks for nothing else', () => {
    expect(formatExplanation(diagnoseCase('compact-arrays').explanations[0]!)).toBe(
      'Starting with body.Topics at 0x001f, the arrays have compact counts, but v5 is not flexible. Write each as an int32. The size becomes 101.',
    )
  })

  it.each([
    ['000c0000 00000001 000163 07 6f7264657273 00000007 05 70616964', /the strings have compact lengths.*an int16/],
    ['00030004 00000001 0263 00000002 07 6f7264657273 05 70616964 01', /header\.clientId.*the strings have compact/],
    [
      '000d0004 00000001 000163 00 0006 6f7264657273 02 0004 70616964 ffff 00 00',
      /the strings have int16 lengths, but v4 is flexible\. Write compact lengths\./,
    ],
  ])('names the strings of %s', (hex, sentence) => {
    expect(formatExplanation(diagnose(framed(hex)).explanations[0]!)).toMatch(sentence)
  })
})

it('does not blame a length of Records whose first byte was read as part of the partition', () => {
  const diagnosis = diagnoseCase('tag-before-records')
  expect([diagnosis.explanations.map(({ code }) => code), isSure(diagnosis)]).toEqual([['tags-missing'], true])
})

describe('a count that is one too high', () => {
  it.each([
    ['an element of which no byte was written', '00030002 00000003 0007 72646b61666b61 00000002 0006 6f7264657273'],
    [
      'a mistake in several places',
      '00020001 00000003 000163 ffffffff 00000002 0006 6f7264657273 00000001 00000002 ffffffffffffffff',
    ],
    ['two mistakes', '000a0004 00000003 000163 00 00 03 07 6f7264657273 00'],
  ])('is sure beside a rival that needs %s', (_, hex) => {
    const diagnosis = diagnose(framed(hex))
    expect([diagnosis.rootCause?.code, isSure(diagnosis)]).toEqual(['count-off', true])
    expect(diagnosis.explanations[0]!.score - diagnosis.explanations[1]!.score).toBeLessThan(8)
  })

  it('stays in doubt beside one mistake in one place', () => {
    const [best, other] = diagnose(framed('00140001 00000003 000163 00000002 0006 6f7264657273 00007530')).explanations
    expect([best!.code, best!.doubt, other!.code]).toEqual(['count-off', 'others', 'integer-width'])
  })

  it('stays in doubt if no element confirms it', () => {
    expect(diagnose(framed('00030002 00000003 000163 00000001')).explanations[0]!.doubt).toBeDefined()
  })
})

describe('in recorded frames', { tags: 'landing' }, () => {
  const frames = recordedFrames()
  const [TRIALS, SEED] = [200, 20270101]

  it.each(VERSION_SLIPS)('$name: the first cause is right in $goal of 100', (slip) => {
    const right = [...generateVersionSlips(frames, slip, TRIALS, SEED)].filter(
      (trial) => judgeVersionSlip(slip, trial, diagnose(trial.broken, trial.known)) === 'right',
    )
    expect((100 * right.length) / TRIALS).toBeGreaterThanOrEqual(slip.goal)
  })

  it('a count that is one too high for an array with elements is right and sure in 85 of 100', () => {
    const trials = [...generateSlips(frames, countOneTooHigh, TRIALS, SEED)].filter((trial) => {
      const layout = layoutOf(trial)
      return Number(layout.value(layout.row(trial.mistakes))) > 0
    })
    const sure = trials.filter((trial) => {
      const diagnosis = diagnose(trial.broken, trial.known)
      return isRestored(trial, diagnosis) && isSure(diagnosis)
    })
    expect((100 * sure.length) / trials.length).toBeGreaterThanOrEqual(85)
  })
})
