/** The broker keeps the promise of its ApiVersions response. */
import { viewOf } from '../../../bytes/byte-arrays.ts'
import { getApi } from '../../../catalog/apis.ts'
import { isVersionRefusal } from '../../../frame/response-spec.ts'
import { expectRefusal } from '../expectations/api-list.ts'
import { fail, Fault, skip } from '../outcomes.ts'
import { SOFTWARE } from '../session.ts'
import type { Check, Probe } from './check.ts'
import { OFFSET_FETCH_CHECK } from './coordinator-checks.ts'

const FUTURE_VERSION = 99
const VERSION_OFFSET = 6
const ERROR_CODE = { path: 'body.ErrorCode', start: 8, end: 10 }

/** The versions of which kcat on librdkafka 2.0 needs one, to produce and consume batches. */
const CLIENT_NEEDS = { Metadata: [0, 4], Produce: [3, 3], Fetch: [4, 4], ListOffsets: [0, 2] } as const

/** For each API, the faults by version. */
async function tryOtherVersions({ session, passed, repeat }: Probe): Promise<Map<string, Map<number, Fault>>> {
  const faults = new Map<string, Map<number, Fault>>()
  for (const check of [...passed.values(), ...(passed.has('commit') ? [OFFSET_FETCH_CHECK] : [])]) {
    const { api } = check
    if (api === undefined) continue
    for (const version of session.listVersions(api)) {
      const known = faults.get(api)
      // Each silence takes a whole timeout.
      const isHopeless = [...(known?.values() ?? [])].some(({ details }) => details.silence === 'timeout')
      if (version === session.versionOf(api) || known?.has(version) === true || isHopeless) continue
      const fault = await repeat(check, version)
      if (fault?.details.silence === 'unreachable' && faults.size > 0) return faults
      if (fault) faults.set(api, (known ?? new Map<number, Fault>()).set(version, fault))
    }
  }
  return faults
}

export const VERSION_CHECKS: readonly Check[] = [
  {
    id: 'unsupported-version',
    expected: 'A version of ApiVersions that is too new gets UNSUPPORTED_VERSION in v0, with the supported range.',
    after: ['api-versions'],
    async run({ session }) {
      // Some brokers parse the body before they refuse it, so it is complete.
      const newest = session.build('ApiVersions', SOFTWARE, getApi('ApiVersions')!.versions.hi)
      viewOf(newest.bytes).setInt16(VERSION_OFFSET, FUTURE_VERSION)
      const request = { ...newest, version: FUTURE_VERSION, name: `ApiVersions v${FUTURE_VERSION}` }
      const channel = await session.open()
      await channel.send([request])
      const response = await channel.readFrame(request, 'A broker responds to ApiVersions in any version (KIP-511).')
      if (!isVersionRefusal(request.apiKey, response))
        fail('ErrorCode is not 35 (UNSUPPORTED_VERSION).', {
          at: ERROR_CODE,
          cause: 'The version of the request is not checked.',
          exchange: { request: request.bytes, response },
        })
      expectRefusal(await session.judge(response, request), FUTURE_VERSION, session.warn)
    },
  },
  {
    id: 'versions',
    expected: 'Every advertised version works like the newest one.',
    after: ['api-versions'],
    unless: ['partitions'],
    async run(probe) {
      const faults = await tryOtherVersions(probe)
      const [first] = faults.values().next().value?.values() ?? []
      if (!first) return
      const names = [...faults].map(
        ([api, byVersion]) => `${api} v${[...byVersion.keys()].sort((a, b) => a - b).join(', v')}`,
      )
      const advice = 'A client may pick any advertised version, so advertise only those that work.'
      throw new Fault(`These do not: ${names.join('; ')}. ${first.message}`, {
        ...first.details,
        key: undefined,
        cause: `${first.details.cause ?? ''} ${advice}`.trim(),
      })
    },
  },
  {
    id: 'clients',
    expected: 'A broker with Produce or Fetch advertises what common clients need.',
    after: ['api-versions'],
    run({ session: { apis } }) {
      if (!apis.has('Produce') && !apis.has('Fetch')) skip('neither Produce nor Fetch is advertised')
      const lacking = Object.entries(CLIENT_NEEDS).flatMap(([api, [oldest, newest]]) => {
        const range = apis.get(api)
        if (!range) return api
        return range.min <= newest && range.max >= oldest
          ? []
          : `${api} v${newest}${oldest < newest ? ' or older' : ''}`
      })
      if (lacking.length > 0)
        fail(`ApiVersions does not list ${lacking.join(', ')}.`, {
          cause: 'Without that, kcat on librdkafka 2.0 cannot produce and consume batches.',
        })
      return Promise.resolve()
    },
  },
]
