/** Recognises JSON that is no application's value but the body of a Kafka message, as the site copies it. */
import { EncodeError } from '../../bytes/encode-error.ts'
import { listKnownApis } from '../../catalog/apis.ts'
import { getMessage } from '../../catalog/message-schemas.ts'
import { parseExactJson } from '../../message/exact-json.ts'
import { fromKafkaJson, toKafkaJson } from '../../message/kafka-json.ts'
import type { MessageSchema, Value } from '../../schema/types.ts'

/** A message at the newest version that has exactly the fields of the JSON. */
export interface KafkaJsonFit {
  readonly name: string
  readonly side: 'request' | 'response'
  readonly apiKey: number
  readonly version: number
  readonly body: Value
}

const MAX_LENGTH = 1 << 20

/** All messages that JSON text fits, by API key. */
export function findKafkaJsonFits(text: string): KafkaJsonFit[] {
  const json = text.length <= MAX_LENGTH && /^\s*\{/.test(text) ? parse(text) : undefined
  const keys = Object.keys(json ?? {}).map((key) => key.toLowerCase())
  // A single number or string says too little.
  if (!json || (keys.length < 2 && typeof Object.values(json)[0] !== 'object')) return []
  return listKnownApis().flatMap((api) =>
    (['request', 'response'] as const).flatMap((side) => {
      const schema = getMessage(api[side])
      if (!keys.every((key) => schema.fields.some(({ name }) => name.toLowerCase() === key))) return []
      for (let version = api.versions.hi; version >= api.versions.lo; version--) {
        const body = readExactly(schema, version, json)
        if (body) return [{ name: schema.name, side, apiKey: api.apiKey, version, body }]
      }
      return []
    }),
  )
}

function parse(text: string): object | undefined {
  try {
    return parseExactJson(text) as object
  } catch {
    return undefined
  }
}

/** Undefined unless the version has the same members at every level, so that no default is added and nothing is dropped. */
function readExactly(schema: MessageSchema, version: number, json: object): Value | undefined {
  try {
    const body = fromKafkaJson(schema, version, json)
    return countMembers(toKafkaJson(schema, version, body)) === countMembers(json) ? body : undefined
  } catch (error) {
    if (error instanceof EncodeError) return undefined
    throw error
  }
}

const countMembers = (json: unknown): number =>
  typeof json === 'object' && json !== null
    ? Object.values(json).reduce((sum: number, member) => sum + 1 + countMembers(member), 0)
    : 0
