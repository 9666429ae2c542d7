/** The mirror rule: a response has the subjects of its request, and what it chooses or returns comes from the request. */
import { sameBytes } from '../../bytes/byte-arrays.ts'
import { formatQuantity } from '../../bytes/quantities.ts'
import { API } from '../../catalog/api-keys.ts'
import { ECHOED_FIELDS } from '../../schema/identifying-fields.ts'
import type { Field } from '../field.ts'
import type { Pair, Report, RulesByField, StructRule } from './breach.ts'
import { contentOf, exists, hasError, show, wrongValue } from './breach.ts'
import { identify, isSet, keyOf, listSubjectArrays, type SubjectArray } from './subjects.ts'

/** Which of the request's subjects a response lists: all, some, or any, even others. */
type Listing = 'all' | 'some' | 'any'

/** Whether a response is one page of several (KIP-966). */
export const isPaged = (request: Field, response: Field): boolean =>
  exists(request.get('Cursor').get('TopicName')) || exists(response.get('NextCursor').get('TopicName'))

/** The APIs that do not always list all. */
const LISTINGS: Readonly<Record<string, (request: Field, response: Field) => Listing>> = {
  Fetch(request, response) {
    // Within a session, each side lists only what has changed (KIP-227). A throttled response is empty (KIP-219).
    if (request.get('SessionEpoch').number > 0) return 'any'
    return response.get('ThrottleTimeMs').number > 0 ? 'some' : 'all'
  },
  ShareFetch: (request) => (request.get('ShareSessionEpoch').number === 0 ? 'some' : 'any'),
  Metadata(request) {
    const topics = request.get('Topics').elements
    if (request.version === 0 && topics.length === 0) return 'any'
    // If any topic has an id, Kafka ignores those that have only a name.
    return new Set(topics.map((topic) => isSet(topic.get('TopicId')))).size > 1 ? 'some' : 'all'
  },
  DescribeTopicPartitions(request, response) {
    if (request.get('Topics').value === 0) return 'any'
    return isPaged(request, response) ? 'some' : 'all'
  },
  DescribeUserScramCredentials: (request) => (request.get('Users').value === 0 ? 'any' : 'all'),
  ListPartitionReassignments: () => 'some',
  UpdateFeatures: () => 'some',
  // These list partitions without grouping them by topic.
  LeaderAndIsr: () => 'any',
  StopReplica: () => 'any',
}

/** The structs of both sides that are about one subject. A topic can be split over several. */
interface Match {
  readonly asked: Field[]
  readonly listed: Field[]
}

/** Such as a topic without partitions, which needs no result. */
const asksNothing = (element: Field): boolean =>
  listSubjectArrays(element).some(({ name }) => /Partition|Topics/.test(name) && element.get(name).value === 0)

function nameSubject({ noun }: SubjectArray, key: Field): string {
  if (noun === 'partition') return `Partition ${show(key)}`
  if (noun === 'resource') return `The resource ${show(key)} of type ${show(key.sibling('ResourceType'))}`
  return `The ${key.name === 'TopicId' ? 'topic id' : noun} ${show(key)}`
}

/** Matches the arrays of two bodies level by level, and reports the elements that are missing, not requested or repeated. */
export class SubjectMatcher {
  /** The request's element and its key, by the row of a response's element. */
  readonly askedFor = new Map<number, { readonly element: Field; readonly key: Field }>()
  readonly #listing: Listing
  readonly #aResponse: string
  /** Clients pass over most repeated results. The Java client fails on a second coordinator. */
  readonly #allowsRepeats: boolean
  /** The same for results that were not asked for. Java's `ConsumerCoordinator` fails on an offset that it did not commit. */
  readonly #allowsSurplus: boolean

  constructor(
    { api, request, response }: Pair,
    private readonly report: Report,
  ) {
    this.#listing = LISTINGS[api]?.(request, response) ?? 'all'
    this.#allowsRepeats = !['Produce', 'Fetch', 'ShareFetch', 'FindCoordinator'].includes(api)
    this.#allowsSurplus = this.#allowsRepeats && api !== 'OffsetCommit'
    this.#aResponse = `${/^[AEIOU]/.test(api) ? 'An' : 'A'} ${api} response`
  }

