/** What people pasted that did not decode: each case has its break, cause and explanation, and the text says what it must. */
import { describe, expect, it } from 'vitest'
import { diagnose } from '../diagnose.ts'
import { identifyFrames } from '../identify/identify.ts'
import { spliced } from '../../bytes/byte-arrays.ts'
import { formatProblem, hexEncode, layoutToText, loadDescriptions } from '../../index.ts'
import type { CaseFile } from '../../testdata/case-files.ts'
import { caseFiles } from '../../testdata/case-files.ts'
import { bytesOf } from '../../testdata/fixtures.ts'
import type { Format } from '../../frame/frame-spec.ts'
import type { Diagnosis } from '../diagnosis.ts'
import { formatExplanation, formatRootCause, explanationTitle } from '../wording/format-diagnosis.ts'
import { formatRemark } from '../wording/format-remark.ts'

const all = caseFiles().filter(({ expect: { hex } }) => hex !== null)
const ofKind = (...kinds: CaseFile['kind'][]): [string, CaseFile][] =>
  all.filter(({ kind }) => kinds.includes(kind)).map((file) => [file.id, file])

/** The case with its context; a case without a layout must be recognised. */
function diagnosed({ layout, context, expect: { hex } }: CaseFile): Diagnosis {
  const stated = layout === 'none' ? {} : { format: layout as Format }
  return diagnose(bytesOf(hex ?? ''), { ...stated, ...(context ?? {}) })
}

async function textOf({ layout, problems, rootCause, explanations, remarks }: Diagnosis): Promise<string> {
  const words = await loadDescriptions()
  return [
    layoutToText(layout, words),
    ...problems.map(formatProblem),
    ...(rootCause ? [formatRootCause(rootCause, explanations[0])] : []),
    ...explanations.map((explanation) => `${explanationTitle(explanation)}: ${formatExplanation(explanation)}`),
    ...remarks.map(formatRemark),
  ]
    .join('\n')
    .toLowerCase()
}

/** The case files call the whole frame `<frame>`, and the length of a batch with an invalid length `records[0].length`. */
const PATHS: Readonly<Record<string, string>> = { '<frame>': '', 'records[0].length': 'records.batch[0].batchLength' }
const pathOf = (path: string | undefined): string | undefined => (path === undefined ? path : (PATHS[path] ?? path))

describe.each(ofKind('malformed', 'batch'))('the case %s', (_, file) => {
  it('breaks where a strict read does', () => {
    const { breaksAt, breaksInRecords } = diagnosed(file)
    const { breaksAt: expected, breaksInRecords: inRecords } = file.expect
    if (expected === 'any') {
      expect(breaksAt).toBeDefined()
      return
    }
    expect(breaksAt && { offset: breaksAt.offset, path: breaksAt.path }).toEqual(
      expected ? { ...expected, path: pathOf(expected.path) } : undefined,
    )
    if (inRecords) expect(breaksInRecords).toMatchObject(inRecords)
  })

  it('has its mistake where it really is', () => {
    const { rootCause } = diagnosed(file)
    const { rootCause: expected } = file.expect
    expect(rootCause && { offset: rootCause.offset, path: rootCause.path }).toEqual(
      expected ? { offset: expected.offset, path: pathOf(expected.path) } : undefined,
    )
  })
})

describe.each(ofKind('malformed', 'frame'))('the case %s', (_, file) => {
  it('has the right severity', () => {
    expect(diagnosed(file).severity).toBe(file.expect.severity)
  })

  it('says what it must say, and nothing that the bytes do not show', async () => {
    const text = await textOf(diagnosed(file))
    const { convey, rootCause, avoid = [] } = file.expect
    const facts = [...convey, ...(rootCause?.convey ?? [])].filter((fact) => !LATER.has(fact))
    expect(facts.filter((fact) => !text.includes(fact.toLowerCase()))).toEqual([])
    expect(avoid.filter((claim) => text.includes(claim.toLowerCase()))).toEqual([])
  })
})

