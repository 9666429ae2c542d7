/** Reads one printed message of a log as a frame: where it starts, what its line says of its header, and its fields. */
import { EncodeError } from '../../bytes/encode-error.ts'
import type { ApiInfo } from '../../catalog/apis.ts'
import { encodeWithHoles } from '../../frame/encode-frame.ts'
import { messageOf, type Side } from '../../frame/header.ts'
import { missing, MISSING_REST } from '../../message/missing.ts'
import { resolveMessage } from '../../schema/resolve.ts'
import type { ResolvedMessage, Value } from '../../schema/types.ts'
import { inRange } from '../../schema/versions.ts'
import type { InputChunk } from '../model/parsed-input.ts'
import type { SourceText } from '../model/source-text.ts'
import { atVersion } from './at-version.ts'
import { findLoggedApi } from './former-names.ts'
import { type LoggedValue, type LogSyntax, readLogged } from './logged-value.ts'
import { endOfBrackets } from './unread-messages.ts'

/** The Java client logs only a summary of a ProduceRequest: `{acks=-1,timeout=30000,partitionSizes=[...]}`. A broker can be even briefer. */
const SUMMARY = /\{acks=(-?\d+), ?timeout=(-?\d+), ?(?:partitionSizes=\[([^\]]*)\]|numPartitions=\d+)\}/y
/** The topic's id since version 13, its name, the partition, and the size of its records. */
const PARTITION = /^(?:([\w-]{22}):)?(.*)-(\d{1,10})=(\d{1,10})$/

/** The fields of a ProduceRequest of any version, and where the summary ends. `before` is the line up to it. */
function readProduceSummary(text: string, at: number, before: string): LoggedValue | undefined {
  SUMMARY.lastIndex = at
  const found = SUMMARY.exec(text)
  if (!found) return undefined
  const topics = new Map<string, { name: string; topicId?: string; partitionData: Value[] }>()
  for (const partition of found[3] ? found[3].split(/, ?/) : []) {
    const [, topicId, name = '', index, size] = PARTITION.exec(partition) ?? []
    if (size === undefined) return undefined
    const topic = topics.get(name) ?? { name, ...(topicId !== undefined && { topicId }), partitionData: [] }
    topic.partitionData.push({ index: Number(index), records: missing(Number(size)) })
    topics.set(name, topic)
  }
  // The client names itself at the start of its lines, with its transactional id if it has one.
  const transactionalId = /\[Producer clientId=.*?(?:, transactionalId=(.*?))?\] /.exec(before)
  const value = {
    transactionalId: transactionalId ? (transactionalId[1] ?? null) : missing(),
    acks: Number(found[1]),
    timeoutMs: Number(found[2]),
    topicData: found[3] === undefined ? MISSING_REST : [...topics.values()],
  }
  return { value, end: SUMMARY.lastIndex }
}

