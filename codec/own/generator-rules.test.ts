/** The warning for a schema that Kafka would not build. `e2e/kafka/generator.test.ts` confirms the same cases. */
import { expect, it } from 'vitest'
import { getKafkaMessage, listApis, loadDescriptions, parseSchema, schemaToJson } from '../index.ts'
import { DRAFT_CASES } from '../testdata/draft-cases.ts'
import { DRAFT } from '../testdata/own-schemas.ts'
import { compileMessages } from './compile-messages.ts'
import { readMessageFile } from './message-file.ts'

it.each(DRAFT_CASES)('uses a draft with $name, and warns only if Kafka would not build it', ({ files, rule }) => {
  const { used, problems } = compileMessages(files)
  expect(used).toHaveLength(2)
  if (rule === undefined) expect(problems).toEqual([])
  else expect(problems[0]).toMatchObject({ severity: 'warning', message: expect.stringContaining(rule) as string })
})

it.each([
  ['010', 1],
  ['07', 0],
  ['0x10', 0],
])('warns of the default %s only if Java reads another number', (text, count) => {
  const [request, response] = DRAFT_CASES.find(({ name }) => name === 'no flexible version')!.files
  const files = [{ ...request!, text: request!.text.replace('"int16"', `"int16", "default": "${text}"`) }, response!]
  const messages = compileMessages(files).problems.map(({ message }) => message)
  expect(messages).toEqual(Array(count).fill(expect.stringContaining('octal')))
})

it('gives a file one warning, with the line of the first rule', () => {
  const text = DRAFT.text.replace('"LagMs"', '"Lag_ms"')
  expect(compileMessages([{ ...DRAFT, text }]).problems).toMatchObject([
    { line: 13, message: expect.stringMatching(/Lag_ms may have only .* The file breaks 1 more rule\.$/) as string },
  ])
})

it('has no warning for the text that the editor begins with, for any API that Kafka still has', async () => {
  const words = await loadDescriptions()
  const messages = listApis().flatMap((api) => (api.brokerVersions ? [api.request, api.response] : []))
  const problems = messages.flatMap((name) => {
    const text = schemaToJson(getKafkaMessage(name), (path) => words.field(name, path))
    return readMessageFile({ name, text })!.findBuildProblems()
  })
  expect(problems).toEqual([])
})

it.each([
  ['int64', '9223372036854775807', '9223372036854775807'],
  ['int64', '-9223372036854775808', '-9223372036854775808'],
  ['float64', '1234567890123456.5', '1234567890123456.5'],
  ['float64', '1e3', '1000'],
  ['string', String.raw`"\"default\": 9223372036854775807"`, '"default": 9223372036854775807'],
])('reads the %s default %s exactly', (type, written, expected) => {
  const field = `{ "name": "A", "type": "${type}", "versions": "0+", "default" : /* the limit */ ${written} }`
  expect(parseSchema(`{ "name": "M", "type": "data", "fields": [${field}] }`).fields[0]!.default).toBe(expected)
})
