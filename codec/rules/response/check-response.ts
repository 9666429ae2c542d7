/**
 * Does a response match its request? There are four rules: pairing (here), mirror, reference and offsets (a file each).
 * They name fields, so they hold for every API that has these fields. To add a case, list it under a field's name in
 * its rule's table, and test it in check-response.landing.test.ts. analysis/findings/rules/responses.landing.test.ts shows whether Kafka keeps it.
 */
import { hexDigits } from '../../bytes/hex.ts'
import type { Range } from '../../bytes/range.ts'
import { API, apiName, ERROR } from '../../catalog/api-keys.ts'
import type { Layout } from '../../layout/layout.ts'
import { isBroken } from '../../layout/problem.ts'
import { Field } from '../field.ts'
import { type Breach, exists, hasError, isClientApi, type Pair, type Report, show } from './breach.ts'
import { MIRROR_RULES, SubjectMatcher } from './mirror.ts'
import { OFFSET_RULES } from './offsets.ts'
import { REFERENCE_RULES } from './reference.ts'
import { bySchema, locate, type TopicPartition } from './subjects.ts'

const KINDS = ['pairing', 'mirror', 'reference', 'offsets'] as const
type Kind = (typeof KINDS)[number]

interface MarkedField extends Range {
  readonly path: string
  /** A few words for its row. */
  readonly label: string
}

/** A broken rule, with its field in the response. */
export interface ResponseMismatch extends MarkedField, Pick<Breach, 'title' | 'rule' | 'race'> {
  readonly kind: Kind
  /** Programs depend on the codes. */
  readonly code: NonNullable<Breach['code']> | `response-${Kind}`
  /** The field of the request that it concerns, if any. */
  readonly request?: MarkedField
  /** Whether no producer or consumer acts on it. */
  readonly isHarmless?: boolean
  readonly location?: TopicPartition | undefined
}

/** Counted apart for harmless ones, so that an oddity in every partition hides no mistake. */
const MAX_MISMATCHES = 20

export const PAIRING_RULE =
  'Each request that expects a response gets exactly one, with its correlation id, in the order of the requests.'

const TABLES = [
  ['mirror', MIRROR_RULES],
  ['reference', REFERENCE_RULES],
  ['offsets', OFFSET_RULES],
] as const

const listRules = bySchema(({ name }) =>
  TABLES.flatMap(([kind, rules]) => (rules[name] ? { kind, check: rules[name] } : [])),
)

const listStructArrays = bySchema(({ name, type }) =>
  type.kind === 'array' && type.element.kind === 'struct' ? name : [],
)

export const fieldAt = (layout: Layout, path: string): Field => new Field(layout, layout.row(path))

/** Checksums are not verified. Fields that a log omits could have any value, and so could those of a newer version. */
export const isReadable = ({ layout: { tape, subject }, row }: Field): boolean =>
  row >= 0 &&
  subject.readAs === undefined &&
  !tape.problems.some(({ code, severity }) => isBroken(severity) || code === 'left-out' || code === 'too-many-rows')

function checkPairing({ request, response }: Pair, report: Report): void {
  const asked = fieldAt(request.layout, 'header.correlationId')
  const field = fieldAt(response.layout, 'header.correlationId')
  if (exists(asked) && exists(field) && asked.value !== field.value)
    report({
      field,
      asked,
      code: 'correlation-id',
      title: `The correlation id is ${show(field)}, but the request has ${show(asked)}.`,
      label: `Should be ${show(asked)}`,
      rule: 'A response must repeat the correlation id of its request.',
    })
  else if (request.get('Acks').number === 0 && exists(response))
    report({
      field: exists(field) ? field : response,
      asked: request.get('Acks'),
      title: 'The request expects no response.',
      label: 'No response is expected',
      rule: 'A broker sends no response to a Produce request with Acks 0.',
    })
}

/** The version that a client reads a response in. A broker refuses every version of ApiVersions with a v0 body (KIP-511). */
export function expectedVersion(response: Layout, request: Layout): number | undefined {
  const { apiKey, version } = request.subject
  const isRefusal =
    apiKey === API.ApiVersions && fieldAt(response, 'body.ErrorCode').number === ERROR.UNSUPPORTED_VERSION
  return isRefusal ? 0 : version
}

