/**
 * Hypotheses: the bytes are another version of the same API, or its other side; a metadata record has a wrong frame
 * version; a refusal has the wrong layout.
 */
import { concat, type Splice } from '../../bytes/byte-arrays.ts'
import { ERROR } from '../../catalog/api-keys.ts'
import { getApi } from '../../catalog/apis.ts'
import { messageOf, planHeader } from '../../frame/header.ts'
import { isRefusalInLaterLayout } from '../../frame/response-spec.ts'
import { encodeBody } from '../../message/encode.ts'
import { plainSample } from '../../message/sample.ts'
import { fieldAt } from '../../rules/response/check-response.ts'
import { resolveMessage } from '../../schema/resolve.ts'
import { int16Bytes, int32Bytes } from './change-bytes.ts'
import type { FixAttempt, Probe } from './probe.ts'
import { type FrameSpec, hasHeader, isFrame, usualHeaderVersion } from '../../frame/frame-spec.ts'
import { resolvedSpec } from './header.ts'
import { OTHER_BODY_COST } from '../weights.ts'
import { uvarintAt } from '../../bytes/varint.ts'

/** Hypothesis: a metadata record has a frame version other than 1. */
export function* wrongFrameVersion({ spec, bytes }: Probe): Iterable<FixAttempt> {
  if (spec.format !== 'metadata-record-value' || bytes.length === 0) return
  let end = 0
  while (end < 5 && end < bytes.length && bytes[end]! >= 0x80) end++
  const found = uvarintAt(bytes, 0)
  if (found === 1 || end >= bytes.length || end >= 5) return
  yield {
    code: 'frame-version',
    spec,
    changes: [{ start: 0, end: end + 1, bytes: Uint8Array.of(1) }],
    at: { offset: 0, end: end + 1, path: 'frameVersion' },
    facts: { found, signed: found | 0, low: found & 0xffff },
  }
}

export function* otherVersion(probe: Probe): Iterable<FixAttempt> {
  if (!isFrame(probe.spec)) return
  const spec = resolvedSpec(probe)
  const api = spec.apiKey === undefined ? undefined : getApi(spec.apiKey)
  if (!api) return
  const { side = 'request' } = spec
  const isInHeader = side === 'request' && hasHeader(spec)
  const at = probe.headerStart + 2
  const { lo, hi } = api.versions
  const distance = (version: number): number => Math.abs(version - (spec.version ?? hi))
  // Of versions that fit equally, the first is named.
  const nearestFirst = Array.from({ length: hi - lo + 1 }, (_, i) => hi - i).sort((a, b) => distance(a) - distance(b))
  for (const version of nearestFirst) {
    if (version === spec.version) continue
    const facts = { asked: spec.version ?? 'none', version }
    const body = probe.bodyStart
    const other = { ...spec, version, headerVersion: undefined }
    // Many encoders choose the header by the version that they mean, in other code than the body.
    const headerTags = body < 0 ? undefined : changeHeaderTags(probe, spec, other)
    if (isInHeader) {
      if (probe.bytes.length < at + 2) return
      const change = { start: at, end: at + 2, bytes: int16Bytes(version) }
      const location = { offset: at, end: at + 2, path: 'header.apiVersion' }
      const attempt = { code: 'other-version', evidence: 'fit', spec: other, at: location } as const
      yield { ...attempt, changes: [change], facts }
      if (headerTags)
        yield {
          ...attempt,
          cost: OTHER_BODY_COST,
          changes: [change, headerTags],
          facts: { ...facts, headerTags: headerTags.bytes.length > 0 ? 'add' : 'remove' },
        }
    } else {
      const refused = version === 0 && side === 'response' && startsWithUnsupported(probe, body)
      const attempt = {
        code: refused ? 'error-35-v0' : 'other-version',
        evidence: refused ? undefined : 'fit',
        asIs: true,
        at: { offset: Math.max(0, body), end: probe.bytes.length, path: 'body' },
        facts,
      } as const
      yield { ...attempt, spec: other }
      if (headerTags && !refused)
        yield { ...attempt, cost: OTHER_BODY_COST, spec: { ...other, headerVersion: usualHeaderVersion(spec) } }
    }
  }
}

