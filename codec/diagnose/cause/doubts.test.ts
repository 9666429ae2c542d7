/** Which causes are sure, and which only possible. */
import { describe, expect, it } from 'vitest'
import { diagnose, formatRootCause, spliced } from '../../index.ts'
import { generateTrials, isRestored, isSure, recordedFrames } from '../../testdata/diagnosis-trials.ts'
import { framed } from '../../testdata/fixtures.ts'
import { generateSlips } from '../../testdata/slip-trials.ts'
import { judgeCause, MAX_SURE_AND_WRONG, UNKNOWN_MISTAKES } from '../../testdata/unknown-mistakes.ts'

const GROUP = '6f7264657273'
const MEMBER = '6d656d6265722d31'
const heartbeat = (version: number, body: string) => framed(`000c000${version} 00000001 000163 ${body}`)

it.each([
  ['is costly', 'integer-width', heartbeat(0, `0006 ${GROUP} 0000000000000007 0008 ${MEMBER}`)],
  ['changes a length by much', 'length-off', heartbeat(0, `0020 ${GROUP} 00000007 0008 ${MEMBER}`)],
  ['sets a length to 0', 'length-off', heartbeat(0, `0006 ${GROUP} 00000007 0002`)],
  ['only drops zeros before a length', 'length-form', heartbeat(4, `00 00000007 ${GROUP} 00000007 09 ${MEMBER} 00 00`)],
  ['takes two bytes for text', 'length-missing', heartbeat(0, `6f72 00000007 0008 ${MEMBER}`)],
  ['leaves an implausible value', 'no-plus-one', heartbeat(4, `00 06 ${GROUP} 87654321 09 ${MEMBER} 00 00`)],
  ['discards a value', 'surplus-bytes', heartbeat(0, `0006 ${GROUP} 00000007 0008 ${MEMBER} 000001`)],
])('a fix that %s is a possible cause, and is still offered', (_, code, bytes) => {
  const { rootCause, explanations } = diagnose(bytes)
  expect(explanations[0]).toMatchObject({ code, doubt: 'weak' })
  expect(diagnose(spliced(bytes, explanations[0]!.fix!.changes)).problems).toEqual([])
  expect(formatRootCause(rootCause!, explanations[0])).toMatch(/^Possible cause: /)
})

it('a fix that fills a null that may belong beside it is one possible cause, and the swap is another', () => {
  const { explanations } = diagnose(heartbeat(3, `0006 ${GROUP} 00000007 ffff 0008 ${MEMBER}`))
  expect(explanations.slice(0, 2)).toMatchObject([{ code: 'null-fields', doubt: 'others' }, { code: 'field-order' }])
})

it.each([
  ['tags-missing', heartbeat(4, `00 07 ${GROUP} 00000007 09 ${MEMBER} 0278`)],
  ['no-plus-one', heartbeat(4, `00 06 ${GROUP} 00000007 09 ${MEMBER} 00 00`)],
  ['classic-length', heartbeat(4, `00 0006 ${GROUP} 00000007 09 ${MEMBER} 00 00`)],
  ['length-off', heartbeat(0, `0008 ${GROUP} 00000007 0008 ${MEMBER}`)],
  ['null-fields', heartbeat(3, `0006 ${GROUP} 00000007 ffff ffff`)],
])('%s with plausible values is sure', (code, bytes) => {
  const diagnosis = diagnose(bytes)
  expect([diagnosis.rootCause?.code, isSure(diagnosis)]).toEqual([code, true])
})

it('a wrong size is sure, whatever the values', () => {
  const bytes = heartbeat(0, `0006 ${GROUP} 87654321 0008 ${MEMBER}`)
  const diagnosis = diagnose(bytes.with(3, bytes.length))
  expect([diagnosis.rootCause?.code, isSure(diagnosis)]).toEqual(['size-counts-itself', true])
})

it.each([
  ['0002', 'weak'],
  ['001b', undefined],
])('with the error code %s of a whole response, the doubt is %s', (errorCode, doubt) => {
  const known = { side: 'response', apiKey: 14, version: 5 } as const
  const [best] = diagnose(
    framed(`00000001 00 00000000 ${errorCode} 06 ${GROUP} 09 ${MEMBER} 01 00`),
    known,
  ).explanations
  expect([best!.code, best!.doubt]).toEqual(['no-plus-one', doubt])
})

describe('in recorded frames', { tags: 'landing' }, () => {
  const frames = recordedFrames()
  const SEED = 20270101

  it('few unknown mistakes get a sure wrong cause', () => {
    const results = UNKNOWN_MISTAKES.flatMap((kind) =>
      Array.from(generateSlips(frames, kind.slip, 100, SEED), (trial) =>
        judgeCause(kind, trial, diagnose(trial.broken, trial.known)),
      ),
    )
    expect((100 * results.filter((one) => one === 'sure').length) / results.length).toBeLessThanOrEqual(
      MAX_SURE_AND_WRONG,
    )
  })

  it('80 of 100 single common mistakes are right and sure', () => {
    const sure = [...generateTrials(frames, 1, 200, SEED)].filter((trial) => {
      const diagnosis = diagnose(trial.broken, trial.known)
      return isRestored(trial, diagnosis) && isSure(diagnosis)
    })
    expect(sure.length).toBeGreaterThanOrEqual(160)
  })
})
