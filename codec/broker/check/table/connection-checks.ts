/** Frames, ApiVersions, and how the broker reads its connections. */
import { apiName } from '../../../catalog/api-keys.ts'
import { isVersionRefusal } from '../../../frame/response-spec.ts'
import { expectApiList } from '../expectations/api-list.ts'
import { blame, toGuess } from '../outcomes.ts'
import { SOFTWARE } from '../session.ts'
import type { Check } from './check.ts'

const LINGER_MS = 100
/** Inside the size, inside the header, and before the last byte. */
const CUTS = [2, 9, -1]

export const CONNECTION_CHECKS: readonly Check[] = [
  {
    id: 'frame',
    expected: 'A response has its size and the correlation id of its request.',
    async run({ session }) {
      const [channel, request] = [await session.open(), session.buildApiVersions()]
      await channel.send([request])
      const response = await channel.readFrame(request, undefined, LINGER_MS)
      // A client that is refused can always fall back to v0. `unsupported-version` judges a refusal.
      if (isVersionRefusal(request.apiKey, response)) session.apiVersionsVersion = 0
    },
  },
  {
    id: 'api-versions',
    expected: 'ApiVersions lists the supported APIs and their versions.',
    after: ['frame'],
    api: 'ApiVersions',
    async run({ session }, version) {
      const reply = await session.call('ApiVersions', SOFTWARE, { version })
      expectApiList(reply, session.warn)
      if (version !== undefined) return
      session.apiList = reply
      for (const api of reply.get('ApiKeys').elements)
        session.apis.set(apiName(api.get('ApiKey').number), {
          min: api.get('MinVersion').number,
          max: api.get('MaxVersion').number,
        })
      if (session.apiVersionsVersion === 0)
        session.apiVersionsVersion = Math.max(0, Math.min(3, session.apis.get('ApiVersions')?.max ?? 0))
    },
  },
  {
    id: 'same-connection',
    expected: 'A connection stays open for further requests.',
    after: ['api-versions'],
    async run({ session }) {
      const channel = await session.open()
      const ifSilent = 'Only the first request of a connection is served. Read in a loop.'
      for (let i = 0; i < 3; i++)
        await session.ask(channel, session.buildApiVersions(`as request ${i + 1} of a connection`), ifSilent)
    },
  },
  {
    id: 'split',
    expected: 'A request that arrives in pieces is read whole.',
    after: ['api-versions'],
    async run({ session }) {
      const [channel, request] = [await session.open(), session.buildApiVersions('in four pieces')]
      await channel.send([request], CUTS)
      await session
        .read(channel, request)
        .catch(
          blame(toGuess('One read has returned a part of a frame, or of its size. Read until the frame is complete.')),
        )
    },
  },
  {
    id: 'joined',
    expected: 'Three requests in one write get three responses.',
    after: ['same-connection'],
    unless: ['split'],
    async run({ session }) {
      const [channel, requests] = [
        await session.open(),
        [1, 2, 3].map((n) => session.buildApiVersions(`as request ${n} of three in one write`)),
      ]
      await channel.send(requests)
      for (const request of requests)
        await session.read(channel, request, 'One read can return several frames. Keep the bytes that follow a frame.')
    },
  },
  {
    id: 'connections',
    expected: 'Several connections are served at the same time.',
    after: ['api-versions'],
    async run({ session, passed }) {
      await session.ask(await session.open(), session.buildApiVersions())
      await session.ask(
        await session.open(),
        session.buildApiVersions('on a second connection'),
        'A second connection waits until the first one closes.',
      )
      session.sharesConnections = passed.has('same-connection')
    },
  },
]
