import { describe, expect, it } from 'vitest'
import { inRange, versionsOf } from '../schema/versions.ts'
import { listMessages } from './all-messages.ts'
import { getApi, listApis, stableVersion } from './apis.ts'
import { GROUPS } from './groups.ts'
import { getMessage, hasMessage } from './message-schemas.ts'
import { getRecordType, listRecordTypes } from './record-types.ts'
import { pinnedVersion } from '../testdata/pinned-versions.ts'

const api = (name: string) => {
  const found = getApi(name)
  if (!found) throw new Error(`no API ${name}`)
  return found
}

describe('the index of APIs', () => {
  it('lists every request by ascending key without gaps, with messages that exist and agree with it', () => {
    const requests = listMessages().filter(({ type }) => type === 'request')
    expect(
      listApis()
        .map(({ request }) => request)
        .sort(),
    ).toEqual(requests.map(({ name }) => name))
    expect(listApis().map(({ apiKey }) => apiKey)).toEqual(requests.map((_, key) => key))
    for (const { apiKey, request, response, versions, flexible } of listApis())
      for (const [name, type] of [
        [request, 'request'],
        [response, 'response'],
      ] as const)
        expect(getMessage(name)).toMatchObject({ apiKey, type, validVersions: versions, flexibleVersions: flexible })
  })

  it('finds an API by key, by name in any case, by message and by former name', () => {
    for (const each of listApis()) {
      expect(getApi(each.apiKey)).toBe(each)
      expect(getApi(each.name)).toBe(each)
    }
    expect(getApi('offsetDELETE')?.apiKey).toBe(47)
    expect(getApi('FetchRequest')?.apiKey).toBe(1)
    expect(getApi('ListClientMetricsResources')?.name).toBe('ListConfigResources')
    expect(getApi(listApis().length)).toBeUndefined()
    expect(getApi('Nothing')).toBeUndefined()
  })

  it('puts each API into one of the groups, and no group is empty', () => {
    const used = new Set(listApis().map(({ group }) => group))
    expect([...used].sort()).toEqual(GROUPS.map(({ id }) => id).sort())
  })

  it('knows which APIs brokers have removed, and has all versions that brokers support', () => {
    expect(
      listApis()
        .filter(({ brokerVersions }) => brokerVersions === null)
        .map(({ apiKey }) => apiKey),
    ).toEqual([4, 5, 6, 7])
    expect(api('Produce').brokerVersions).toEqual({ lo: 3, hi: api('Produce').versions.hi })
    for (const { brokerVersions, versions } of listApis())
      for (const version of versionsOf(brokerVersions)) expect(inRange(versions, version)).toBe(true)
  })
})

describe('the stable version', () => {
  const ahead = { versions: { lo: 0, hi: 99 }, latestVersionUnstable: false }

  it('does not move when the catalog is ahead of the releases', () => {
    for (const name of ['OffsetDelete', 'Produce', 'InitProducerId', 'LeaderAndIsr'])
      expect(stableVersion({ ...api(name), ...ahead }), name).toBe(stableVersion(api(name)))
  })

  it('comes from the catalog for an API that is in no release', () => {
    expect(stableVersion({ ...ahead, apiKey: 999 })).toBe(99)
    expect(stableVersion({ ...ahead, apiKey: 999, latestVersionUnstable: true })).toBe(98)
  })
})

describe('header versions', () => {
  const LAST_KEY_OF_4_4 = 94

  it('follow flexible versions, with the two exceptions', () => {
    for (const { apiKey, name, versions, flexible, requestHeaderVersion, responseHeaderVersion } of listApis())
      for (const version of versionsOf(versions)) {
        const flex = inRange(flexible, version)
        const oldest = name === 'ControlledShutdown' && version === 0
        const classic = oldest ? 0 : 1
        // Header v3 came after Kafka 4.4.
        const flexibleHeaders = version > pinnedVersion(api(name)) || apiKey > LAST_KEY_OF_4_4 ? [2, 3] : [2]
        expect(flex ? flexibleHeaders : [classic], `${name} request v${version}`).toContain(
          requestHeaderVersion(version),
        )
        expect(responseHeaderVersion(version), `${name} response v${version}`).toBe(
          flex && name !== 'ApiVersions' ? 1 : 0,
        )
      }
  })

  it('are those of the nearest version if the catalog does not have a version', () => {
    expect(api('LeaderAndIsr').requestHeaderVersion(99)).toBe(2)
    expect(api('ApiVersions').responseHeaderVersion(99)).toBe(0)
    expect(api('Fetch').requestHeaderVersion(-1)).toBe(1)
  })
})

describe('record types', () => {
  it('are all messages that are not a request, a response or a header', () => {
    const others = listMessages().filter(({ type }) => !['request', 'response', 'header'].includes(type))
    expect(others.length).toBeGreaterThan(0)
    expect(
      listRecordTypes()
        .map(({ name }) => name)
        .sort(),
    ).toEqual(others.map(({ name }) => name))
  })

  it('name messages that exist, keys and values pointing at each other', () => {
    for (const { name, value, key, valueByRecordType } of listRecordTypes()) {
      expect(hasMessage(name), name).toBe(true)
      if (value !== undefined) expect(getRecordType(value)?.key).toBe(name)
      if (key !== undefined) expect(hasMessage(key)).toBe(true)
      for (const target of Object.values(valueByRecordType ?? {})) expect(getRecordType(target)?.key).toBe(name)
    }
  })

  it('have the id of the schema where the schema has one', () => {
    expect(getRecordType('GroupMetadataKey')?.recordType).toBe(2)
    for (const { name, kind, recordType } of listRecordTypes())
      if (kind !== 'control') expect(getMessage(name).apiKey, name).toBe(recordType)
  })
})
