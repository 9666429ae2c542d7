/** Which responses name brokers, by their schemas, and how they are read. */
import { getApi, listKnownApis } from '../../catalog/apis.ts'
import { headerVersionOf, messageOf, resolveHeader } from '../../frame/header.ts'
import { resolveMessage } from '../../schema/resolve.ts'
import type { ResolvedField, ResolvedMessage, ResolvedStruct, ResolvedType } from '../../schema/types.ts'
import { perCatalog } from '../../catalog/own-catalog.ts'
import { API } from '../../catalog/api-keys.ts'

/** A response in two parts: only the second one names brokers, and it never has records. */
export interface ResponsePlan {
  readonly front: readonly ResolvedStruct[]
  readonly tail: ResolvedStruct
}

/** Whether three fields that follow each other name a broker. Controllers have ports of type uint16, or are named as leaders. */
export const isBroker = (id?: ResolvedField, host?: ResolvedField, port?: ResolvedField): boolean =>
  port?.name === 'Port' &&
  port.type.kind === 'int32' &&
  host?.name === 'Host' &&
  /^(Node|Broker)Id$/.test(id?.name ?? '')

/** Whether a struct at any depth has the address of a broker. */
const namesBrokers = ({ fields, tagged }: ResolvedStruct): boolean =>
  fields.some((field, i) => isBroker(fields[i - 2], fields[i - 1], field)) ||
  [...fields, ...tagged].some(({ type }) => hasBrokers(type))

function hasBrokers(type: ResolvedType): boolean {
  return type.kind === 'array' ? hasBrokers(type.element) : type.kind === 'struct' && namesBrokers(type.struct)
}

function hasRecords(type: ResolvedType): boolean {
  if (type.kind === 'array') return hasRecords(type.element)
  return (
    type.kind === 'records' || (type.kind === 'struct' && type.struct.fields.some((field) => hasRecords(field.type)))
  )
}

/** Whether the tap reads this field of a message by its name. */
export function isForwardingField({ name }: ResolvedField, message: ResolvedMessage): boolean {
  if (message.schema.name === 'ProduceRequest') return name === 'Acks'
  if (message.schema.type !== 'response') return false
  if (message.schema.apiKey === API.ApiVersions) return ['ErrorCode', 'ApiKey', 'MaxVersion'].includes(name)
  return namesBrokers(message) && ['NodeId', 'BrokerId', 'Host', 'Port'].includes(name)
}

/** The keys of the APIs that name brokers at their newest version. */
export const apisNamingBrokers = perCatalog(
  (): ReadonlySet<number> =>
    new Set(
      listKnownApis()
        .filter((api) => namesBrokers(resolveMessage(messageOf(api, 'response'), api.versions.hi)))
        .map(({ apiKey }) => apiKey),
    ),
)

const getPlans = perCatalog(() => new Map<number, ResponsePlan | undefined>())

/** Undefined if the response names no brokers at this version, or if the version is not known. */
export function brokerPlan(apiKey: number, version: number): ResponsePlan | undefined {
  if (!isKnownVersion(apiKey, version)) return undefined
  const [plans, id] = [getPlans(), (apiKey << 16) | version]
  if (!plans.has(id)) {
    const plan = responsePlan(apiKey, version)
    plans.set(id, namesBrokers(plan.tail) ? plan : undefined)
  }
  return plans.get(id)
}

/** Whether the catalog has this version of an API. */
export function isKnownVersion(apiKey: number, version: number): boolean {
  const versions = getApi(apiKey)?.versions
  return versions !== undefined && version >= versions.lo && version <= versions.hi
}

/** The catalog must have this version. */
export function responsePlan(apiKey: number, version: number): ResponsePlan {
  const api = getApi(apiKey)!
  const message = resolveMessage(messageOf(api, 'response'), version)
  const [before, tail] = splitStruct(message, message.fields.findLastIndex(({ type }) => hasRecords(type)) + 1)
  return { front: [resolveHeader('response', headerVersionOf(api, 'response', version)), before], tail }
}

/** The first fields of a struct, and the rest of it. */
export function splitStruct(struct: ResolvedStruct, count: number): readonly [ResolvedStruct, ResolvedStruct] {
  const { name, fields } = struct
  return [
    { name, fields: fields.slice(0, count), tagged: [], flexible: false },
    { ...struct, fields: fields.slice(count) },
  ]
}