function checkVersion({ request, response }: Pair, report: Report): void {
  const [own, asked] = [response, request].map(({ layout: { subject } }) => subject.readAs ?? subject.version)
  if (own === undefined || asked === undefined || own === asked || !exists(response)) return
  if (own === expectedVersion(response.layout, request.layout)) return
  report({
    field: response,
    asked: fieldAt(request.layout, 'header.apiVersion'),
    code: 'response-version',
    title: `The response is decoded as v${response.version}, but the request has v${request.version}.`,
    label: `Should be v${request.version}`,
    rule: 'A response does not state its version: the client decodes it in the version of its request.',
  })
}

function checkBodies(bodies: Pair, add: (kind: Kind, breach: Breach) => void): void {
  const { api, request } = bodies
  const matcher = new SubjectMatcher(bodies, (breach) => add('mirror', breach))
  if (exists(request)) matcher.match({ asked: [request], listed: [bodies.response] })
  const visit = (response: Field, outerKey?: Field): void => {
    // Beside an error code, the other fields are placeholders.
    if (hasError(response)) return
    const { element: asked, key = outerKey } = matcher.askedFor.get(response.row) ?? {}
    for (const { kind, check } of listRules(response))
      check({ api, request, response, asked }, (breach) => add(kind, { ...breach, asked: breach.asked ?? key }))
    for (const name of listStructArrays(response))
      for (const element of response.get(name).elements) visit(element, key)
  }
  visit(bodies.response)
}

function mark({ layout, row }: Field, label: string): MarkedField {
  return { path: layout.path(row), start: layout.start(row), end: layout.end(row), label }
}

/** A missing partition or topic is only in the request, and a surplus one only in the response. */
function locateBreach(field: Field, asked: Field | undefined): TopicPartition | undefined {
  const locations = [asked && locate(asked), locate(field)]
  return locations.find((one) => one?.partition !== undefined) ?? locations.find(Boolean)
}

interface CheckOptions {
  /**
   * What to do with a mismatch that is likely a race in a busy Kafka: leave it out, name both readings, or report it
   * like any other, because the caller can rule a race out.
   */
  readonly races?: 'omit' | 'remark' | 'report'
}

const RACE_READING =
  'Either the value is too low, or the log grew while the broker built the response, as it can in Kafka.'

/**
 * The rules that a response breaks, in the order pairing, mirror, reference, offsets. If either body does not decode or
 * has a user's schema, or the versions differ, only pairing is checked. Compressed batches need not be open. Without a request, only the rules
 * within the response apply.
 */
export function checkResponse(
  response: Layout,
  request: Layout | undefined,
  { races = 'omit' }: CheckOptions = {},
): ResponseMismatch[] {
  const { side, apiKey, version } = response.subject
  const fitsRequest = !request || (request.subject.side === 'request' && request.subject.apiKey === apiKey)
  if (side !== 'response' || response.subject.kind === 'part' || !fitsRequest || apiKey === undefined) return []
  const found: ResponseMismatch[] = []
  const counts = { harmless: 0, others: 0 }
  const add = (kind: Kind, { field, asked, label, code, ...texts }: Breach): void => {
    const isRace = texts.race === 'likely'
    const isHarmless = texts.isHarmless === true || (kind !== 'pairing' && !isClientApi(apiKey))
    if ((isRace && races === 'omit') || ++counts[isHarmless ? 'harmless' : 'others'] > MAX_MISMATCHES) return
    const inRequest = asked && exists(asked) && mark(asked, kind === 'pairing' ? 'Sent here' : 'Asked for here')
    found.push({
      kind,
      code: code ?? `response-${kind}`,
      ...texts,
      ...mark(field, label),
      ...(isRace && races === 'remark' && { rule: `${texts.rule} ${RACE_READING}`, label: 'Too low, or a race' }),
      isHarmless,
      location: locateBreach(field, asked),
      ...(inRequest && { request: inRequest }),
    })
  }
  const asked = request ? fieldAt(request, 'body') : new Field(response, -1)
  const bodies = { api: apiName(apiKey), request: asked, asked, response: fieldAt(response, 'body') }
  if (request) for (const check of [checkPairing, checkVersion]) check(bodies, (breach) => add('pairing', breach))
  const isComparable = !request || (version === request.subject.version && isReadable(asked))
  const isOwn = [response, request].some((layout) => layout?.subject.schema?.own)
  if (isComparable && !isOwn && isReadable(bodies.response)) checkBodies(bodies, add)
  return found.sort((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind))
}

export const formatMismatch = ({ start, path, title, rule, request }: ResponseMismatch): string =>
  `At 0x${hexDigits(start)}, ${path}: ${title} ${rule}${request ? ` See ${request.path} in the request.` : ''}`
