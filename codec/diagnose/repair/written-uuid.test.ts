/** A UUID that is written as text or with a length. */
import { expect, it } from 'vitest'
import { diagnose, formatExplanation, hexEncode, spliced, utf8Encode } from '../../index.ts'
import { framed } from '../../testdata/fixtures.ts'

const text = (value: string): string => hexEncode(utf8Encode(value))
const compact = (value: string): string => hexEncode(Uint8Array.of(value.length + 1)) + text(value)

const DASHED = '5d0c9e72-b3a1-4c68-9f27-e81a64d3b0c5'
const ID = DASHED.replaceAll('-', '')
const FETCH = { format: 'size+header+body', side: 'response', apiKey: 1, version: 16 } as const
const PARTITION = `00000000 0000 ${'0000000000000007'.repeat(3)} 01 ffffffff 01 00`

const response = (id: string, topics = 1): Uint8Array =>
  framed(`00000015 00 00000000 0000 00000000 0${topics + 1} ${`${id} 02 ${PARTITION} 00 `.repeat(topics)} 00`)

it.each([
  ['as text', compact(DASHED)],
  ['as text', compact(ID.toUpperCase())],
  ['as text', compact('XQyecrOhTGifJ-gaZNOwxQ')],
  ['as text', text(DASHED)],
  ['as text', `0024 ${text(DASHED)}`],
  ['with a length', `11 ${ID}`],
  ['with a length', `10 ${ID}`],
  ['with a length', `00000010 ${ID}`],
])('restores each UUID that is written %s (%#)', (form, written) => {
  for (const topics of [1, 2, 3]) {
    const broken = response(written, topics)
    const { rootCause, explanations } = diagnose(broken, FETCH)
    expect(rootCause).toMatchObject({ code: 'uuid-form', path: 'body.Responses[0].TopicId', offset: 20 })
    expect(formatExplanation(explanations[0]!)).toContain(`was written ${form}, but a UUID is 16 bytes`)
    expect(spliced(broken, explanations[0]!.fix!.changes)).toEqual(response(ID, topics))
  }
})

it.each(['tiles', 'kiln.firings.raw', 'payments-processed-raw', 'CustomerOrderEventsRaw'])(
  'takes the name %s for an older version',
  (name) => {
    expect(diagnose(response(compact(name)), FETCH).explanations[0]).toMatchObject({
      code: 'other-version',
      version: 12,
    })
  },
)

it.each([`11${ID.slice(2)}`, text('kiln.firings.raw')])('leaves the sound id %s alone', (id) => {
  expect(diagnose(response(id), FETCH).explanations).toEqual([])
})

it('offers the older version second, since a topic can be named like a UUID', () => {
  expect(diagnose(response(compact(DASHED)), FETCH).explanations.slice(0, 2)).toMatchObject([
    { code: 'uuid-form' },
    { code: 'other-version', version: 12 },
  ])
})
