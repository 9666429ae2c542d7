/** The example response of an API when its request fails: a typical error code, and none of the results. */
import type { ApiInfo } from '../catalog/apis.ts'
import { apiHelp } from '../catalog/help.ts'
import { encodeFrame } from '../frame/encode-frame.ts'
import { messageOf } from '../frame/header.ts'
import { isIdentifyingField } from '../schema/identifying-fields.ts'
import { resolveMessage } from '../schema/resolve.ts'
import type { ResolvedField, ResolvedStruct, StructValue, Value } from '../schema/types.ts'
import { EXAMPLE_CORRELATION_ID, sampleValue } from './samples.ts'

/** The error is the first of the API's help, unless that one fits only some versions or another request. */
const OTHER_ERRORS: Readonly<Record<string, string>> = {
  // UNSUPPORTED_VERSION is always sent as v0.
  ApiVersions: 'INVALID_REQUEST',
  JoinGroup: 'INCONSISTENT_GROUP_PROTOCOL',
  DescribeCluster: 'CLUSTER_AUTHORIZATION_FAILED',
}

/** APIs that have a code for the whole response, but report their typical error for each partition, topic or member. */
const FAILS_BY_ELEMENT = new Set([
  'AddPartitionsToTxn',
  'AlterPartition',
  'AlterPartitionReassignments',
  'BeginQuorumEpoch',
  'DescribeLogDirs',
  'DescribeQuorum',
  'DescribeUserScramCredentials',
  'ElectLeaders',
  'EndQuorumEpoch',
  'Fetch',
  'FetchSnapshot',
  'LeaveGroup',
  'Metadata',
  'OffsetDelete',
  'ShareAcknowledge',
  'Vote',
])

const ERROR_FIELD = /^(Partition)?ErrorCode$/
/** Brokers write -1 into these when there is no result, although the schemas' default is 0. */
const UNKNOWN_NUMBER = /(Offset|Watermark|Timestamp)$|^(ProducerId|ProducerEpoch|NodeId|Port)$/

export interface ErrorExample {
  /** A frame that responds to the example request. */
  readonly bytes: Uint8Array
  /** The error's name, and the path of the first field that has its code. */
  readonly name: string
  readonly path: string
}

/** Throws SchemaError for a version that does not exist. */
export function errorExample(api: ApiInfo, version: number): ErrorExample {
  const { errors } = apiHelp(api.apiKey)
  const { code, name } = errors.find((error) => error.name === OTHER_ERRORS[api.name]) ?? errors[0]!
  const paths: string[] = []

  const failElements = (struct: ResolvedStruct, value: StructValue, path: string): StructValue =>
    mapFields(struct, ({ key, name: list, type }) => {
      const [element, elements] = [type.kind === 'array' ? type.element : undefined, value[key]!]
      if (element?.kind !== 'struct' || !Array.isArray(elements)) return elements
      return elements.map((one, i) => fail(element.struct, one as StructValue, `${path}.${list}[${i}]`))
    })
  const fail = (struct: ResolvedStruct, value: StructValue, path: string): StructValue => {
    const errorField = struct.fields.find((field) => ERROR_FIELD.test(field.name))
    if (!errorField) return failElements(struct, value, path)
    paths.push(`${path}.${errorField.name}`)
    return mapFields(struct, (field) => {
      if (field === errorField) return code
      return isKept(struct, field, path === 'body') ? value[field.key]! : withoutResult(field)
    })
  }

  const schema = messageOf(api, 'response')
  const [message, example] = [resolveMessage(schema, version), sampleValue(schema, version, 'example') as StructValue]
  const byElement = FAILS_BY_ELEMENT.has(api.name) ? failElements(message, example, 'body') : undefined
  // An early version can lack the elements.
  const body = byElement && paths.length > 0 ? byElement : fail(message, example, 'body')
  const header = { correlationId: EXAMPLE_CORRELATION_ID }
  return { bytes: encodeFrame({ side: 'response', apiKey: api.apiKey, version, header, body }), name, path: paths[0]! }
}

const mapFields = (struct: ResolvedStruct, valueOf: (field: ResolvedField) => StructValue[string]): StructValue =>
  Object.fromEntries([...struct.fields, ...struct.tagged].map((field) => [field.key, valueOf(field)]))

/** Whether a failed struct still has the example's value in this field. */
function isKept(struct: ResolvedStruct, { name }: ResolvedField, isBody: boolean): boolean {
  const has = (other: string): boolean => struct.fields.some((field) => field.name === other)
  // SaslHandshake lists the mechanisms that would work.
  if (isBody) return name === 'Mechanisms'
  if (name === 'TopicId') return !has('Name')
  // The quorum's responses name the current leader.
  if (name === 'LeaderId' || name === 'LeaderEpoch') return has('LeaderId')
  // A resource's name needs its type, and a quota's entity is an array of such pairs.
  return isIdentifyingField(name) || name === 'ResourceType' || name === 'Entity'
}

function withoutResult(field: ResolvedField): Value {
  const { kind } = field.type
  if (kind === 'records') return new Uint8Array(0)
  if (field.name === 'ErrorMessage' && field.nullable) return null
  if (!/^int(16|32|64)$/.test(kind) || !UNKNOWN_NUMBER.test(field.name)) return field.default
  return kind === 'int64' ? -1n : -1
}
