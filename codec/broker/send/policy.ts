/** Decides from its bytes alone whether a request may go to a real broker. */
import { API, apiName } from '../../catalog/api-keys.ts'
import { findField } from '../../layout/find-field.ts'
import { diagnose } from '../../diagnose/diagnose.ts'
import { formatForeign, formatRootCause } from '../../diagnose/wording/format-diagnosis.ts'
import { partOf } from '../../frame/value-of.ts'
import { decodeAs } from '../../frame/decode.ts'
import { formatProblem } from '../../layout/format-problem.ts'
import type { Layout } from '../../layout/layout.ts'
import { isBroken, MAX_FRAME_BYTES } from '../../layout/problem.ts'
import { ASTERISK, isMasked, secretsIn } from '../../layout/secrets.ts'
import { withShortPaths } from '../../layout/short-paths.ts'
import { judgeLayout } from '../../rules/verdict.ts'
import { formatViolation } from '../../rules/violations.ts'

/** Kafka's default socket.request.max.bytes, and the size itself. */
export const MAX_REQUEST_BYTES = MAX_FRAME_BYTES + 4

/**
 * Some APIs only sound harmless: ShareFetch acquires records, ReadShareGroupState stores a leader epoch,
 * GetTelemetrySubscriptions registers a client, and FetchSnapshot counts as a sign of life from a voter.
 * docs/send.md names those that can make a broker create an internal topic.
 */
export const READ_ONLY_APIS: readonly string[] = [
  'ApiVersions',
  'ConsumerGroupDescribe',
  'DescribeAcls',
  'DescribeClientQuotas',
  'DescribeCluster',
  'DescribeConfigs',
  'DescribeDelegationToken',
  'DescribeGroups',
  'DescribeLogDirs',
  'DescribeProducers',
  'DescribeQuorum',
  'DescribeShareGroupOffsets',
  'DescribeTopicPartitions',
  'DescribeTransactions',
  'DescribeUserScramCredentials',
  'Fetch',
  'FindCoordinator',
  'ListConfigResources',
  'ListGroups',
  'ListOffsets',
  'ListPartitionReassignments',
  'ListTransactions',
  'Metadata',
  'OffsetFetch',
  'OffsetForLeaderEpoch',
  'ShareGroupDescribe',
  'StreamsGroupDescribe',
]

const REQUEST = { format: 'size+header+body', side: 'request' } as const
const CONSUMER_REPLICA_ID = -1
/** What Kafka logs in place of a config value that may be secret. */
const KAFKA_MASKS: readonly unknown[] = ['[hidden]', 'REDACTED']

interface CheckedFields {
  readonly topics?: readonly { readonly name?: string | null }[] | null
  readonly allowAutoTopicCreation?: boolean
  readonly replicaId?: number
  readonly replicaState?: { readonly replicaId: number }
}

/** Reads bytes as a broker does: the header decides, whatever the user takes them for. */
export const decodeRequest = (bytes: Uint8Array): Layout => decodeAs(bytes, REQUEST)

/** Why the bytes must not be sent; undefined if they may. */
export function findSendRefusal(bytes: Uint8Array, allowsWrites: boolean): string | undefined {
  if (bytes.length === 0) return 'The request is empty.'
  if (bytes.length > MAX_REQUEST_BYTES) return 'The request exceeds the limit of 100 MiB.'
  const layout = decodeRequest(bytes)
  if (hasMasks(layout))
    return 'The secrets of this request are masked: asterisks have replaced them. Enter them again, or export the request with its secrets (--show-secrets).'
  if (hasMaskedConfig(layout))
    return "A config value of this request is masked: Kafka's log has replaced it with [hidden] or REDACTED. Enter the real value."
  return allowsWrites ? undefined : explainWrite(layout)
}

const hasMaskedConfig = (layout: Layout): boolean =>
  apiName(layout.subject.apiKey ?? -1).endsWith('AlterConfigs') &&
  findField(layout, /^value$/i, (value) => KAFKA_MASKS.includes(value)) >= 0

function hasMasks(layout: Layout): boolean {
  const { bytes, problems } = layout
  if (!bytes.includes(ASTERISK)) return false
  if (problems.length === 0) return isMasked(layout)
  // A broken frame can hide its masks from the broker's way of reading it, and more than the password counts as secret.
  const hasRun = ({ start, end }: { start: number; end: number }): boolean =>
    new TextDecoder().decode(bytes.subarray(start, end)).includes('****')
  return [layout, diagnose(bytes).layout].some((read) => isMasked(read) || secretsIn(read).some(hasRun))
}

/** A broker refuses a version of ApiVersions that it does not know, and does nothing else (KIP-511). */
const isVersionQuery = ({ subject }: Layout, code: string): boolean =>
  subject.apiKey === API.ApiVersions && (code === 'newer-version' || code === 'unknown-version')

function explainWrite(layout: Layout): string | undefined {
  const own = layout.subject.schema?.own
  if (own) return `Nothing is known of what a request by ${own.file} does, so it needs --allow-writes.`
  // Warnings count too: a broker can read a duplicate tag or a newer version differently.
  const problem = layout.problems.find(({ code }) => code !== 'explicit-default' && !isVersionQuery(layout, code))
  if (problem)
    return `The bytes do not decode as exactly one valid request, so they need --allow-writes. ${diagnoseRequest(layout) ?? withShortPaths(formatProblem(problem), layout)}`
  const { apiKey = -1 } = layout.subject
  if (!READ_ONLY_APIS.includes(apiName(apiKey)))
    return `${apiName(apiKey)} is not a read-only API, so it needs --allow-writes.`
  if (apiKey === API.ApiVersions) return undefined
  const { topics, allowAutoTopicCreation = true, replicaId, replicaState } = partOf(layout, 'body') as CheckedFields
  if (apiKey === API.Metadata && allowAutoTopicCreation && topics?.some(({ name }) => name !== null))
    return 'This Metadata request could create a topic, so it needs --allow-writes. Or set AllowAutoTopicCreation (v4+) to false.'
  if (
    apiKey === API.Fetch &&
    [replicaId, replicaState?.replicaId].some((id = CONSUMER_REPLICA_ID) => id !== CONSUMER_REPLICA_ID)
  )
    return 'Fetch as a replica can move the high watermark and change the ISR, so it needs --allow-writes. Or set ReplicaId to -1.'
  return undefined
}

/** The likely cause of a request's errors; undefined if it has none. */
export function diagnoseRequest({ bytes, problems }: Layout): string | undefined {
  const error = problems.find(({ severity }) => isBroken(severity))
  if (!error) return undefined
  if (decodeAs(bytes, { ...REQUEST, format: 'header+body' }).problems.length === 0)
    return `The request lacks its size. Put ${bytes.length} before it as an int32 (--layout header+body in wirescope send).`
  const { foreign, rootCause, explanations, layout } = diagnose(bytes, REQUEST)
  if (foreign) return formatForeign(foreign)
  return withShortPaths(rootCause ? formatRootCause(rootCause, explanations[0]) : formatProblem(error), layout)
}

/** The first rule that a write breaks, with the broker's reaction. Other parts of the request can still take effect. */
export function findRejection(bytes: Uint8Array): string | undefined {
  const layout = decodeRequest(bytes)
  const [violation] = explainWrite(layout) === undefined ? [] : judgeLayout(layout).violations
  return violation && withShortPaths(formatViolation(violation), layout)
}
