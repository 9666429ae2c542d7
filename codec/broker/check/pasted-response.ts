/** Applies the expectations of a row of the table to a response that someone else has obtained, such as a learner. */
import { int32At } from '../../bytes/numbers.ts'
import { API } from '../../catalog/api-keys.ts'
import { decodeAs, decodeFrame } from '../../frame/decode.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import type { Layout } from '../../layout/layout.ts'
import { Field } from '../../rules/field.ts'
import { exists } from '../../rules/response/breach.ts'
import { checkResponse, fieldAt } from '../../rules/response/check-response.ts'
import { expectApiList, expectRefusal } from './expectations/api-list.ts'
import { expectThrottle, type LogKnowledge, type Warn, wrong } from './expectations/knowledge.ts'
import { expectAppended, expectLogEnd, expectPosition } from './expectations/offsets.ts'
import { expectNoRecords, expectRecords } from './expectations/records.ts'
import {
  expectLedPartition,
  expectMissingTopic,
  expectTopic,
  expectTopicId,
  hasNextPage,
  isLoopback,
} from './expectations/topics.ts'
import { expectOk, Fault, findElement, findPartition, served, Skip } from './outcomes.ts'
import { findIdFault, findSizeFault, HEAD_BYTES } from './response-head.ts'
import type { Place } from './types.ts'

/** One broker, which leads all partitions of its one small topic. */
export interface Guarantees {
  readonly topic: string
  /** By partition. */
  readonly logs?: readonly LogKnowledge[] | undefined
  /** The port at which it was reached, if Metadata must advertise that. */
  readonly port?: number | undefined
}

interface Given extends Guarantees {
  readonly request: Field
  readonly warn: Warn
}

type Expectation = (response: Field, given: Given) => void

const VALID = served('The request is valid')

const askedPartitions = (request: Field): Field[] =>
  request.get('Topics').elements.flatMap((topic) => topic.get('Partitions').elements)

const expectTopics: Expectation = (response, { topic: name, port, warn }) => {
  const topics = response.get('Topics')
  const known = findElement(topics, 'Name', name)!
  for (const other of topics.elements) if (other !== known) expectMissingTopic(other, warn)
  expectTopic(known, warn)
  for (const partition of known.get('Partitions').elements) expectLedPartition(partition, warn)
  const brokers = response.get('Brokers')
  if (port !== undefined && !findElement(brokers, 'Port', port)) {
    const field = brokers.elements[0]?.get('Port') ?? brokers
    throw wrong(
      field,
      `Clients connect to the port in Metadata, which is ${field.number}. Your broker listens on ${port}.`,
    )
  }
}

const expectProduced: Expectation = (response, { logs, warn }) => {
  const topics = response.get('Responses')
  if (topics.elements.length > 1) throw wrong(topics, 'The topic is listed twice.')
  expectAppended(findPartition(topics, 0), logs?.[0] ?? {}, warn)
}

const expectFetched: Expectation = (response, { request, logs, warn }) => {
  expectOk(response, VALID)
  const [topics, asked] = [response.get('Responses'), askedPartitions(request)]
  if (topics.elements.flatMap((topic) => topic.get('Partitions').elements).length < asked.length)
    throw wrong(topics, 'A throttled response may leave out partitions, but this request needs them.')
  for (const one of asked) {
    const [index, offset] = [one.get('Partition').number, one.get('FetchOffset').number]
    const [result, log] = [findPartition(topics, index), logs?.[index] ?? {}]
    if (log.isEmpty === true) expectNoRecords(result, offset, log, warn)
    else expectRecords(result, offset, log, warn)
    expectLogEnd(result.get('HighWatermark'), log)
  }
}

/** By the id of the row. `frame` expects only a size and a correlation id. */
const EXPECTATIONS = {
  'unsupported-version': (response, { request, warn }) =>
    expectRefusal(response, fieldAt(request.layout, 'header.apiVersion').number, warn),
  'api-versions': (response, { warn }) => expectApiList(response, warn),
  topic: expectTopics,
  describe(response, given) {
    if (hasNextPage(response))
      throw wrong(
        response.get('NextCursor'),
        'A cursor makes the client ask for another page, but everything fits on one page.',
      )
    expectTopics(response, given)
    expectTopicId(findElement(response.get('Topics'), 'Name', given.topic)!)
  },
  produce: expectProduced,
  'acks-0': expectProduced,
  fetch: expectFetched,
  'mid-batch': expectFetched,
  'list-offsets'(response, { request, logs }) {
    for (const asked of askedPartitions(request)) {
      const index = asked.get('PartitionIndex').number
      expectPosition(findPartition(response.get('Topics'), index), asked.get('Timestamp').number, logs?.[index] ?? {})
    }
  },
  'producer-id': (response) => expectOk(response, VALID),
} satisfies Record<string, Expectation>

export type BodyCheckId = keyof typeof EXPECTATIONS

export interface PastedExchange extends Guarantees {
  readonly check: BodyCheckId
  readonly request: Uint8Array
  /** How the response is decoded. */
  readonly spec: FrameSpec
}

/** The rule gives neither the place nor the right bytes away. */
export interface BrokenRule {
  readonly path: string
  readonly rule: string
}

/** Also a mere difference from Kafka counts. */
const warn: Warn = (fault) => {
  throw fault
}

