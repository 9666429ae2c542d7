/** The confirmation before a write that breaks a broker's rule. */
import { expect, it } from 'vitest'
import { encodeFrame, getApi, type StructValue } from '../../../codec/index.ts'
import { brokerStore } from '../../document/broker-store.ts'
import { confirmSend } from './confirm-send.ts'

const request = (api: string, version: number, body: StructValue): Uint8Array =>
  encodeFrame({ side: 'request', apiKey: getApi(api)!.apiKey, version, body })

const createTopic = (name: string): Uint8Array =>
  request('CreateTopics', 7, { topics: [{ name, numPartitions: 1, replicationFactor: 1 }], timeoutMs: 1000 })

it('asks before a write that breaks a rule, and sends it only if confirmed', async () => {
  for (const isConfirmed of [false, true]) {
    const isSent = confirmSend(createTopic('my orders'))
    const { confirmation } = brokerStore.getState()
    expect(confirmation?.rejection).toContain('INVALID_TOPIC_EXCEPTION')
    confirmation!.respond(isConfirmed)
    expect(await isSent).toBe(isConfirmed)
  }
})

it('keeps the targets of a request that deletes', async () => {
  const isSent = confirmSend(request('DeleteTopics', 5, { topicNames: ['a', 'a'], timeoutMs: 1000 }))
  const { confirmation } = brokerStore.getState()
  expect(confirmation).toMatchObject({ action: 'Delete topics', targets: ['a', 'a'] })
  expect(confirmation?.rejection).toContain('only once')
  confirmation!.respond(false)
  expect(await isSent).toBe(false)
})

it('does not ask about a sound write, or about a read that breaks a rule', async () => {
  expect(await confirmSend(createTopic('orders'))).toBe(true)
  expect(await confirmSend(request('FindCoordinator', 3, { key: 'a', keyType: 9 }))).toBe(true)
})
