/** Turns what a run has seen into the parts of its report. */
import { API } from '../../catalog/api-keys.ts'
import { diagnose } from '../../diagnose/diagnose.ts'
import { decodeAs } from '../../frame/decode.ts'
import { responseSpec } from '../../frame/response-spec.ts'
import { findSecrets, maskBytes } from '../../layout/secrets.ts'
import { Field } from '../../rules/field.ts'
import { findExcessFields } from '../send/response-limit.ts'
import type { Fault } from './outcomes.ts'
import type { Session } from './session.ts'
import type { Deviation, Exchange, Place, UncheckedRange } from './types.ts'

function placeOf(at: Field | Place | undefined): Place | undefined {
  if (!(at instanceof Field)) return at && { path: at.path, start: at.start, end: at.end }
  const { layout, row } = at
  return row < 0 ? undefined : { path: layout.path(row), start: layout.start(row), end: layout.end(row) }
}

/** Requests have no secrets. A response can, such as a config's value, and in a broken one only the diagnosis finds them. */
function maskExchange(exchange: Exchange): Exchange {
  const { request, response } = exchange
  if (!response || request.apiKey === API.ApiVersions) return exchange
  const spec = responseSpec(request, response)
  if (findExcessFields(response, spec) !== undefined) return { request }
  const secrets = [decodeAs(response, spec), diagnose(response, spec).layout].flatMap((layout) => findSecrets(layout))
  return { ...exchange, response: maskBytes(response, secrets) }
}

export function describeFault({ message, details }: Fault, expected: string, keepsOthersRecords = false): Deviation {
  const { at, cause, exchange, isMild } = details
  const isShown = keepsOthersRecords || (exchange?.owner ?? 'own') === 'own'
  return {
    status: isMild === true ? 'warning' : 'failed',
    expected: details.expected ?? expected,
    sent: exchange?.request.description,
    actual: message,
    cause,
    place: placeOf(at),
    exchange: exchange && isShown ? maskExchange(exchange) : undefined,
  }
}

/** `Fetch v4, v5; Metadata v12`. */
export function describeVersions(requests: Session['sent']): string {
  const describe = ([api, some]: [string, Session['sent']]): string =>
    `${api} v${[...new Set(some.map(({ version }) => version))].sort((a, b) => a - b).join(', v')}`
  return [...Map.groupBy(requests, ({ api }) => api)].map(describe).join('; ')
}

export function listUnchecked({ apis, sent }: Session): UncheckedRange[] {
  return [...apis].flatMap(([api, { min, max }]) => {
    const tried = sent.flatMap((one) =>
      one.api === api && one.version >= min && one.version <= max ? one.version : [],
    )
    if (tried.length === 0) return { api, minVersion: min, maxVersion: max, isWhole: true }
    const bounds = [min - 1, ...new Set(tried), max + 1].sort((a, b) => a - b)
    return bounds
      .slice(1)
      .map((next, i) => ({ api, minVersion: bounds[i]! + 1, maxVersion: next - 1, isWhole: false }))
      .filter(({ minVersion, maxVersion }) => minVersion <= maxVersion)
  })
}
