/**
 * The response to a request that fails: an error code, the request's correlation id and subjects, and no results. The error
 * is the one that the verdict predicts, or else a typical one. It is the mirror rule in reverse. What only a broker
 * knows, such as the list of brokers, comes from the example.
 */
import { API, apiName } from '../../catalog/api-keys.ts'
import { getApi } from '../../catalog/apis.ts'
import { apiHelp } from '../../catalog/help.ts'
import { MEANINGS } from '../../catalog/meaning-tables.ts'
import { sampleValue } from '../../edit/samples.ts'
import { encodeFrame } from '../../frame/encode-frame.ts'
import { findOwnVersion, messageOf, SIDES } from '../../frame/header.ts'
import type { Layout } from '../../layout/layout.ts'
import { valueOfRow } from '../../message/value.ts'
import { isIdentifyingField, PARTITION_FIELDS, TOPIC_NAME_FIELDS } from '../../schema/identifying-fields.ts'
import { resolveMessage } from '../../schema/resolve.ts'
import type { ResolvedField, ResolvedStruct, StructValue, Value } from '../../schema/types.ts'
import type { Field } from '../field.ts'
import { exists } from './breach.ts'
import { fieldAt, isReadable } from './check-response.ts'
import { findFirst, PredictedErrors } from './predicted-errors.ts'
import { describeArray, identify, isSet, keyOf, listSubjectArrays } from './subjects.ts'

/** The error is the first of the API's help, unless that one fits only some versions or another request. */
const OTHER_ERRORS: Readonly<Record<string, string>> = {
  // UNSUPPORTED_VERSION is always sent as v0.
  ApiVersions: 'INVALID_REQUEST',
  JoinGroup: 'INCONSISTENT_GROUP_PROTOCOL',
  DescribeCluster: 'CLUSTER_AUTHORIZATION_FAILED',
}

/** What brokers send in place of the typical error before this version, which does not know that error or its cause. */
const OLDER_ERRORS: Readonly<Record<string, readonly [before: number, error: string]>> = {
  // KIP-588
  EndTxn: [2, 'INVALID_PRODUCER_EPOCH'],
  // KIP-841
  AlterPartition: [2, 'OPERATION_NOT_ATTEMPTED'],
  // These name no member and no generation.
  OffsetCommit: [1, 'GROUP_AUTHORIZATION_FAILED'],
  TxnOffsetCommit: [3, 'GROUP_AUTHORIZATION_FAILED'],
}

/**
 * APIs that have a code for the whole response, but report their typical error for each partition, topic or member.
 * A request that lists none of these gets the error that is named here.
 */
const FAILS_BY_ELEMENT: Readonly<Record<string, string>> = {
  AddPartitionsToTxn: 'CLUSTER_AUTHORIZATION_FAILED',
  AlterPartition: 'CLUSTER_AUTHORIZATION_FAILED',
  AlterPartitionReassignments: 'CLUSTER_AUTHORIZATION_FAILED',
  BeginQuorumEpoch: 'CLUSTER_AUTHORIZATION_FAILED',
  DescribeLogDirs: 'CLUSTER_AUTHORIZATION_FAILED',
  DescribeQuorum: 'CLUSTER_AUTHORIZATION_FAILED',
  DescribeUserScramCredentials: 'CLUSTER_AUTHORIZATION_FAILED',
  ElectLeaders: 'CLUSTER_AUTHORIZATION_FAILED',
  EndQuorumEpoch: 'CLUSTER_AUTHORIZATION_FAILED',
  Fetch: 'FETCH_SESSION_ID_NOT_FOUND',
  FetchSnapshot: 'CLUSTER_AUTHORIZATION_FAILED',
  LeaveGroup: 'UNKNOWN_MEMBER_ID',
  Metadata: 'REBOOTSTRAP_REQUIRED',
  OffsetDelete: 'GROUP_AUTHORIZATION_FAILED',
  ShareAcknowledge: 'GROUP_AUTHORIZATION_FAILED',
  Vote: 'CLUSTER_AUTHORIZATION_FAILED',
}

/** What a request lists, if no subject connects it with the array of the response's body. One group gets one result. */
const REQUESTED: Readonly<Record<string, (body: Field) => Field[][]>> = {
  AlterClientQuotas: (body) => oneByOne(body.get('Entries')),
  AlterReplicaLogDirs: (body) => groupByName(body.get('Dirs').elements.flatMap((dir) => dir.get('Topics').elements)),
  AlterUserScramCredentials: (body) =>
    groupByName([...body.get('Deletions').elements, ...body.get('Upsertions').elements]),
  CreateAcls: (body) => oneByOne(body.get('Creations')),
  DeleteAcls: (body) => oneByOne(body.get('Filters')),
}

