/** The key of Produce is 0, which is no evidence. So a broken Produce is certain only by what it is after its fix. */
import { expect, it } from 'vitest'
import { spliced, type Splice } from '../../bytes/byte-arrays.ts'
import { exampleFrame, getApi, hexDecode, hexEncode } from '../../index.ts'
import { exampleFrames, generateTrials, isIdentified, recordedFrames } from '../../testdata/diagnosis-trials.ts'
import { sweep } from '../../testdata/levels.ts'
import { int32Bytes } from '../hypotheses/change-bytes.ts'
import { diagnose } from '../diagnose.ts'

const PRODUCE = exampleFrame(getApi('Produce')!, 'request', 9)
const SEED = 20270101

const write = (start: number, hex: string): Splice => ({ start, end: start + hex.length / 2, bytes: hexDecode(hex)! })
const SIZE_COUNTS_ITSELF = write(0, hexEncode(int32Bytes(PRODUCE.length)))
const TOPIC_COUNT = write(0x1c, '03')
const NAME_LENGTH = write(0x1d, '09')

it.each([
  ['a wrong string length', [NAME_LENGTH]],
  ['a wrong length of its client id', [write(12, '0007')]],
  ['a wrong array count', [TOPIC_COUNT]],
  ['a wrong record count', [write(0x64, '00000004')]],
  ['a batch length that counts itself', [write(0x33, '000000bf')]],
  ['a wrong size and a wrong count', [SIZE_COUNTS_ITSELF, TOPIC_COUNT]],
])('a Produce with %s is certain, and so is its fix', (_, changes) => {
  const broken = spliced(PRODUCE, changes)
  const { spec, sure, explanations } = diagnose(broken)
  expect({ ...spec, sure }).toMatchObject({ side: 'request', apiKey: 0, version: 9, sure: true })
  expect(explanations[0]!.doubt).toBeUndefined()
  expect(hexEncode(spliced(broken, explanations[0]!.fix!.changes))).toBe(hexEncode(PRODUCE))
})

it('a null client id is plausible too', () => {
  const withoutId = { start: 12, end: 20, bytes: hexDecode('ffff')! }
  const size = write(0, hexEncode(int32Bytes(PRODUCE.length - 10)))
  expect(diagnose(spliced(PRODUCE, [size, withoutId, NAME_LENGTH]))).toMatchObject({ sure: true, spec: { apiKey: 0 } })
})

it('a Produce that no fix mends stays a guess', () => {
  expect(diagnose(PRODUCE.slice().fill(0xee, 0x18)).sure).toBe(false)
})

it('a broken Fetch response, whose correlation id reads as a version of Produce, is never a certain request', () => {
  const frames = exampleFrames().filter(({ known }) => known.side === 'response' && known.apiKey === 1)
  const wrong = [...generateTrials(frames, 1, sweep(40), SEED)].filter((trial) => {
    const diagnosis = diagnose(trial.broken)
    return diagnosis.sure && !isIdentified(trial, diagnosis)
  })
  expect(wrong.map(({ broken }) => hexEncode(broken))).toEqual([])
})

it('stays a guess if an old Fetch response explains the bytes as well', () => {
  const { bytes } = recordedFrames().find(
    ({ known, bytes }) => known.side === 'response' && known.apiKey === 1 && known.version === 0 && bytes.length > 500,
  )!
  // The correlation id is 6, and the partition's index an int64.
  const index = 18 + bytes[13]!
  const wider = { start: index, end: index, bytes: new Uint8Array(4) }
  const broken = spliced(bytes, [write(0, hexEncode(int32Bytes(bytes.length))), write(4, '00000006'), wider])
  expect(diagnose(broken)).toMatchObject({ sure: false, spec: { side: 'request', apiKey: 0 } })
})
