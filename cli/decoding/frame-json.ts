/** A decoded frame as the JSON that docs/json-output.md documents. Programs depend on the names of the fields. */
import type { Foreign, Layout, Problem, Range, Explanation } from '../../codec/index.ts'
import {
  allPaths,
  crc32c,
  EncodeError,
  entriesOf,
  explanationTitle,
  findSecrets,
  formatEntry,
  formatExplanation,
  formatForeign,
  formatProblem,
  DEPENDS_ON_READING,
  apiName,
  getApi,
  hexEncode,
  isGuessedRecord,
  isPart,
  knownFieldsToKafkaJson,
  labelOfFormat,
  maskBytes,
  maskHex,
  nodeValue,
  printedToJson,
  reportProblems,
  toKafkaJson,
  UnreadableError,
  valueOf,
} from '../../codec/index.ts'
import type { DiagnosedFrame } from './decode-frames.ts'
import { fixHex, rewriteHex } from './fix-hex.ts'
import { otherFits } from './other-fits.ts'
import type { Json } from './json-pieces.ts'

/**
 * One element of `frames`, or one line of JSON Lines. Its long lists are generators, and can be iterated once. A failure
 * costs only what is left of this frame or list, so the output stays valid JSON.
 */
export function frameJson(
  frame: DiagnosedFrame,
  showSecrets: boolean,
  onFailure: (error: unknown) => void,
): Record<string, Json> {
  function* untilFailure(list: Iterable<Json>): Iterable<Json> {
    try {
      yield* list
    } catch (error) {
      onFailure(error)
    }
  }
  try {
    return describeFrame(frame, showSecrets, untilFailure)
  } catch (error) {
    onFailure(error)
    const problem = {
      code: 'unprintable',
      expected: null,
      actual: null,
      message: 'The frame could not be printed as JSON.',
    }
    // Its secrets may not be known.
    return { ...withOnlyProblem(frame, problem), hex: maskHex(frame.bytes, [{ start: 0, end: frame.bytes.length }]) }
  }
}

function describeFrame(
  frame: DiagnosedFrame,
  showSecrets: boolean,
  guard: (list: Iterable<Json>) => Iterable<Json>,
): Record<string, Json> {
  const { bytes, diagnosis, spaces, found } = frame
  const { layout, explanations } = diagnosis
  const secretsIn = (space: Layout): readonly Range[] => (showSecrets ? [] : findSecrets(space, spaces))
  const secrets = secretsIn(layout)
  if (diagnosis.foreign) return { ...foreignJson(frame, diagnosis.foreign), hex: maskHex(bytes, secrets) }
  const { apiKey, version, headerVersion, side, schema } = layout.subject
  const isFrame = layout.subject.kind === 'frame'
  const hasHeader = isFrame && layout.subject.hasHeader !== false
  const [cause] = entriesOf(frame.assessment, 'cause')
  const isGuessedPart = found.printed !== undefined && isGuessedRecord(found.printed.record)
  return {
    side: side ?? null,
    apiKey: apiKey ?? null,
    apiName: (apiKey !== undefined ? getApi(apiKey) && apiName(apiKey, version) : schema?.name) ?? null,
    version: version ?? null,
    headerVersion: hasHeader ? (headerVersion ?? null) : null,
    ...(schema?.own && { schemaFile: schema.own.file }),
    ...(isPart(diagnosis.spec) && { part: labelOfFormat(diagnosis.spec.format) }),
    confidence: found.sure && !found.isTextGuessed && !isGuessedPart ? 'certain' : 'could be',
    ...(found.line !== undefined && { line: found.line }),
    ...(found.printed && { record: printedToJson(found.printed, showSecrets) }),
    hex: maskHex(bytes, secrets),
    hexCrc: crc32c(maskBytes(bytes, secrets)),
    ...parts(layout, secrets),
    nodes: found.printed?.record[found.printed.part] === null ? [] : guard(nodesOf(spaces, secretsIn)),
    problems: guard(problemsOf(frame)),
    rootCause: cause
      ? {
          code: cause.code,
          start: cause.start,
          end: cause.end,
          path: cause.path,
          expected: cause.cause.expected,
          actual: cause.cause.actual,
          message: `${formatEntry(cause)}${found.isTextGuessed ? ` ${DEPENDS_ON_READING}` : ''}`,
        }
      : null,
    readings: [
      ...explanations.map((explanation) => explanationJson(explanation, bytes, secretsIn(layout), showSecrets)),
      ...otherFits(frame).map(({ what, why, spec }) => ({
        what,
        why,
        apiKey: spec.apiKey ?? null,
        version: spec.version ?? null,
        side: spec.side ?? null,
        headerVersion: spec.headerVersion ?? null,
        problems: [],
        fix: null,
      })),
    ],
  }
}

