/** Kafka's generator builds exactly the drafts that get no warning, and their classes write the same bytes. */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { encodeMessage, hexEncode, parseSchema, sampleValue, toKafkaJson, versionsOf } from '../../codec/index.ts'
import { compileMessages } from '../../codec/own/compile-messages.ts'
import { DRAFT_CASES, type DraftCase } from '../../codec/testdata/draft-cases.ts'
import { CACHE, javaArguments, LIBRARIES } from '../../scripts/kafka/installed.mjs'

/** The newest on Maven Central, which has none of Kafka 4.4. */
const GENERATOR_VERSION = '4.3.1'

/** The generated classes need the client library of the same release. */
function download(name: 'generator' | 'kafka-clients'): string {
  const jar = join(CACHE, `${name}-${GENERATOR_VERSION}.jar`)
  const artifact = `-Dartifact=org.apache.kafka:${name}:${GENERATOR_VERSION}`
  if (!existsSync(jar)) execFileSync('mvn', ['-B', '-q', 'dependency:copy', artifact, `-DoutputDirectory=${CACHE}`])
  return jar
}

const listSamples = ({ files }: DraftCase) =>
  files.flatMap(({ text }) => {
    const schema = parseSchema(text)
    return versionsOf(schema.validVersions).map((version) => {
      const value = sampleValue(schema, version, 'populated')
      const json = JSON.stringify(toKafkaJson(schema, version, value))
      return { file: `${schema.name}.${version}.json`, json, hex: hexEncode(encodeMessage(schema, version, value)) }
    })
  })

const root = mkdtempSync(join(tmpdir(), 'wirescope-drafts-'))
const results = new Map<string, readonly string[]>()

beforeAll(() => {
  for (const draft of DRAFT_CASES) {
    const folder = join(root, draft.name)
    mkdirSync(join(folder, 'schemas'), { recursive: true })
    for (const { name, text } of draft.files) writeFileSync(join(folder, 'schemas', name), text)
    if (draft.rule === undefined)
      for (const { file, json } of listSamples(draft)) writeFileSync(join(folder, file), json)
  }
  const classPath = [download('generator'), download('kafka-clients'), join(LIBRARIES, '*')].join(delimiter)
  const output = execFileSync('java', [...javaArguments('Generator.java', ['-cp', classPath]), root], {
    encoding: 'utf8',
  })
  for (const [name = '', ...result] of output.split('\n').map((line) => line.split('\t'))) results.set(name, result)
}, 600_000)

afterAll(() => rmSync(root, { recursive: true }))

it.each(DRAFT_CASES)('agrees on $name', (draft) => {
  const [verdict, detail] = results.get(draft.name)!
  const isWarned = compileMessages(draft.files).problems.some(({ message }) => message.includes('would not build'))
  expect(verdict, detail).toBe(isWarned ? 'refused' : 'built')
  if (!isWarned) expect(detail!.split(' ')).toEqual(listSamples(draft).map(({ hex }) => hex))
})
