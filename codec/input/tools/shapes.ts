/** Where each tool prints the parts of a record. The first shape that an object has is its shape. */
import type { InputForm } from '../parsed-input.ts'

/** How a string holds bytes. `typed` is the REST proxy's `{"type": "BINARY", "data": …}`. */
export type PrintedEncoding = 'text' | 'latin1' | 'base64' | 'typed'

export interface RecordShape {
  readonly form: InputForm
  /** The class that prints it. JSON has none. */
  readonly name?: string
  /** The members that identify it. */
  readonly needs: readonly string[]
  /** The member of the enclosing object that it must be in. */
  readonly parent?: string
  readonly encoding: PrintedEncoding
  /** Whether a null key or value is left out. Otherwise an absent one is unknown. */
  readonly omitsNull?: boolean
  /** Names of members that differ from `USUAL_MEMBERS`. */
  readonly members?: Partial<Record<keyof typeof USUAL_MEMBERS, string>>
}

export const USUAL_MEMBERS = {
  topic: 'topic',
  partition: 'partition',
  offset: 'offset',
  timestamp: 'timestamp',
  key: 'key',
  value: 'value',
  headers: 'headers',
  keySize: 'serialized_key_size',
  valueSize: 'serialized_value_size',
}

const KCAT = { needs: ['topic', 'partition', 'offset', 'payload'], members: { timestamp: 'ts', value: 'payload' } }
const REST_V3 = {
  encoding: 'typed',
  omitsNull: true,
  members: { topic: 'topic_name', partition: 'partition_id' },
} as const
const CONSUMED = ['partition', 'offset', 'value']

export const SHAPES: readonly RecordShape[] = [
  { form: 'python-record', name: 'ConsumerRecord', needs: ['topic', 'value'], encoding: 'text' },
  { form: 'java-record', name: 'java', needs: ['value'], encoding: 'text' },
  { form: 'console-consumer', name: 'console', needs: [], encoding: 'text' },
  { form: 'kcat-json', ...KCAT, encoding: 'text' },
  { form: 'kcat-json-latin1', ...KCAT, encoding: 'latin1' },
  { form: 'lambda-event', needs: ['topic', 'offset', 'timestampType'], encoding: 'base64', omitsNull: true },
  // A v3 produce request.
  { form: 'rest-proxy', needs: ['value.type', 'value.data'], ...REST_V3 },
  { form: 'rest-proxy', needs: ['key.type', 'key.data'], ...REST_V3 },
  // A v2 consumer's records and a v2 produce request, in the binary format and then in the others.
  { form: 'rest-proxy', needs: CONSUMED, encoding: 'base64' },
  { form: 'rest-proxy', needs: ['value'], parent: 'records', encoding: 'base64', omitsNull: true },
  { form: 'json-records', needs: CONSUMED, encoding: 'text' },
]

export const TOOL_FORMS: readonly InputForm[] = [...new Set(SHAPES.map(({ form }) => form))]
