/** The matcher names the error codes as the real clients word them. KafkaJS is in scripts/wordings/. */
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { explainText } from '../../codec/explain/explain-text.ts'
import { readGoWordings, readJavaWordings, readLibrdkafkaWordings } from '../../scripts/wordings/client-wordings.mjs'
import { LIBRARIES } from '../../scripts/kafka/installed.mjs'

const wordings = [...readJavaWordings(join(LIBRARIES, '*')), ...readLibrdkafkaWordings(), ...readGoWordings()]

/** Alone, the first is more often the client's own timeout, and the second is an ordinary word. With their messages they count. */
const AMBIGUOUS = ['Caused by: org.apache.kafka.common.errors.TimeoutException', 'KafkaError{code=UNKNOWN}']

describe.each<[string, string, (wording: (typeof wordings)[number]) => string]>([
  ['java', 'its message', ({ text }) => `WARN [Producer clientId=a] failed: ${text}`],
  ['java', 'its name', ({ names }) => `WARN [Consumer clientId=a] {orders=${names[0]}}`],
  ['java', 'its class', ({ names }) => `Caused by: ${names[1]}`],
  ['librdkafka', 'its text', ({ text }) => `%3|1772443845.118|ERROR|a#producer-1| failed: ${text}`],
  ['librdkafka', 'its name', ({ names }) => `KafkaError{code=${names[0]}}`],
  ['sarama', 'its text', ({ text }) => `2026/01/02 10:00:00 kafka server: ${text}`],
  ['franz-go', 'its name and message', ({ names, text }) => `kgo: unable to commit: ${names[0]}: ${text}`],
])('%s', (client, what, print) => {
  // Some codes share their sentence with another code.
  const minShare = /name$|class$/.test(what) ? 1 : 0.95
  it(`${100 * minShare} % of the codes are named by ${what}, and none wrongly`, () => {
    const own = wordings.filter((wording) => wording.client === client)
    const results = own.map((wording) => ({ ...wording, found: explainText(print(wording)) }))
    const codesOf = ({ found }: (typeof results)[number]) => found?.answers.flatMap(({ code }) => code ?? []) ?? []
    expect(own.length).toBeGreaterThan(90)
    expect(results.filter((result) => codesOf(result).some((code) => code !== result.code))).toEqual([])
    const named = results.filter((result) => codesOf(result).length === 1 && result.found!.answers.length === 1)
    const unnamed = results.filter((result) => !named.includes(result)).map(print)
    const missed = unnamed.filter((text) => !AMBIGUOUS.includes(text))
    expect(1 - missed.length / own.length, missed.join('\n')).toBeGreaterThanOrEqual(minShare)
    expect(new Set(named.map(({ found }) => found!.client))).toEqual(new Set([client]))
  })
})