/** Names of error codes are not part of a diagnosis. */
const LATER = new Set(['UNKNOWN_TOPIC_ID', 'OFFSET_OUT_OF_RANGE', 'UNSUPPORTED_VERSION'])

describe.each(
  all.flatMap((file) => (file.expect.alternative ? [[file.id, file, file.expect.alternative] as const] : [])),
)('the case %s', (_, file, alternative) => {
  it('fits another format without changes', () => {
    const fitting = diagnosed(file).explanations.filter(({ asIs }) => asIs)
    expect(fitting.map(({ headerVersion }) => headerVersion)).toContain(alternative.headerVersion)
  })
})

describe.each(all.flatMap((file) => (file.expect.fixedHex ? [[file.id, file, file.expect.fixedHex] as const] : [])))(
  'the case %s',
  (_, file, fixed) => {
    it('is repaired by the first explanation', () => {
      const [best] = diagnosed(file).explanations
      expect(hexEncode(spliced(bytesOf(file.expect.hex ?? ''), best?.fix?.changes ?? []))).toBe(fixed)
    })
  },
)

describe.each(ofKind('frame'))('the case %s', (_, file) => {
  it('needs no fix', () => {
    const { rootCause, breaksAt, explanations } = diagnosed(file)
    expect({ rootCause, breaksAt }).toEqual({})
    expect(explanations.filter(({ code }) => code !== 'size-missing')).toEqual([])
  })
})

describe.each(ofKind('stream'))('the case %s', (_, file) => {
  it('is split into its frames, each recognised by its header', () => {
    const found = identifyFrames([{ bytes: bytesOf(file.expect.hex ?? '') }])
    expect(
      found.map(({ start, end, apiKey, version, correlationId }) => ({
        offset: start,
        length: end - start,
        apiKey,
        version,
        correlationId,
      })),
    ).toEqual(file.expect.frames?.map(({ 'Topics[0].Name': _name, ...frame }) => frame))
    expect(found.every(({ sure }) => sure)).toBe(true)
    const { rootCause } = diagnosed(file)
    expect(rootCause && formatRootCause(rootCause)).toContain(file.expect.convey[0])
  })
})

describe('without a context', () => {
  /** What the bytes show without a context. */
  const EXPECTED_SPECS = {
    'cc-dtp-request-ok': { format: 'size+header+body', side: 'request', apiKey: 75, version: 0 },
    'cc-dtp-response-ok': { format: 'size+header+body', side: 'response', apiKey: 75, version: 0 },
    'kprs-4-request-without-size': { format: 'header+body', side: 'request', apiKey: 18, version: 3 },
    'sarama-fetch4-one-record': { format: 'body', side: 'response', apiKey: 1, version: 4 },
    'gzip-batch': { format: 'recordset' },
    'aiokafka-message-set-v0': { format: 'recordset' },
    'varint-too-long': { format: 'recordset' },
    'kraft-topic-record': { format: 'metadata-record-value' },
    'kafka-23273-frame-version-varint': { format: 'metadata-record-value' },
    'consumer-offsets-key-v1': { format: 'reading:__consumer_offsets key' },
    'kafka-22615-txn-log-key': { format: 'reading:__transaction_state key' },
    'burrow-470-offset-commit-value-v3': { format: 'reading:OffsetCommitValue' },
    'kafkajs-179-member-assignment-json': { format: 'reading:ConsumerProtocolAssignment' },
    'cc-apiversions-missing-last-tag': { format: 'size+header+body', side: 'response', apiKey: 18 },
    'cc-compact-array-count-not-plus-one': { format: 'size+header+body', side: 'response', apiKey: 18 },
    'cc-int32-array-in-flexible-version': { format: 'size+header+body', side: 'response', apiKey: 18 },
    'cc-size-counts-itself': { format: 'size+header+body', side: 'response', apiKey: 18 },
  }
  it.each(Object.entries(EXPECTED_SPECS))('%s is recognised', (id, expected) => {
    const file = all.find((one) => one.id === id)
    const bytes = bytesOf(file?.expect.hex ?? '')
    expect(diagnose(bytes).spec).toMatchObject(expected)
  })
})
