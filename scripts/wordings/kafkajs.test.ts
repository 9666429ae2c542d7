/** The matcher names the error codes as KafkaJS words them. The other clients are in e2e/kafka/wordings.test.ts. */
import { expect, it } from 'vitest'
import { explainText } from '../../codec/explain/explain-text.ts'
import { readKafkaJsWordings } from './client-wordings.mjs'

it.each<[string, (text: string) => string]>([
  ['in its log', (text) => JSON.stringify({ level: 'ERROR', logger: 'kafkajs', error: text, correlationId: 4 })],
  ['alone', (text) => text],
  ['wrapped by a terminal', (text) => `KafkaJSProtocolError: ${text.replace(/(.{30}) /g, '$1\r\n  ')}`],
])('nearly all codes are named by their message %s, and none wrongly', (_, print) => {
  const wordings = readKafkaJsWordings()
  const found = wordings.map(({ code, text }) => [code, explainText(print(text))?.answers.map((answer) => answer.code)])
  expect(found.filter(([code, codes]) => codes && String(codes) !== String(code))).toEqual([])
  expect(found.filter(([, codes]) => codes).length / wordings.length).toBeGreaterThanOrEqual(0.95)
})