const ERROR_FIELD = /^(Partition)?ErrorCode$/
/** Brokers write -1 into these when there is no result, although the schemas' default is 0. */
const UNKNOWN_NUMBER = /(Offset|Watermark|Timestamp)$|^(ProducerId|ProducerEpoch|NodeId|Port)$/
/** A resource's name needs its type, a quota's entity is an array of such pairs, and a marker belongs to a producer. */
const REPEATED_FIELDS: readonly string[] = ['TopicId', 'ResourceType', 'Entity', 'ProducerId']
/** The two sides can have different names for one thing. */
const SYNONYMS: readonly (readonly string[])[] = [TOPIC_NAME_FIELDS, PARTITION_FIELDS, ['User', 'Name']]

export interface FailedResponse {
  readonly bytes: Uint8Array
  /** The path of the first field that has the predicted error or else any error code, and the name of that error. */
  readonly path: string
  readonly name: string
}

/**
 * Why a request gets no error: it does not decode, it lists nothing that has an error code, it is a Produce with Acks 0, or
 * its verdict is that brokers close the connection or stay silent.
 */
export type NoFailure = 'own-schema' | 'unreadable' | 'nothing-fails' | 'no-acks' | 'no-response'

/** A struct of the response that is being built. */
interface Part {
  readonly struct: ResolvedStruct
  readonly example: StructValue
  /** The structs or values of the request that it responds to. A topic can be split over several. */
  readonly asked: readonly Field[]
  readonly path: string
}

/** One attempt to build the body: its errors, and where they have been written. */
interface Attempt {
  readonly api: string
  /** For the parts without a prediction. */
  readonly error: string
  readonly predicted: PredictedErrors
  readonly failures: (Omit<FailedResponse, 'bytes'> & { readonly rank: number })[]
}

function findTypicalError(apiKey: number, version: number): string {
  const [before = 0, older] = OLDER_ERRORS[apiName(apiKey)] ?? []
  return version < before ? older! : (OTHER_ERRORS[apiName(apiKey)] ?? apiHelp(apiKey).errors[0]!.name)
}

/** `decompressed` are the layouts of the request's compressed batches, as far as they are open. */
export function failRequest(request: Layout, decompressed: readonly Layout[] = []): FailedResponse | NoFailure {
  const { apiKey, version } = request.subject
  const asked = fieldAt(request, 'body')
  if (apiKey === undefined || version === undefined) return 'unreadable'
  if (SIDES.some((side) => findOwnVersion({ apiKey, side, version }))) return 'own-schema'
  const predicted = new PredictedErrors(request, decompressed)
  // Brokers read a request with broken records, and reject those.
  const isRead = isReadable(asked) || predicted.reaction?.error !== undefined
  if (!isRead) return 'unreadable'
  if (asked.get('Acks').number === 0) return 'no-acks'
  if (predicted.reaction && predicted.reaction.kind !== 'error') return 'no-response'
  const api = apiName(apiKey)
  const schema = messageOf(getApi(apiKey)!, 'response')
  const example = sampleValue(schema, version, 'example') as StructValue
  const whole: Part = { struct: resolveMessage(schema, version), example, asked: [asked], path: 'body' }
  const attempt: Attempt = { api, error: findTypicalError(apiKey, version), predicted, failures: [] }
  const { failures } = attempt
  const wholeError = FAILS_BY_ELEMENT[api]

  const failsByElement = wholeError !== undefined && !predicted.findOutsideElements(asked.row)
  let body = (failsByElement ? failElements : fail)(whole, attempt)
  // Only a fetch session can fail as a whole.
  const canFailAsWhole = apiKey !== API.Fetch || isInSession(asked)
  if (failures.length === 0 && wholeError && canFailAsWhole) body = fail(whole, { ...attempt, error: wholeError })
  // The mistake can be in a part of the request that the response does not repeat.
  const error = predicted.reaction?.error
  if (error !== undefined && !failures.some(({ name }) => name === error)) {
    failures.length = 0
    body = fail(whole, { ...attempt, error })
  }
  const first = findFirst(failures)
  if (!first) return 'nothing-fails'
  const header = { correlationId: fieldAt(request, 'header.correlationId').number }
  return { bytes: encodeFrame({ side: 'response', apiKey, version, header, body }), path: first.path, name: first.name }
}

const codeOf = (error: string): number =>
  Number(Object.entries(MEANINGS.table('errors')!.values).find(([, { name }]) => name === error)![0])

const isInSession = (body: Field): boolean => body.get('SessionEpoch').number > 0

const findErrorField = ({ fields }: ResolvedStruct): ResolvedField | undefined =>
  fields.find(({ name }) => ERROR_FIELD.test(name))

const elementStruct = ({ type }: ResolvedField): ResolvedStruct | undefined =>
  type.kind === 'array' && type.element.kind === 'struct' ? type.element.struct : undefined

/** Whether the field is an array with error codes in it, at any depth. */
function canFail(field: ResolvedField): boolean {
  const struct = elementStruct(field)
  return struct !== undefined && (findErrorField(struct) !== undefined || struct.fields.some(canFail))
}

const mapFields = (struct: ResolvedStruct, valueOf: (field: ResolvedField) => StructValue[string]): StructValue =>
  Object.fromEntries([...struct.fields, ...struct.tagged].map((field) => [field.key, valueOf(field)]))

