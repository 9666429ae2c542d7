/** Values marked with another version than that of their content: alone, in records and in fields. */
import { describe, expect, it } from 'vitest'
import { concat, spliced } from '../../bytes/byte-arrays.ts'
import { uvarintBytes } from '../../bytes/varint.ts'
import type { RecordType } from '../../catalog/record-types.ts'
import { listRecordTypes } from '../../catalog/record-types.ts'
import type { FrameValue } from '../../index.ts'
import { encodeFrame, encodeMessage, encodeRecords, getMessage, hexEncode, sampleValue } from '../../index.ts'
import { encodeBody } from '../../message/encode.ts'
import { resolveMessage } from '../../schema/resolve.ts'
import { sweep } from '../../testdata/levels.ts'
import { int16Bytes, int32Bytes } from './change-bytes.ts'
import { diagnose } from '../diagnose.ts'
import { formatExplanation, formatRootCause } from '../wording/format-diagnosis.ts'

it.each(['OffsetCommitValue', 'GroupMetadataValue'])('%s is read as the version that its content fits', (name) => {
  const schema = getMessage(name)
  const { hi } = schema.validVersions!
  const content = encodeBody(resolveMessage(schema, hi), sampleValue(schema, hi, 'populated'))
  const { explanations } = diagnose(concat([int16Bytes(hi + 1), content]), { format: `value:${name}` })
  expect(explanations[0]).toMatchObject({ code: 'value-version', facts: { found: hi + 1, right: hi } })
  expect(formatExplanation(explanations[0]!)).not.toContain(`as version ${hi + 1}`)
})

/** The value with content of one version, marked with another. */
function marked({ name, leading }: RecordType, version: number, mark = version): Uint8Array {
  const schema = getMessage(name)
  const body = encodeMessage(schema, version, sampleValue(schema, version, 'populated'))
  if (leading === 'version') return concat([int16Bytes(mark), body])
  if (leading === 'frame') return concat([Uint8Array.of(1), uvarintBytes(schema.apiKey!), uvarintBytes(mark), body])
  const version0 = schema.fields[0]!.type === 'int32' ? int32Bytes(mark) : int16Bytes(mark)
  return spliced(body, [{ start: 0, end: version0.length, bytes: version0 }])
}

/** Every pair of a version and a wrong mark, up to one that is not known. */
const marksOf = (name: string): readonly { readonly version: number; readonly mark: number }[] => {
  const { lo, hi } = getMessage(name).validVersions!
  const versions = Array.from({ length: hi - lo + 1 }, (_, i) => lo + i)
  return versions.flatMap((version) =>
    [...versions, hi + 1].filter((mark) => mark !== version).map((mark) => ({ version, mark })),
  )
}

const VERSIONED = listRecordTypes().filter(
  ({ kind, leading }) => kind !== 'storage' && ['version', 'frame', 'inBody'].includes(leading),
)

it.each(sweep(VERSIONED).map((type) => [type.name, type] as const))('%s alone gets its version back', (name, type) => {
  const format = type.leading === 'frame' ? 'metadata-record-value' : (`value:${name}` as const)
  const { hi } = getMessage(name).validVersions!
  for (const { version, mark } of marksOf(name)) {
    if (mark !== version + 1 && mark !== hi + 1) continue
    const { explanations, severity } = diagnose(marked(type, version, mark), { format })
    // Some versions have the same fields.
    if (severity !== 'error') continue
    const best = explanations.filter(({ score }) => score === explanations[0]!.score)
    expect(best.map(({ facts }) => facts.right)).toContain(version)
  }
})

const header = { correlationId: 7, clientId: 'shop' }
const produce = (topic: string, records: Uint8Array): FrameValue => ({
  ...{ side: 'request', apiKey: 0, version: 9, header },
  body: {
    ...{ transactionalId: null, acks: -1, timeoutMs: 500 },
    topicData: [{ name: topic, partitionData: [{ index: 0, records }] }],
  },
})
const fetched = (topic: string, records: Uint8Array): FrameValue => ({
  ...{ side: 'response', apiKey: 1, version: 12, header },
  body: {
    ...{ throttleTimeMs: 0, errorCode: 0, sessionId: 0 },
    responses: [
      {
        topic,
        partitions: [{ partitionIndex: 0, errorCode: 0, highWatermark: 2n, abortedTransactions: null, records }],
      },
    ],
  },
})
const joining = (metadata: Uint8Array): FrameValue => ({
  ...{ side: 'request', apiKey: 11, version: 5, header },
  body: {
    ...{ groupId: 'billing', sessionTimeoutMs: 1, rebalanceTimeoutMs: 1, memberId: '', groupInstanceId: null },
    ...{ protocolType: 'consumer', protocols: [{ name: 'range', metadata }] },
  },
})
const syncing = (assignment: Uint8Array): FrameValue => ({
  ...{ side: 'request', apiKey: 14, version: 5, header },
  body: {
    ...{ groupId: 'billing', generationId: 1, memberId: 'a', groupInstanceId: null },
    ...{ protocolType: 'consumer', protocolName: 'range', assignments: [{ memberId: 'a', assignment }] },
  },
})

/** The frame with this value in it; records hold it several times. */
async function around(type: RecordType, value: Uint8Array, count = 2): Promise<readonly FrameValue[]> {
  if (type.kind === 'embedded') return [type.name.endsWith('Assignment') ? syncing(value) : joining(value)]
  const keySchema = getMessage(type.key!)
  const key = concat([
    int16Bytes(keySchema.apiKey!),
    encodeMessage(keySchema, 0, sampleValue(keySchema, 0, 'populated')),
  ])
  const records = await encodeRecords([{ records: Array.from({ length: count }, () => ({ key, value })) }])
  return [produce, fetched].map((frame) => frame(type.place.topic!, records))
}

describe('a value inside a frame', () => {
  const types = VERSIONED.filter(
    ({ kind, name }) => kind === 'coordinator-value' || name.startsWith('ConsumerProtocol'),
  )

  it.each(sweep(types).map((type) => [type.name, type] as const))('gets its version back: %s', async (name, type) => {
    for (const { version, mark } of marksOf(name)) {
      const right = await around(type, marked(type, version))
      const wrong = await around(type, marked(type, version, mark))
      for (const [i, value] of wrong.entries()) {
        const bytes = encodeFrame(value)
        const { side, apiKey, version: requested } = value
        const found = diagnose(bytes, { format: 'size+header+body', side, apiKey, version: requested })
        const [best] = found.explanations
        if (found.problems.length === 0) continue
        expect(found.severity).toBe('warning')
        expect(best).toMatchObject({ code: 'value-version', facts: { schema: name, found: mark } })
        expect(formatRootCause(found.rootCause!, best)).toContain(`Change the version at 0x`)
        // Another version can have the same fields.
        if (best!.facts.right === version)
          expect(hexEncode(spliced(bytes, best!.fix!.changes))).toBe(hexEncode(encodeFrame(right[i]!)))
        else
          expect(diagnose(spliced(bytes, best!.fix!.changes), { side, apiKey, version: requested }).severity).toBe(
            'none',
          )
      }
    }
  })

  it('is named once if very many are marked alike', async () => {
    const type = VERSIONED.find(({ name }) => name === 'OffsetCommitValue')!
    const [frame] = await around(type, marked(type, 3, 1), 400)
    const bytes = encodeFrame(frame!)
    const { explanations } = diagnose(bytes)
    expect(explanations.map(({ code }) => code)).toEqual(['value-version'])
    expect(diagnose(spliced(bytes, explanations[0]!.fix!.changes)).severity).toBe('none')
  })
})
