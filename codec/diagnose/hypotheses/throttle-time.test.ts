import { describe, expect, it } from 'vitest'
import { diagnose, formatExplanation, spliced } from '../../index.ts'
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