/** The JSON for bytes of another protocol: only the problem and the bytes. */
const foreignJson = (frame: DiagnosedFrame, foreign: Foreign): Record<string, Json> =>
  withOnlyProblem(frame, {
    code: 'foreign',
    expected: 'kafka',
    actual: foreign.protocol,
    message: formatForeign(foreign),
  })

function withOnlyProblem(
  { bytes }: DiagnosedFrame,
  { code, ...rest }: Record<'code' | 'expected' | 'actual' | 'message', Json>,
): Record<string, Json> {
  const details = { start: 0, end: bytes.length, path: '', ...rest }
  const nothing = { side: null, apiKey: null, apiName: null, version: null, headerVersion: null }
  return {
    ...nothing,
    confidence: 'certain',
    hex: hexEncode(bytes),
    header: null,
    body: null,
    nodes: [],
    problems: [{ code, severity: 'error', ...details }],
    rootCause: { code, ...details },
    readings: [],
  }
}

/** Header and body of a frame, or a structure by itself as the body. */
function parts(layout: Layout, secrets: readonly Range[]): { header: Json; body: Json } {
  const { subject } = layout
  const shown = secrets.length === 0 ? layout : (subject.readPlain ?? subject.read)(maskBytes(layout.bytes, secrets))
  const partJson = (name: string): Json => {
    const row = shown.row(name)
    return row < 0 ? null : jsonOrNull(() => knownFieldsToKafkaJson(shown, row))
  }
  if (subject.kind === 'frame') return { header: partJson('header'), body: partJson('body') }
  const { kind, schema, version } = subject
  const isStructure = kind !== 'records' && kind !== 'part' && schema !== undefined && version !== undefined
  return { header: null, body: isStructure ? jsonOrNull(() => toKafkaJson(schema, version, valueOf(shown))) : null }
}

function jsonOrNull(write: () => unknown): Json {
  try {
    return (write() ?? null) as Json
  } catch (error) {
    // A version newer than the catalog may have a null where the schema allows none. `nodes` has its fields.
    if (error instanceof EncodeError || error instanceof UnreadableError) return null
    throw error
  }
}

function* nodesOf(spaces: readonly Layout[], secretsIn: (space: Layout) => readonly Range[]): Iterable<Json> {
  for (const [space, layout] of spaces.entries()) {
    const secrets = secretsIn(layout)
    let row = 0
    for (const path of allPaths(layout)) {
      const [start, end] = [layout.start(row), layout.end(row)]
      const node = { space, path, type: layout.shape(row).type, start, end, value: nodeValue(layout, row, secrets) }
      yield layout.isWhole(row) ? node : { ...node, ...describeIncomplete(layout, row) }
      row++
    }
  }
}

const describeIncomplete = (layout: Layout, row: number): Record<string, Json> => ({
  complete: false,
  ...(layout.shape(row).startOf && { startOf: layout.fieldPath(row) }),
})

function* problemsOf({ assessment }: DiagnosedFrame): Iterable<Json> {
  for (const { reaction, request, ...problem } of reportProblems(assessment))
    yield { ...problem, ...(reaction && { reaction: { ...reaction } }), ...(request && { request }) }
}

function problemJson(problem: Problem): Json {
  const { code, severity, start, end, path, expected, actual } = problem
  return { code, severity, start, end, path, expected, actual, message: formatProblem(problem) }
}

function explanationJson(
  explanation: Explanation,
  bytes: Uint8Array,
  secrets: readonly Range[],
  showSecrets: boolean,
): Json {
  const { apiKey = null, version = null, side = null, headerVersion = null, problems, fix, rewrite } = explanation
  return {
    what: explanationTitle(explanation),
    why: formatExplanation(explanation),
    apiKey,
    version,
    side,
    headerVersion,
    problems: problems.map(problemJson),
    fix: fix ? { start: fix.start, end: fix.end, hex: fixHex(fix, bytes, secrets, showSecrets) } : null,
    ...(rewrite && {
      rewrite: {
        version: rewrite.spec.version!,
        hex: rewriteHex(rewrite, bytes, secrets, showSecrets),
        filled: rewrite.filled.map(({ path, source }) => ({ path, source })),
        ...(rewrite.dropped.length > 0 && { dropped: [...rewrite.dropped] }),
      },
    }),
  }
}