/** The ways in which a printed message starts. */
const MESSAGE = new RegExp(
  [
    // Its class, and the version that kafka-python adds to the name or prints first.
    /\b(?<name>[A-Z]\w{2,60}?(?:Request|Response))(?:Data|_v(?<suffix>\d{1,3}))?(?=\((?:version=(?<first>\d{1,3})\b)?)/,
    /(?<summary>)\{(?=acks=)/,
    // Kafka 2.7 prints a struct, and its client prints most responses without their fields.
    /\{(?<=(?:to node -?\d{1,10}: |\d\) -- |,response:)\{)(?=\w+=|\})/,
    /(?<reference>org(?<=\d\): org)\.apache\.kafka\.common\.requests\.\w+Response@[\da-f]+|\(type=(?<=\d\): \(type=)\w+Response,.*\}\))/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
)

const PARSER_LINE = /(?:Sending request|Received response)(?: (?<id>\d+))? $/

/** What is before a message: the header of its frame, or for a response that of its request. */
export const HEADERS: readonly RegExp[] = [
  // A forwarded request follows the header of its envelope. Before Kafka 3.4 there is no headerVersion.
  /RequestHeader\((?!.*RequestHeader\(apiKey=)apiKey=(?<api>\w+), apiVersion=(?<version>\d+), clientId=(?<client>.*), correlationId=(?<id>-?\d+)(?:, headerVersion=\d+)?\)[^()]*$/,
  /RequestHeaderData\(requestApiKey=\d+, requestApiVersion=(?<version>\d+), correlationId=(?<id>-?\d+), clientId=(?:null|'(?<client>.*)')\), body=$/,
  /\)v(?<version>\d+), header=ResponseHeaderData\(correlationId=(?<id>-?\d+)\), body=$/,
  /(?:client_id=(?<client>[^,>]*).*)? (?:Request|Response) (?<id>\d+)(?: \([^()]*\))?: $/,
  PARSER_LINE,
]
/** A broker logs this when it starts to work on a request. Only its request log has the response. */
const HANDLING = /Handling request:(?:Forwarded request: .*)?$/
const WITH_RECORDS = /^(?:Produce request|(?:Share)?Fetch response)$/

export const findStarts = (text: string): RegExpExecArray[] =>
  Array.from(text.matchAll(MESSAGE)).filter(({ groups }) => !groups!.name || findLoggedApi(groups!.name))

/** What a line says about a message before it prints its fields. */
export interface LoggedHeader {
  readonly api: ApiInfo
  readonly version: number
  readonly side: Side
  readonly syntax: LogSyntax
  readonly correlationId: Value
  readonly clientId: Value
  /** The line up to the message, and where the header starts in the text. */
  readonly before: string
  readonly start: number
  readonly isResponseOmitted: boolean
  /** Whether kafka-python's parser logged it. Its connection logs the same message again, with the correlation id. */
  readonly isOfParser: boolean
}

/** These classes of kafka-python 2 send another version than their name says. */
const SENT_VERSIONS: Partial<Record<string, number>> = { ListGroupsRequest_v2: 1, ListGroupsResponse_v2: 1 }

/** Undefined where the line does not say the message's API and version. */
export function findHeader({ groups, index }: RegExpExecArray, before: string): LoggedHeader | undefined {
  const { name, suffix, first, summary, reference } = groups!
  const found = HEADERS.map((pattern) => pattern.exec(before)).find((match) => match !== null)
  const header = found?.groups
  if (!header) return undefined
  const api = findLoggedApi(name ?? (summary === undefined ? (header.api ?? '') : 'Produce'))
  const version = SENT_VERSIONS[`${name}_v${suffix}`] ?? Number(header.version ?? suffix ?? first ?? NaN)
  if (!api || !inRange(api.versions, version)) return undefined
  // Only kafka-python does not print a header. It also leaves the client id out, where others print null.
  const isPython = header.version === undefined
  const clientId = header.client ?? (isPython ? missing() : null)
  const namedSyntax = isPython ? (suffix === undefined ? 'python' : 'python-2') : 'class'
  return {
    api,
    version,
    side: reference !== undefined || name?.endsWith('Response') ? 'response' : 'request',
    syntax: name === undefined ? 'struct' : namedSyntax,
    correlationId: header.id === undefined ? missing() : Number(header.id),
    clientId: clientId === 'null' ? null : clientId,
    before,
    start: index - found[0].length,
    isOfParser: isPython && PARSER_LINE.test(before),
    isResponseOmitted: HANDLING.test(before.slice(0, found.index)),
  }
}

function readBody(
  source: SourceText,
  { 0: start, groups, index }: RegExpExecArray,
  { syntax, before }: LoggedHeader,
  message: ResolvedMessage,
  limit: number,
): LoggedValue | undefined {
  if (groups!.summary !== undefined) return readProduceSummary(source.text, index, before)
  if (groups!.reference === undefined)
    return readLogged(source, syntax === 'struct' ? index : index + start.length, limit, message, syntax)
  return { ...noFields(), end: index + start.length }
}

function noFields(): Pick<LoggedValue, 'value' | 'open'> {
  const value = {}
  return { value, open: new Set([value]) }
}

interface LoggedFrame extends Pick<LoggedValue, 'commas' | 'end'> {
  readonly chunk: InputChunk
  /** How much of the message could be read. */
  readonly read: 'whole' | 'truncated' | 'header'
}

/**
 * Undefined where the message does not fit its schema. kafka-python prints whatever objects it was given, so there such a
 * message was still sent, and its header is known.
 */
export function readFrame(
  source: SourceText,
  start: RegExpExecArray,
  header: LoggedHeader,
  limit: number,
): LoggedFrame | undefined {
  const message = resolveMessage(messageOf(header.api, header.side), header.version)
  const logged = readBody(source, start, header, message, limit)
  const chunk = logged && encodeLogged(header, message, logged)
  if (logged && chunk) {
    const isWhole = !logged.open || start.groups!.reference !== undefined
    return { chunk, end: logged.end, commas: logged.commas, read: isWhole ? 'whole' : 'truncated' }
  }
  const bare = header.syntax.startsWith('python') ? encodeLogged(header, message, noFields()) : undefined
  return bare && { chunk: bare, end: endOfBrackets(source, start.index, limit), read: 'header' }
}

function encodeLogged(
  { api, version, side, correlationId, clientId, isResponseOmitted }: LoggedHeader,
  message: ResolvedMessage,
  { value, open }: Pick<LoggedValue, 'value' | 'open'>,
): InputChunk | undefined {
  try {
    const frame = { side, apiKey: api.apiKey, version } as const
    const { bytes, holes } = encodeWithHoles({
      ...frame,
      header: side === 'request' ? { correlationId, clientId } : { correlationId },
      body: atVersion(message, value, open),
    })
    const direction = side === 'request' ? 'client' : 'server'
    const omitsRecords = holes.length > 0 && WITH_RECORDS.test(`${api.name} ${side}`)
    const omissions = { ...(isResponseOmitted && { isResponseOmitted }), ...(omitsRecords && { omitsRecords }) }
    return { bytes, holes, direction, frame, ...omissions }
  } catch (error) {
    if (!(error instanceof EncodeError)) throw error
    return undefined
  }
}
