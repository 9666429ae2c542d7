import { afterEach, expect, test, vi } from 'vitest'
import { decodeFrame, encodeFrame, getApi, maskSecrets, utf8Encode } from '../../../codec/index.ts'
import { storedDocuments } from '../../features/recent/site-storage.ts'
import { createExchange } from './exchange.ts'
import { restoreExchange } from './stored-exchange.ts'

const api = getApi('SaslAuthenticate')!
const login = (user: string) =>
  encodeFrame({ side: 'request', apiKey: api.apiKey, version: 2, body: { authBytes: utf8Encode(`\0${user}\0secret`) } })
const masked = (user: string) => maskSecrets(decodeFrame(login(user)))

afterEach(() => vi.restoreAllMocks())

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
