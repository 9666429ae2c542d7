/**
 * No file can unmask a secret of one of Kafka's APIs. Three things see to that, all by API key: such a message keeps
 * Kafka's name, by which masking knows it; the file must keep the fields by which secrets are found; and what Kafka's
 * schema masks in the same bytes stays masked (`nested/secrets/kafka-reading.ts`).
 */
import { API } from '../catalog/api-keys.ts'
import type { ApiInfo } from '../catalog/apis.ts'
import { TOPIC_FIELDS } from '../nested/secrets/record-rows.ts'
import { SECRET_PLACES } from '../nested/secrets/secret-fields.ts'
import { SchemaError } from '../schema/schema-error.ts'
import type { ResolvedMessage } from '../schema/types.ts'
import { kindOf, listFields, type PlacedField } from './layouts.ts'

const CONFIG_FIELDS = ['ResourceType', 'Configs', 'Name', 'Value', 'IsSensitive']

/** What a field means to masking, whatever the structs around it are called; undefined if nothing. */
function roleOf(api: ApiInfo, message: string, { field, path }: PlacedField): string | undefined {
  const { fields = [], configs, hasRecords } = SECRET_PLACES.get(message) ?? {}
  const { name, type, tag } = field
  const place = `${path.length} ${tag}`
  if (hasRecords && type.kind === 'records') return `records ${place}`
  // A version names a topic by one of several fields.
  if (hasRecords && TOPIC_FIELDS.has(name))
    return `topic ${place} ${type.kind === (name === 'TopicId' ? 'uuid' : 'string')}`
  const ofRequest = SECRET_PLACES.get(api.request)
  const mayEcho = name.endsWith('ErrorMessage') && Boolean(ofRequest?.fields ?? ofRequest?.configs)
  const isForwarded = api.apiKey === API.Envelope && name.endsWith('Data')
  const isConfig = configs !== undefined && CONFIG_FIELDS.includes(name)
  return fields.includes(name) || isConfig || isForwarded || mayEcho ? `${name} ${kindOf(type)} ${place}` : undefined
}

/** Whether masking looks at this field of a user's version of `kafka`. */
export const isSecretField = (api: ApiInfo, kafka: ResolvedMessage, placed: PlacedField): boolean =>
  roleOf(api, kafka.schema.name, placed) !== undefined

/** Throws SchemaError unless `own` has the fields that masking needs, in Kafka's order and no others like them. */
export function checkSecretFields(api: ApiInfo, own: ResolvedMessage, kafka: ResolvedMessage): void {
  const listRoles = (message: ResolvedMessage) =>
    listFields(message)
      .map((placed) => ({ ...placed, role: roleOf(api, kafka.schema.name, placed) }))
      .filter(({ role }) => role !== undefined)
  const [kept, needed] = [listRoles(own), listRoles(kafka)]
  const lost = needed.find(({ role }, at) => role !== kept[at]?.role)
  const refuse = ({ path }: PlacedField, rule: string): never => {
    const reason = `${api.name} can hold secrets, and masking finds them by this field. So version ${own.version} ${rule}`
    throw new SchemaError([own.schema.name, ...path].join('.'), reason)
  }
  if (lost) refuse(lost, `must keep its name, its place and its type ${lost.field.schema.type}`)
  if (kept.length > needed.length) refuse(kept[needed.length]!, 'must not have it here')
}
