/** Limits what brokers offer to versions whose brokers' addresses can be rewritten. */
import { API } from '../../catalog/api-keys.ts'
import { getApi } from '../../catalog/apis.ts'
import { apisNamingBrokers, responsePlan, isKnown } from './broker-plans.ts'
import { FieldReader, type ReadField } from './field-reader.ts'

/** UNSUPPORTED_VERSION: the answer to an ApiVersions request of a version that the broker does not know. It has the oldest form. */
const UNSUPPORTED = 35

/**
 * The body of an ApiVersions response with known versions only, for the APIs that name brokers. Undefined if the bytes are
 * something else.
 */
export function withKnownVersions(body: Uint8Array, version: number): Uint8Array | undefined {
  for (const form of [version, 0]) {
    const limited = isKnown(API.ApiVersions, form) ? limitedIn(body, form) : undefined
    if (limited) return limited
  }
  return undefined
}

function limitedIn(body: Uint8Array, version: number): Uint8Array | undefined {
  const limited = body.slice()
  let isRefusal = false
  /** The last two fields. */
  let [key, lowest]: (ReadField | undefined)[] = []
  const reader = new FieldReader([responsePlan(API.ApiVersions, version).tail], {
    field: (read) => {
      if (read.field.name === 'ErrorCode') isRefusal = read.value === UNSUPPORTED
      if (key?.field.name === 'ApiKey' && lowest && read.field.name === 'MaxVersion') {
        // After a refusal, the client asks again with the version that it finds here.
        const isLimited = apisNamingBrokers().has(key.value) || (isRefusal && key.value === API.ApiVersions)
        const newest = isLimited ? (getApi(key.value)?.versions.hi ?? read.value) : read.value
        // Where all that the broker offers is newer, its oldest version is left.
        const offered = Math.min(read.value, Math.max(lowest.value, newest))
        limited[read.start] = offered >> 8
        limited[read.start + 1] = offered & 0xff
      }
      ;[key, lowest] = [lowest, read]
    },
  })
  return reader.read(body) === body.length && reader.isDone ? limited : undefined
}
