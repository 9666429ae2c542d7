/** The broker keeps the promise of its ApiVersions response. */
import { viewOf } from '../../../bytes/byte-arrays.ts'
import { getApi } from '../../../catalog/apis.ts'
import { isVersionRefusal } from '../../../frame/response-spec.ts'
import { describeVersions } from '../describe-fault.ts'
import { expectRefusal } from '../expectations/api-list.ts'
import { blame, fail, Fault, skip } from '../outcomes.ts'
import { type Session, SOFTWARE } from '../session.ts'
import type { Check, Probe } from './check.ts'

const FUTURE_VERSION = 99
const VERSION_OFFSET = 6
const ERROR_CODE = { path: 'body.ErrorCode', start: 8, end: 10 }
/** The version of ApiVersions with which the Java client 4.4 opens each connection. */
const JAVA_VERSION = 5
const ANY = [0, Infinity] as const

interface ClientNeed {
  /** The need counts if one of these APIs is advertised. */
  readonly beside: readonly string[]
  /** By API, the versions of which the client needs one. */
  readonly ranges: Readonly<Record<string, readonly [oldest: number, newest: number]>>
  readonly harm: string
}

const CLIENT_NEEDS: readonly ClientNeed[] = [
  {
    beside: ['Produce', 'Fetch'],
    ranges: { ApiVersions: [0, 3], Metadata: [0, 4], Produce: [3, 3], Fetch: [4, 4], ListOffsets: [0, 2] },
    harm: 'kcat on librdkafka 2.0 cannot produce and consume batches',
  },
  {
    beside: ['Produce'],
    ranges: { InitProducerId: ANY },
    harm: 'the Java producer fails, unless enable.idempotence is set to false',
  },
  {
    beside: ['JoinGroup'],
    ranges: { FindCoordinator: ANY, SyncGroup: ANY, Heartbeat: ANY, OffsetCommit: ANY, OffsetFetch: ANY },
    harm: 'no consumer can subscribe to a topic',
  },
]

/** One report for each API, with the first fault and all versions that have one. */
export function reportVersions(session: Session, faults: readonly Fault[]): void {
  const advice = 'A client may pick any advertised version, so advertise only those that work.'
  for (const some of Map.groupBy(
    faults,
    ({ details }) => `${details.exchange?.request.api} ${details.isMild === true}`,
  ).values()) {
    const [{ message, details }] = some as [Fault]
    const requests = some.flatMap((fault) => fault.details.exchange?.request ?? [])
    const isOnlyOne = requests.every(({ name }) => name === requests[0]!.name)
    const actual = isOnlyOne ? message : `${message} Affected: ${describeVersions(requests)}.`
    session.warn(new Fault(actual, { ...details, cause: `${details.cause ?? ''} ${advice}`.trim() }))
  }
}

/** Adds to `faults`, which the caller reports even if the broker stops. */
async function tryOtherVersions({ session, repeat }: Probe, check: Check, faults: Fault[]): Promise<void> {
  const newest = session.versionOf(check.api!)
  for (const version of session.listVersions(check.api!)) {
    const isBlamed = ({ details: { exchange } }: Fault): boolean =>
      exchange?.request.name === `${check.api!} v${version}`
    if (version === newest || faults.some(isBlamed)) continue
    const fault = await repeat(check, version)
    if (!fault) continue
    if (fault.details.silence === 'unreachable') throw fault
    const control = await repeat(check, newest)
    // The version is not to blame if the newest one now fails too.
    if (control && control.details.silence !== 'unreachable') return
    faults.push(fault)
    if (control) throw control
    // Each silence takes a whole timeout.
    if (fault.details.silence === 'timeout') return
  }
}

export function createVersionsCheck(checks: readonly Check[]): Check {
  const repeated = checks.filter(({ api }) => api !== undefined)
  return {
    id: 'versions',
    expected: 'Every advertised version works like the newest one.',
    after: ['api-versions'],
    uses: repeated.map(({ id }) => id),
    unless: ['partitions'],
    async run(probe) {
      const faults: Fault[] = []
      try {
        for (const check of repeated) if (probe.usable.has(check.id)) await tryOtherVersions(probe, check, faults)
      } finally {
        reportVersions(probe.session, faults)
      }
    },
  }
}

async function expectTooNew(session: Session): Promise<void> {
  // Some brokers parse the body before they refuse it, so it is complete.
  const newest = session.build('ApiVersions', SOFTWARE, { version: getApi('ApiVersions')!.versions.hi })
  viewOf(newest.bytes).setInt16(VERSION_OFFSET, FUTURE_VERSION)
  const name = `ApiVersions v${FUTURE_VERSION}`
  const request = { ...newest, version: FUTURE_VERSION, name, description: name }
  const channel = await session.open()
  await channel.send([request])
  const response = await channel.readFrame(request)
  if (!isVersionRefusal(request.apiKey, response))
    fail('ErrorCode is not 35 (UNSUPPORTED_VERSION).', {
      at: ERROR_CODE,
      cause: 'The version of the request is not checked.',
      exchange: { request, response },
    })
  expectRefusal(await session.judge(response, request), FUTURE_VERSION, session.warn)
}

export const UNSUPPORTED_VERSION_CHECK: Check = {
  id: 'unsupported-version',
  expected: 'A version of ApiVersions that is too new gets UNSUPPORTED_VERSION in v0, with the supported range.',
  after: ['api-versions'],
  run({ session }) {
    const harm =
      (session.apis.get('ApiVersions')?.max ?? 0) < JAVA_VERSION
        ? `The Java client 4.4 opens each connection with ApiVersions v${JAVA_VERSION}, which is too new for this broker, so it needs that refusal to connect.`
        : 'A client that is newer than the broker needs that refusal to connect (KIP-511).'
    return expectTooNew(session).catch(blame(harm))
  },
}

export const CLIENTS_CHECK: Check = {
  id: 'clients',
  expected: 'A broker with Produce or Fetch advertises what common clients need.',
  after: ['api-versions'],
  run({ session: { apis, apiList, warn } }) {
    if (!apis.has('Produce') && !apis.has('Fetch')) skip('neither Produce nor Fetch is advertised')
    for (const { beside, ranges, harm } of CLIENT_NEEDS) {
      const lacking = Object.entries(ranges).flatMap(([api, [oldest, newest]]) => {
        const range = apis.get(api)
        // `api-versions` reports a list without itself.
        if (!range) return api === 'ApiVersions' ? [] : api
        return range.min <= newest && range.max >= oldest
          ? []
          : `${api} v${newest}${oldest < newest ? ' or older' : ''}`
      })
      if (lacking.length > 0 && beside.some((api) => apis.has(api)))
        warn(
          new Fault(`ApiVersions does not list ${lacking.join(', ')}.`, {
            at: apiList!.get('ApiKeys'),
            cause: `Without that, ${harm}.`,
          }),
        )
    }
    return Promise.resolve()
  },
}