  /** Returns whether both sides have subjects below this one. */
  match(structs: Match): boolean {
    let hasSubjects = false
    for (const listed of listSubjectArrays(structs.listed[0]!)) {
      const asked = listSubjectArrays(structs.asked[0]!).find(({ noun }) => noun === listed.noun)
      if (!asked) continue
      hasSubjects = true
      const asksForAll = structs.asked.some((struct) => struct.get(asked.name).value === null)
      if (!asksForAll && !structs.listed.some(hasError)) this.#matchArrays(structs, asked, listed)
    }
    return hasSubjects
  }

  #matchArrays(structs: Match, askedArray: SubjectArray, listedArray: SubjectArray): void {
    const byKey = new Map<unknown, Match>()
    for (const element of structs.asked.flatMap((struct) => struct.get(askedArray.name).elements)) {
      const keys = identify(element, askedArray).map(keyOf)
      const match = keys.map((key) => byKey.get(key)).find(Boolean) ?? { asked: [], listed: [] }
      match.asked.push(element)
      for (const key of keys) byKey.set(key, match)
    }
    const extra: Field[] = []
    for (const element of structs.listed.flatMap((struct) => struct.get(listedArray.name).elements)) {
      const keys = identify(element, listedArray)
      const matches = keys.map((key) => byKey.get(keyOf(key)))
      for (const match of matches) if (match && match.listed.at(-1) !== element) match.listed.push(element)
      if (!matches.some(Boolean)) extra.push(keys[0]!)
    }
    const missing: Field[] = []
    for (const match of new Set(byKey.values())) {
      const { asked, listed } = match
      const key = identify(asked[0]!, askedArray)[0]!
      if (asked.length === 1) for (const { row } of listed) this.askedFor.set(row, { element: asked[0]!, key })
      if (listed.length === 0) {
        if (this.#listing === 'all' && !asked.every(asksNothing)) missing.push(key)
      } else if (!this.match(match) && listed.length > asked.length && this.#listing !== 'any')
        this.#reportRepeated(listedArray, identify(listed.at(-1)!, listedArray)[0]!)
    }
    if (this.#listing === 'any') return
    const [first] = byKey.values()
    // One subject in place of another is one mistake.
    for (const [i, field] of extra.entries()) {
      // Of a name and an id, the wrong one is the one that the request uses.
      const used = missing[i] ?? (first && identify(first.asked[0]!, askedArray)[0])
      const key = used && listedArray.keys.includes(used.name) ? field.sibling(used.name) : field
      this.#reportExtra(listedArray, key, missing[i] ?? structs.asked[0]!.get(askedArray.name), i >= missing.length)
    }
    for (const key of missing.slice(extra.length))
      this.#reportMissing(listedArray, structs.listed[0]!.get(listedArray.name), key)
  }

  #reportMissing(array: SubjectArray, field: Field, asked: Field): void {
    const failure = field.layout.subject.apiKey === API.Metadata ? 'it does not exist' : 'it failed'
    this.report({
      field,
      asked,
      title: `${nameSubject(array, asked)} is missing.`,
      label: `${array.noun === 'partition' ? nameSubject(array, asked) : show(asked)} is missing`,
      rule: `${this.#aResponse} lists every ${array.noun} that was asked for, with an error code if ${failure}.`,
    })
  }

  #reportExtra(array: SubjectArray, field: Field, asked: Field, isSurplus: boolean): void {
    this.report({
      field,
      asked,
      title: `${nameSubject(array, field)} is not in the request.`,
      label: 'Not in the request',
      rule: `${this.#aResponse} lists the ${array.noun}s that were asked for, and no others.`,
      isHarmless: isSurplus && this.#allowsSurplus,
    })
  }

  #reportRepeated(array: SubjectArray, field: Field): void {
    this.report({
      field,
      asked: this.askedFor.get(field.parent.row)?.key,
      title: `${nameSubject(array, field)} is repeated.`,
      label: 'Repeated',
      rule: `${this.#aResponse} has one result for each ${array.noun} that was asked for.`,
      isHarmless: this.#allowsRepeats,
    })
  }
}

/** For a field of both bodies. Either side may leave it empty. */
const echoes =
  (name: string): StructRule =>
  ({ request, response }, report) => {
    const [asked, field] = [request.get(name), response.get(name)]
    if (response !== response.body || !isSet(asked) || !isSet(field) || asked.value === field.value) return
    report({
      field,
      asked,
      title: `${name} is ${show(field)}, but the request has ${show(asked)}.`,
      label: 'Differs from the request',
      rule: `A response without an error repeats the ${name} of its request.`,
    })
  }