/** Turns a header that is right for the stated version into that of the other, if only an empty tag buffer differs. */
function changeHeaderTags({ bytes, bodyStart }: Probe, stated: FrameSpec, other: FrameSpec): Splice | undefined {
  if (!hasHeader(stated) || stated.version === undefined || stated.headerVersion !== undefined) return undefined
  const hasTags = (spec: FrameSpec): boolean =>
    planHeader(spec.side ?? 'request', usualHeaderVersion(spec)).root.flexible
  if (hasTags(stated) === hasTags(other)) return undefined
  if (hasTags(other)) return { start: bodyStart, end: bodyStart, bytes: Uint8Array.of(0) }
  return bytes[bodyStart - 1] === 0 ? { start: bodyStart - 1, end: bodyStart, bytes: new Uint8Array(0) } : undefined
}

const startsWithUnsupported = (probe: Probe, body: number): boolean =>
  body >= 0 && body + 2 <= probe.bytes.length && probe.int16(body) === ERROR.UNSUPPORTED_VERSION

/** A client decodes the refusal of ApiVersions as v0, whatever version it has asked for (KIP-511). */
export function* refusalInLaterLayout(probe: Probe): Iterable<FixAttempt> {
  const { layout } = probe
  if (!isRefusalInLaterLayout(layout)) return
  const body = fieldAt(layout, 'body')
  const spec = resolvedSpec(probe)
  const ranges = body
    .get('ApiKeys')
    .elements.flatMap((api) => RANGE_FIELDS.map((name) => int16Bytes(api.get(name).number)))
  const start = layout.end(body.get('ErrorCode').row)
  const bytes = concat([int32Bytes(ranges.length / RANGE_FIELDS.length), ...ranges])
  yield {
    code: 'error-35-layout',
    spec,
    fixedSpec: { ...spec, version: 0, headerVersion: undefined },
    changes: [{ start, end: layout.end(body.row), bytes }],
    at: { offset: layout.start(body.row), end: start, path: 'body.ErrorCode' },
    facts: { version: body.version },
  }
}

const RANGE_FIELDS = ['ApiKey', 'MinVersion', 'MaxVersion']

/** The body of a refused request stops after its error code. */
export function* onlyErrorCode(probe: Probe): Iterable<FixAttempt> {
  const { bytes } = probe
  const spec = resolvedSpec(probe)
  const body = probe.bodyStart
  const api = spec.apiKey === undefined ? undefined : getApi(spec.apiKey)
  if (!api || spec.side !== 'response' || !startsWithUnsupported(probe, body) || body + 2 !== bytes.length) return
  const version = api.versions.lo
  const resolved = resolveMessage(messageOf(api, 'response'), version)
  if (resolved.fields[0]?.name !== 'ErrorCode') return
  const rest = encodeBody(resolved, plainSample(resolved, 'defaults', new Uint8Array(0))).subarray(2)
  const path = probe.layout.problems.find(({ start }) => start === bytes.length)?.path ?? 'body'
  yield {
    code: 'error-35-cut',
    spec: { ...spec, version, headerVersion: undefined },
    changes: [{ start: bytes.length, end: bytes.length, bytes: rest }],
    at: { offset: bytes.length, end: bytes.length, path: path.replace(/\.length$/, '') },
    facts: { version, errorCode: ERROR.UNSUPPORTED_VERSION },
  }
}

export function* otherSide(probe: Probe): Iterable<FixAttempt> {
  const { spec } = probe
  if (!isFrame(spec)) return
  const side = spec.side === 'response' ? 'request' : 'response'
  // A request names its API and version; for a response the request must be known.
  if (side === 'response' && spec.apiKey === undefined) return
  yield {
    code: 'other-side',
    spec: { ...spec, side, headerVersion: undefined },
    asIs: true,
    at: { offset: probe.headerStart, end: probe.bytes.length, path: hasHeader(spec) ? 'header' : 'body' },
    facts: { side },
  }
}
