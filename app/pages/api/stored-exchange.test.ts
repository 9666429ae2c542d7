import { afterEach, describe, expect, it, test, vi } from 'vitest'
import { decodeFrame, encodeFrame, getApi, maskSecrets, utf8Encode } from '../../../codec/index.ts'
import { storedDocuments } from '../../features/recent/site-storage.ts'
import { createExchange } from './exchange.ts'
import {
  fragmentChecksum,
  isUpToDate,
  parseStoredExchange,
  restoreExchange,
  type StoredExchange,
} from './stored-exchange.ts'

const api = getApi('SaslAuthenticate')!
const login = (user: string) =>
  encodeFrame({ side: 'request', apiKey: api.apiKey, version: 2, body: { authBytes: utf8Encode(`\0${user}\0secret`) } })
const masked = (user: string) => maskSecrets(decodeFrame(login(user)))

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

test.each([
  ['wins over its own masked URL', masked('alice'), login('alice')],
  ['yields to a URL with other bytes', masked('carol'), masked('carol')],
])('a secret that an earlier release stored %s', async (_, inUrl, expected) => {
  const content = { version: 2, addressed: 0, request: { bytes: login('alice'), formats: new Map() } }
  vi.spyOn(storedDocuments, 'read').mockResolvedValue({ info: { changedAt: 1 }, content } as never)
  const exchange = createExchange(api, 2)
  exchange.request.replace({ bytes: inUrl })
  await restoreExchange(
    exchange,
    { id: 0, document: 'old', isReturn: true, route: { page: 'api', api }, handover: {} },
    '#1.masked',
  )
  expect(exchange.request.store.getState().bytes).toEqual(expected)
})

const SIDE = { bytes: Uint8Array.of(1), formats: new Map([['body.Data', 'json']]) }
const stored = (hash: string): StoredExchange => ({ version: 3, addressed: fragmentChecksum(hash), request: SIDE })

/** The storage has alice at revision 5, and the history entry has carol. */
async function restoreEntry(revision: number, tabRevision: number, hash = '#1.carol') {
  vi.stubGlobal('sessionStorage', { getItem: () => String(tabRevision) })
  const content = { version: 2, revision: 5, request: { bytes: login('alice'), formats: new Map() } }
  vi.spyOn(storedDocuments, 'read').mockResolvedValue({ info: { changedAt: 1 }, content } as never)
  const exchange = createExchange(api, 2)
  exchange.request.replace({ bytes: login('carol') })
  exchange.store.setState({ revision })
  const visit = { id: 0, document: 'one', isReturn: true, route: { page: 'api', api }, handover: {} } as const
  const restored = await restoreExchange(exchange, visit, hash)
  return { restored, bytes: exchange.request.store.getState().bytes, revision: exchange.store.getState().revision }
}

test.each([
  ['wins over an older entry', 4, 'alice', false],
  ['wins over an entry of an earlier release', 0, 'alice', false],
  ['is brought up to a newer entry', 6, 'carol', true],
])('a stored revision %s', async (_, revision, user, isBehind) => {
  expect(await restoreEntry(revision, 5)).toEqual({
    restored: { changedAt: 1, isBehind },
    bytes: login(user),
    revision: Math.max(5, revision),
  })
})

test('a revision of another tab replaces only an entry without bytes', async () => {
  expect(await restoreEntry(4, 4)).toEqual({ restored: undefined, bytes: login('carol'), revision: 4 })
  expect(await restoreEntry(0, 0, '')).toMatchObject({ bytes: login('alice'), revision: 5 })
})

describe('whether the storage of release 1.3.0 or the URL shows the page as it was left', () => {
  it('the storage does where the URL has no bytes, since they were too many for it', () => {
    expect(isUpToDate(stored('#1.older'), '')).toBe(true)
    expect(isUpToDate(stored(''), '#')).toBe(true)
  })

  it('the storage does where it was written when the URL had the same bytes: the last edit is not in the URL', () => {
    expect(isUpToDate(stored('#1.same'), '#1.same')).toBe(true)
  })

  it('the URL does where it has other bytes than when the storage was written', () => {
    expect(isUpToDate(stored('#1.older'), '#1.newer')).toBe(false)
    expect(isUpToDate(stored(''), '#1.newer')).toBe(false)
  })
})

describe('a stored exchange', () => {
  const api = { versions: { lo: 2, hi: 5 } }

  it('is read as it was written', () => {
    const content = stored('')
    expect(parseStoredExchange(structuredClone(content), api)).toEqual(content)
    expect(parseStoredExchange({ version: 2, addressed: 0 }, api)).toEqual({ version: 2, addressed: 0 })
  })

  it('is nothing where another release wrote something else, or a version that the API does not have', () => {
    for (const content of [null, undefined, 'text', 7, {}, { version: 1 }, { version: 6 }, { version: 'x' }])
      expect(parseStoredExchange(content, api)).toBeUndefined()
    expect(parseStoredExchange({ version: 3, request: { bytes: [1], formats: new Map() } }, api)).toBeUndefined()
    expect(parseStoredExchange({ version: 3, response: { bytes: Uint8Array.of(1) } }, api)).toBeUndefined()
  })
})
