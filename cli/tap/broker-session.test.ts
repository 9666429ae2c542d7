import { once } from 'node:events'
import { type IncomingMessage, request } from 'node:http'
import { text } from 'node:stream/consumers'
import { expect, it, onTestFinished } from 'vitest'
import { API } from '../../codec/index.ts'
import { requestOf, startScriptedBroker } from '../testing/scripted-broker.ts'
import { servePage } from '../server/page-server.ts'
import { parseBrokerAddress } from '../broker/broker-address.ts'
import { startBrokerSession } from './broker-session.ts'

const REQUEST = requestOf('DescribeGroups', 0, { groups: ['billing'] })

async function start() {
  const broker = await startScriptedBroker()
  const credentials = { mechanism: 'PLAIN', username: 'private-name', password: 'private-password' } as const
  const session = startBrokerSession(
    { broker: parseBrokerAddress(broker.address), allowsWrites: false, timeoutMs: 1e6, credentials },
    () => undefined,
  )
  const page = await servePage({ site: '', port: 0, secret: 'token', query: 'broker', routes: session.routes })
  onTestFinished(async () => {
    session.close()
    await Promise.all([page.close(), broker.close()])
  })
  const call = async (route: string, body?: Buffer, headers = {}, signal?: AbortSignal) => {
    const options = { method: body ? 'POST' : 'GET', headers: { 'x-wirescope-secret': 'token', ...headers }, signal }
    const [response] = (await once(request(new URL(`live/${route}`, page.url), options).end(body), 'response')) as [
      IncomingMessage,
    ]
    return `${response.statusCode} ${await text(response)}`
  }
  return { broker, session, call }
}

it('sends only read-only requests, of its own page, to nodes of the cluster', async () => {
  const { broker, call } = await start()
  for (const headers of [{ 'x-wirescope-secret': 'wrong' }, { origin: 'http://other.test' }, { host: 'other.test' }])
    expect(await call('send', REQUEST, headers)).toBe('403 ')
  expect(await call('send')).toBe('404 ')
  expect(await call('send', requestOf('DeleteGroups', 0))).toContain('"outcome":"refused"')
  expect(await call('send?node=8', REQUEST)).toContain('no node 8')
  expect(await call(`send?node=${broker.address}`, REQUEST)).toContain('must be an integer')
  expect(broker.received).toEqual([])
  expect(await call('send?node=7', REQUEST)).toContain('"outcome":"response"')
})

it('keeps the login out of everything that the page gets', async () => {
  const { broker, session, call } = await start()
  const replies = [await call('cluster'), await call('send', REQUEST)]
  session.close()
  const conversation = await call('frames')
  expect(broker.lookups).toContain(API.SaslAuthenticate)
  expect(conversation).toContain('billing')
  expect(replies.join() + conversation).not.toContain('private')
})

it('closes the connection of a cancelled request, and uses a new one for the next', async () => {
  const { broker, call } = await start()
  const cancel = new AbortController()
  const closed = new Promise((resolve) => {
    broker.respond = (socket) => {
      socket.on('end', resolve)
      cancel.abort()
      return undefined
    }
  })
  await expect(call('send', REQUEST, {}, cancel.signal)).rejects.toThrow('aborted')
  await closed
  broker.respond = () => ({})
  expect(await call('send', REQUEST)).toContain('"outcome":"response"')
  expect(broker.received).toEqual([REQUEST, REQUEST])
})
