/** Decode reads commented source code back, whatever the comments hold. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  API,
  type CommentedBytes,
  commentedLiteral,
  commentFields,
  decodeFrame,
  encodeFrame,
  encodeRecords,
  exampleFrame,
  findFrames,
  hexEncode,
  listApis,
  LITERAL_LANGUAGES,
  type Side,
  SIDES,
  utf8Encode,
} from '../../../codec/index.ts'
import { COMMENT_BREAKERS, INPUT_LOOKALIKES } from '../../../codec/testdata/hostile-comments.ts'
import { isCommonApi, sweep } from '../../../codec/testdata/levels.ts'

interface Message {
  readonly side: Side
  readonly apiKey: number
  readonly version: number
}

const METADATA = { side: 'request', apiKey: API.Metadata, version: 9 } as const
const PRODUCE = { side: 'request', apiKey: API.Produce, version: 9 } as const
const HOSTILE = [...COMMENT_BREAKERS, ...INPUT_LOOKALIKES]

/** Names each language whose code is not read as exactly this frame. */
async function findFaults(
  bytes: Uint8Array,
  message: Message,
  change = (field: CommentedBytes): CommentedBytes => field,
): Promise<string[]> {
  const layout = decodeFrame(bytes, message)
  const fields = commentFields(layout).map(change)
  const faults: string[] = []
  for (const language of LITERAL_LANGUAGES) {
    const text = commentedLiteral(fields, language, `${layout.subject.schema!.name} v${message.version}`)
    const found = await Array.fromAsync((await findFrames(text)).frames)
    const [only] = found
    const isSame = found.length === 1 && hexEncode(only!.bytes) === hexEncode(bytes)
    const isNamed = only?.spec.apiKey === message.apiKey && only.spec.version === message.version
    if (!isSame || !isNamed)
      faults.push(`${language}: ${found.map((one) => one.bytes.length).join()} of ${bytes.length}`)
  }
  return faults
}

const withTopics = (names: readonly string[]): Uint8Array =>
  encodeFrame({ ...METADATA, body: { topics: names.map((name) => ({ name })) } })

async function withValues(values: readonly string[]): Promise<Uint8Array> {
  const records = await encodeRecords([{ records: values.map((value) => ({ key: null, value: utf8Encode(value) })) }])
  return encodeFrame({ ...PRODUCE, body: { topicData: [{ name: 'a', partitionData: [{ index: 0, records }] }] } })
}

test.each(sweep(listApis(), { landing: isCommonApi }).map((api) => [api.name, api] as const))(
  'the examples of %s',
  async (_, api) => {
    const { apiKey, versions } = api
    for (const side of SIDES)
      expect(await findFaults(exampleFrame(api, side, versions.hi), { side, apiKey, version: versions.hi })).toEqual([])
  },
)

test.each(HOSTILE)('a string, a record or a name of %j', async (text) => {
  expect(await findFaults(withTopics([text]), METADATA)).toEqual([])
  expect(await findFaults(await withValues([text, text, text]), PRODUCE)).toEqual([])
  expect(await findFaults(withTopics(['a']), METADATA, ({ bytes }) => ({ bytes, comment: text }))).toEqual([])
})

test.each([1, 3, 500, 2000])('%i records of such texts', async (count) => {
  const values = Array.from({ length: count }, (_, i) => HOSTILE[i % HOSTILE.length]!)
  expect(await findFaults(await withValues(values), PRODUCE)).toEqual([])
})

test.each([9000, 70_000])('a value of %i bytes, for which Java has another form', async (size) => {
  expect(await findFaults(await withValues(['x'.repeat(size)]), PRODUCE)).toEqual([])
})

test('any strings', async () => {
  const anyText = fc.oneof(fc.string({ unit: 'binary' }), fc.string(), fc.constantFrom(...HOSTILE))
  await fc.assert(
    fc.property(fc.array(anyText, { maxLength: 5 }), async (names) => {
      expect(await findFaults(withTopics(names), METADATA)).toEqual([])
    }),
    { numRuns: sweep(100) },
  )
})