/** Writes the error into the struct, or into its elements if it has no code of its own. */
function fail(part: Part, attempt: Attempt): StructValue {
  const errorField = findErrorField(part.struct)
  if (!errorField) return failElements(part, attempt)
  const isUnknownId = attempt.error === 'UNKNOWN_TOPIC_OR_PARTITION' && part.asked.some(hasOnlyTopicId)
  const typical = { error: isUnknownId ? 'UNKNOWN_TOPIC_ID' : attempt.error, rank: Infinity }
  const { error: name, rank } = attempt.predicted.find(part.asked) ?? typical
  attempt.failures.push({ path: `${part.path}.${errorField.name}`, name, rank })
  return mapFields(part.struct, (field) => {
    if (field === errorField) return codeOf(name)
    const repeated = part.path === 'body' ? undefined : repeatedValue(field, part.asked[0])
    if (repeated !== undefined) return repeated
    return isKnownToBroker(field, part) ? part.example[field.key]! : withoutResult(field)
  })
}

function failElements(part: Part, attempt: Attempt): StructValue {
  const [asked, isBody] = [part.asked[0]!, part.path === 'body']
  return mapFields(part.struct, (field) => {
    const example = part.example[field.key]!
    if (canFail(field)) return failArray(field, part, attempt)
    if (!isBody) return repeatedValue(field, asked) ?? withoutResult(field)
    if (field.name === 'SessionId') return isInSession(asked) ? asked.get('SessionId').number : 0
    return example
  })
}

function failArray(array: ResolvedField, owner: Part, attempt: Attempt): StructValue[] {
  const struct = elementStruct(array)!
  const [example = {}] = owner.example[array.key] as StructValue[]
  const listRequested = owner.path === 'body' ? REQUESTED[attempt.api] : undefined
  // An array that mirrors nothing is the broker's own, as its log directories are.
  const groups = listRequested?.(owner.asked[0]!) ?? groupBySubject(array, owner.asked) ?? [[]]
  return groups.map((asked, i) => fail({ struct, example, asked, path: `${owner.path}.${array.name}[${i}]` }, attempt))
}

/** The request's elements that are about the same kind of subject as this array of the response. */
function groupBySubject(array: ResolvedField, owners: readonly Field[]): Field[][] | undefined {
  const [listed] = [describeArray(array)].flat()
  const asked = listSubjectArrays(owners[0]!).find(({ noun }) => noun === listed?.noun)
  if (!asked) return undefined
  const elements = owners.flatMap((owner) => owner.get(asked.name).elements)
  return groupBy(elements, (element) => identify(element, asked).map(keyOf).join('\n'))
}

function groupBy(elements: readonly Field[], keyOfElement: (element: Field) => unknown): Field[][] {
  const groups = new Map<unknown, Field[]>()
  for (const element of elements) {
    const key = keyOfElement(element)
    if (!groups.has(key)) groups.set(key, [])
    groups.get(key)!.push(element)
  }
  return [...groups.values()]
}

const groupByName = (elements: readonly Field[]): Field[][] => groupBy(elements, (one) => one.get('Name').value)

const oneByOne = ({ elements }: Field): Field[][] => elements.map((element) => [element])

const hasOnlyTopicId = (topic: Field): boolean =>
  isSet(topic.get('TopicId')) && !TOPIC_NAME_FIELDS.some((name) => isSet(topic.get(name)))

/** The request's value for a field that says which element this is. Undefined for other fields. */
function repeatedValue({ name, nullable }: ResolvedField, asked: Field | undefined): Value | undefined {
  if (!asked) return undefined
  const isPlainValue = asked.layout.shape(asked.row).struct === undefined
  if (isPlainValue) return isIdentifyingField(name) ? asked.value : undefined
  if (!isIdentifyingField(name) && !REPEATED_FIELDS.includes(name)) return undefined
  const names = [name, ...(SYNONYMS.find((group) => group.includes(name)) ?? [])]
  const source = names.map((one) => asked.get(one)).find(exists)
  const value = source && valueOfRow(source.layout.tape, source.row)
  return value === null && !nullable ? undefined : value
}

/** Whether a failed struct still has the example's value in this field. */
function isKnownToBroker({ name }: ResolvedField, { struct, path }: Part): boolean {
  // SaslHandshake lists the mechanisms that would work.
  if (path === 'body') return name === 'Mechanisms'
  // The quorum's responses name the current leader.
  if (name === 'LeaderId' || name === 'LeaderEpoch') return struct.fields.some((field) => field.name === 'LeaderId')
  return name === 'LogDir'
}

function withoutResult(field: ResolvedField): Value {
  const { kind } = field.type
  if (kind === 'records') return new Uint8Array(0)
  if (field.name === 'ErrorMessage' && field.nullable) return null
  if (!/^int(16|32|64)$/.test(kind) || !UNKNOWN_NUMBER.test(field.name)) return field.default
  return kind === 'int64' ? -1n : -1
}
