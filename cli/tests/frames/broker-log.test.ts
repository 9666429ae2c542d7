import { expect, it } from 'vitest'
import { runWith } from '../../testing/fake-io.ts'

it.each([2, 8, 9])(
  'names client and topic of Produce v%i in a "Handling request" line, and misses no response',
  async (version) => {
    const line = `TRACE [KafkaApi-1] Handling request:RequestHeader(apiKey=PRODUCE, apiVersion=${version}, clientId=tide-2, correlationId=5) -- {acks=-1,timeout=30000,partitionSizes=[tides-0=78]} from connection 10.0.0.1:9092-10.0.0.2:51234-3;securityProtocol:PLAINTEXT`
    const { out } = await runWith(['frames'], line)
    expect(out).toMatch(/^10\.0\.0\.2:51234 → 10\.0\.0\.1:9092 +tide-2 +Produce v\d .* tides\n$/)
    expect(out).not.toContain('no response')
    expect((await runWith(['frames', '--filter', 'unanswered'], line)).out).toBe('')
  },
)