/** For results that only their position identifies. */
const hasResultForEach =
  (name: string, askedName: string): StructRule =>
  ({ request, response }, report) => {
    const [asked, field] = [request.get(askedName), response.get(name)]
    if (!exists(asked) || asked.value === field.value) return
    report({
      field,
      asked,
      title: `${name} has ${formatQuantity(field.number, 'element')}, but ${askedName} has ${show(asked)}.`,
      label: `Should have ${formatQuantity(asked.number, 'element')}`,
      rule: 'The response has one result for each element of the request, in the same order.',
    })
  }

export const MIRROR_RULES: RulesByField = {
  ...Object.fromEntries(ECHOED_FIELDS.map((name) => [name, echoes(name)])),
  Results: hasResultForEach('Results', 'Creations'),
  FilterResults: hasResultForEach('FilterResults', 'Filters'),
  ProtocolName(pair, report): void {
    const [asked, field] = [pair.request.get('Protocols'), pair.response.get('ProtocolName')]
    if (!exists(asked)) return echoes('ProtocolName')(pair, report)
    if (asked.elements.some((protocol) => protocol.get('Name').value === field.value)) return
    report({
      field,
      asked,
      title: `The protocol ${show(field)} was not offered.`,
      label: 'Not offered',
      rule: 'The coordinator chooses one of the protocols that every member lists in its request.',
    })
  },
  Assignment({ request, response }, report) {
    const member = request.get('MemberId').value
    const own = request.get('Assignments').elements.findLast((one) => one.get('MemberId').value === member)
    const [asked, field] = [own?.get('Assignment'), response.get('Assignment')]
    if (!asked || sameBytes(contentOf(asked)!, contentOf(field)!)) return
    report({
      field,
      asked,
      title: 'The assignment is not the one that the leader sent for itself.',
      label: 'Differs from the request',
      rule: 'The coordinator returns to each member the bytes that the leader assigned to it.',
    })
  },
  Mechanisms({ request, response }, report) {
    const [asked, field] = [request.get('Mechanism'), response.get('Mechanisms')]
    // After a success nobody needs the list, and some brokers leave it empty.
    if (!exists(asked) || field.value === 0 || field.elements.some(({ value }) => value === asked.value)) return
    report({
      field,
      asked,
      title: `The mechanism ${show(asked)} is accepted, but not listed.`,
      label: `${show(asked)} is missing`,
      rule: 'The response lists the enabled mechanisms, and has an error code if the requested one is not among them.',
      isHarmless: true,
    })
  },
  SessionId({ request, response }, report) {
    const [epoch, id, field] = [request.get('SessionEpoch'), request.get('SessionId'), response.get('SessionId')]
    if (field.number === 0) return
    if (epoch.number === -1) {
      const rule = 'A session epoch of -1 asks for no fetch session, so the response has the session id 0.'
      report({ ...wrongValue(field, 'No session was requested', rule), asked: epoch, isHarmless: true })
    } else if (epoch.number > 0 && field.number !== id.number) {
      const rule = 'Within a fetch session, the response repeats the session id, or ends the session with 0.'
      report({ ...wrongValue(field, 'Differs from the request', rule), asked: id })
    }
  },
  DivergingEpoch({ asked, response }, report) {
    const [epoch, field] = [asked?.get('LastFetchedEpoch'), response.get('DivergingEpoch')]
    if (epoch?.number === -1 && field.get('Epoch').number >= 0)
      report({
        field,
        asked: epoch,
        title: 'The response has a diverging epoch, but the request names no epoch.',
        label: 'No epoch was sent',
        rule: 'A log can diverge only from the last fetched epoch of the request.',
        isHarmless: true,
      })
  },
  ApiKey({ request: { version }, response }, report) {
    if (response.get('ApiKey').number !== API.ApiVersions) return
    const [min, max] = [response.get('MinVersion'), response.get('MaxVersion')]
    if (min.number > max.number || (min.number <= version && version <= max.number)) return
    report({
      field: version < min.number ? min : max,
      title: `The range of ApiVersions leaves out v${version}, the version of this response.`,
      label: `Leaves out v${version}`,
      rule: 'A broker responds without an error only to a version that it lists.',
      isHarmless: true,
    })
  },
}
