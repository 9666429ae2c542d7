/** Hypotheses about the header: it has the wrong header version, or a response has the wrong correlation id. */
import { int32Bytes } from './change-bytes.ts'
import type { FixAttempt, Hypothesis, Probe } from './probe.ts'
import { hasHeader, usualHeaderVersion } from '../../frame/frame-spec.ts'
import type { Side } from '../../frame/header.ts'
import { planHeader } from '../../frame/header.ts'

/** The last header version of each side that changed the layout. Request header v3 only names a tagged field. */
const LATEST_HEADER_VERSIONS: Readonly<Record<Side, number>> = { request: 2, response: 1 }

/** The header is not of the version that the API version needs: it has a surplus tag buffer, or lacks one or the client id. */
export function* otherHeaderVersion(probe: Probe): Iterable<FixAttempt> {
  const { spec, bytes } = probe
  if (!hasHeader(spec)) return
  const { side = 'request' } = spec
  const usual = usualHeaderVersion(resolvedSpec(probe))
  for (let other = LATEST_HEADER_VERSIONS[side]; other >= 0; other--) {
    if (other === Math.min(usual, LATEST_HEADER_VERSIONS[side])) continue
    const from = probe.headerStart
    const end = side === 'response' ? from + 4 : clientIdEnd(probe)
    const flexible = (version: number): boolean => planHeader(side, version).root.flexible
    const surplus = flexible(other) && !flexible(usual)
    const missing = !flexible(other) && flexible(usual)
    const lacksClientId = side === 'request' && other === 0
    if (!lacksClientId && !surplus && !missing) continue
    const code = lacksClientId ? 'client-id-missing' : surplus ? 'header-tags-surplus' : 'header-tags-missing'
    const inserted = lacksClientId ? Uint8Array.of(0xff, 0xff, ...(flexible(usual) ? [0] : [])) : Uint8Array.of(0)
    const at = lacksClientId ? from + 8 : end
    const isFixable = !surplus || bytes[at] === 0
    if (end < 0 && !lacksClientId) continue
    yield {
      code,
      evidence: 'fit',
      spec: { ...resolvedSpec(probe), headerVersion: other },
      asIs: true,
      ...(isFixable
        ? {
            changes: [
              surplus ? { start: at, end: at + 1, bytes: new Uint8Array(0) } : { start: at, end: at, bytes: inserted },
            ],
          }
        : {}),
      at: { offset: at, end: at + (surplus ? 1 : 0), path: 'header' },
      facts: { usual, other },
    }
  }
}

/** A response does not repeat the correlation id of its request, which is `right`. */
export const wrongCorrelationId =
  (right: number | undefined): Hypothesis =>
  (probe) => {
    const { spec, headerStart: start } = probe
    if (right === undefined || spec.side !== 'response' || !hasHeader(spec) || probe.int32(start) === right) return []
    const at = { offset: start, end: start + 4, path: 'header.correlationId' }
    const changes = [{ start, end: at.end, bytes: int32Bytes(right) }]
    return [{ code: 'correlation-id', spec, changes, at, facts: { found: probe.int32(start), right } }]
  }

/** The spec, with the API and version that a request header states. */
export function resolvedSpec({ spec, layout }: Probe): Probe['spec'] {
  const { apiKey = spec.apiKey, version = spec.version } = layout.subject
  return { ...spec, apiKey, version }
}

/** The offset after the client id of a request header; -1 where it does not fit. */
function clientIdEnd(probe: Probe): number {
  const at = probe.headerStart + 8
  if (at + 2 > probe.bytes.length) return -1
  const length = probe.int16(at)
  const end = at + 2 + Math.max(0, length)
  return length < -1 || end > probe.bytes.length ? -1 : end
}