function applyRow(exchange: PastedExchange, request: Layout, response: Layout): BrokenRule | undefined {
  const body = fieldAt(response, 'body')
  try {
    const expectation: Expectation = EXPECTATIONS[exchange.check]
    expectation(body, { ...exchange, request: fieldAt(request, 'body'), warn })
    expectThrottle(body, warn)
    return undefined
  } catch (error) {
    const fault = error instanceof Skip ? error.cause : error
    if (!(fault instanceof Fault)) throw error
    const { at, cause = fault.message } = fault.details
    return { path: at instanceof Field ? response.path(at.row) : 'body', rule: cause }
  }
}

function findFirst(exchange: PastedExchange, response: Layout): BrokenRule | undefined {
  const request = decodeFrame(exchange.request)
  // Nothing else writes to the log, so a race explains nothing.
  const [mismatch] = checkResponse(response, request, { races: 'report' })
  const general = mismatch && { path: mismatch.path, rule: `${mismatch.title} ${mismatch.rule}` }
  if (mismatch?.kind === 'mirror') return general
  const own = applyRow(exchange, request, response)
  // A missing error code makes the placeholders beside it look wrong, so it comes first.
  return own?.path.endsWith('.ErrorCode') ? own : (general ?? own)
}

/**
 * Whether the response would pass if all its integers, or those of one type, were byte-swapped. In flexible versions a
 * little-endian response still decodes, so only the expectations reveal it.
 */
function passesByteSwapped(exchange: PastedExchange, layout: Layout): boolean {
  return [/^int16$/, /^int32$/, /^int64$/, /^int(?:16|32|64)$/].some((type) => {
    const bytes = Uint8Array.from(layout.bytes)
    const rows = [...Array(layout.rowCount).keys()].filter(
      (row) => layout.shape(row).region === 'response' && type.test(layout.shape(row).code),
    )
    for (const row of rows) bytes.subarray(layout.start(row), layout.end(row)).reverse()
    const swapped = decodeAs(bytes, exchange.spec)
    const isBroken = swapped.problems.some(({ severity }) => severity !== 'info')
    if (isBroken || rows.some((row) => swapped.row(layout.path(row)) < 0)) return false
    // Swapping makes a correct number huge, which can satisfy a rule too. So most numbers must have become smaller.
    const sizeIn = (one: Layout, row: number): number => Math.abs(Number(one.value(one.row(layout.path(row)))))
    const shrunkBalance = rows.reduce((sum, row) => sum + Math.sign(sizeIn(layout, row) - sizeIn(swapped, row)), 0)
    return shrunkBalance > 0 && findFirst(exchange, swapped) === undefined
  })
}

/** What a response says that other responses of the same broker must agree with. */
export interface Claims {
  /** The base offset, the high watermark or the listed offset of partition 0. */
  readonly offset: number | undefined
  readonly apis: readonly { readonly apiKey: number; readonly min: number; readonly max: number }[]
  /** Whether it names a broker by a host that need not be this machine. */
  readonly hasOtherHost: boolean
}

/** For a response that breaks no rule. */
export function readClaims(response: Layout): Claims {
  const body = fieldAt(response, 'body')
  const hasOffsets = [API.Produce, API.Fetch, API.ListOffsets].some((key) => key === response.subject.apiKey)
  const result = hasOffsets ? findPartition([body.get('Responses')].find(exists) ?? body.get('Topics'), 0) : undefined
  return {
    offset: ['BaseOffset', 'HighWatermark', 'Offset'].map((name) => result?.get(name)).find((one) => one && exists(one))
      ?.number,
    apis: body.get('ApiKeys').elements.map((api) => ({
      apiKey: api.get('ApiKey').number,
      min: api.get('MinVersion').number,
      max: api.get('MaxVersion').number,
    })),
    hasOtherHost: body.get('Brokers').elements.some((node) => !isLoopback(node.get('Host').value)),
  }
}

const CORRELATION_ID_OFFSET = 8

/** The row `frame`, which every response must pass. `acks0Request` has Acks 0, and was sent before the request. */
export function findHeadFault(
  bytes: Uint8Array,
  request: Uint8Array,
  acks0Request?: Uint8Array,
): (BrokenRule & Place) | undefined {
  const toAsked = (frame: Uint8Array) => ({
    name: 'the request',
    id: int32At(frame, CORRELATION_ID_OFFSET),
    bytes: frame,
    hasAcks0: frame === acks0Request,
  })
  const asked = toAsked(request)
  const fault =
    findSizeFault(bytes, asked, true) ??
    findIdFault(bytes, asked, acks0Request ? [toAsked(acks0Request), asked] : [asked])
  const wrongSize =
    bytes.length < HEAD_BYTES
      ? 'The response is too short for a size and a correlation id.'
      : 'The size is not the number of bytes that follow it.'
  return fault && { ...(fault.details.at as Place), rule: fault.details.cause ?? wrongSize }
}

/** The first broken rule of a well-formed response, whose codecs are loaded: of any response, or else of the row. */
export function findBrokenRule(exchange: PastedExchange, response: Layout): BrokenRule | undefined {
  const broken = findFirst(exchange, response)
  if (!broken || !passesByteSwapped(exchange, response)) return broken
  return { ...broken, rule: 'Likely cause: little-endian numbers. Kafka is big-endian.' }
}
