/** Runs the table against a broker, so that one mistake gives one failure, and hides no other. */
import { quotedText } from '../../bytes/visible-text.ts'
import { INTERRUPTED } from './channel.ts'
import { FieldComparer } from './compare-fields.ts'
import { Coordinators } from './coordinators.ts'
import { describeFault, describeVersions, listUnchecked } from './describe-fault.ts'
import { KnownLog } from './known-log.ts'
import { Fault, Halt, Skip } from './outcomes.ts'
import { createNotes, Session } from './session.ts'
import type { Check, Collector, Probe } from './table/check.ts'
import { BROKER_CHECKS } from './table/checks.ts'
import { OTHER_PRODUCER, TopicClient } from './topic-client.ts'
import type { CheckHost, CheckOptions, CheckReport, CheckResult } from './types.ts'

const [BY_SKIP, BY_ONLY] = ['--skip', '--only']
const STOPPED = 'the broker has stopped'
/** The time for a broker that has crashed to close its port. */
const EXIT_MS = 100

const CHECKS = BROKER_CHECKS.filter((row) => 'run' in row)

interface Attempt {
  /** In the order in which they were met. */
  readonly faults: readonly Fault[]
  /** What ended the check early. */
  readonly end?: Fault | Skip | undefined
}

/** These checks, and all that they need. */
function listNeeded(ids: readonly string[]): Set<string> {
  const needed = new Set(ids)
  for (const id of needed) {
    const { after = [], uses = [] } = CHECKS.find((check) => check.id === id) ?? {}
    for (const other of [...after, ...uses]) needed.add(other)
  }
  return needed
}

const isHarmful = ({ details }: Fault): boolean => details.isMild !== true

class CheckRun {
  readonly #probe: Probe
  readonly #usable = new Map<string, Check>()
  readonly #passed = new Set<string>()
  readonly #faults = new Map<string, readonly Fault[]>()
  /** The check that has reported a mistake, by the mistake's key. */
  readonly #reported = new Map<string, string>()
  /** For the collectors, by key. */
  readonly #collected = { surplus: new Map<string, Fault>(), objections: new Map<string, Fault>() }
  readonly #results = new Map<string, CheckResult>()
  /** For each check that is not usable, why those after it are skipped. */
  readonly #reasons = new Map<string, string>()
  readonly #selected: ReadonlySet<string> | undefined
  #halt: string | undefined
  #hasAskedForLogin = false

  constructor(
    private readonly options: CheckOptions,
    private readonly host: CheckHost,
  ) {
    const log = new KnownLog(options.runId)
    const session = new Session(options, host, log)
    const topic = new TopicClient(session, log, (id) => this.#usable.has(id) && !this.#reasons.has(id))
    const comparer = new FieldComparer({ session, topic })
    session.compareFields = (body, request) => comparer.compare(body, request)
    const needsAll = options.only.length === 0 || options.only.some((id) => !CHECKS.some((check) => check.id === id))
    this.#selected = needsAll ? undefined : listNeeded(options.only)
    this.#probe = {
      session,
      topic,
      coordinators: new Coordinators(session, topic),
      usable: this.#usable,
      passed: this.#passed,
      faults: this.#faults,
      madeUpName: `wirescope-missing-${options.runId}`,
      repeat: async (check, version) => {
        const { faults, end } = await this.#attempt(check, version)
        if (end instanceof Halt) throw end
        const fresh = faults.filter((fault) => this.#findReporter(fault) === undefined)
        return fresh.find(isHarmful) ?? fresh[0]
      },
    }
  }

  async run(): Promise<CheckReport> {
    const { session } = this.#probe
    try {
      for (const [index, check] of CHECKS.entries()) {
        if (this.#halt === undefined) this.host.onStart?.(check.id, index, CHECKS.length)
        if (check.keepsMember !== true) await this.#tidy()
        const result = await this.#judge(check)
        this.#results.set(check.id, result)
        if (result.status === 'skipped') this.#reasons.set(check.id, result.reason)
      }
    } finally {
      await this.#tidy()
    }
    const results = BROKER_CHECKS.map((row) => ('run' in row ? this.#conclude(row) : this.#collect(row)))
    return { results, unchecked: listUnchecked(session), shortfall: this.#findShortfall(results), owner: session.owner }
  }

  #tidy(): Promise<void> {
    this.#probe.member = undefined
    return this.#probe.session.tidy()
  }

  /** Whether the check has ended early at a fault that the user does not accept. */
  #isBlocker(id: string): boolean {
    return !this.#usable.has(id) && this.#reasons.get(id)?.endsWith(' failed') === true
  }

  #findObstacle({ id, needs, after = [], unless = [] }: Check): string | undefined {
    const { skipped, topic, allowsWrites } = this.options
    if (skipped.includes(id)) return BY_SKIP
    if (this.#selected?.has(id) === false) return BY_ONLY
    if (this.host.isCancelled()) this.#halt ??= INTERRUPTED
    if (this.#halt !== undefined) return this.#halt
    if (needs === 'topic' && topic === undefined) return 'needs --topic'
    if (needs === 'writes' && !allowsWrites) return `needs ${topic === undefined ? '--topic and ' : ''}--allow-writes`
    const blocking = after.find((other) => !this.#usable.has(other)) ?? unless.find((other) => this.#isBlocker(other))
    return blocking && this.#reasons.get(blocking)
  }

  #findReporter({ details: { key } }: Fault): string | undefined {
    return key === undefined ? undefined : this.#reported.get(key)
  }

  async #judge(check: Check): Promise<CheckResult> {
    const { id, expected } = check
    const skipped = (reason: string): CheckResult => ({ id, expected, status: 'skipped', reason })
    const obstacle = this.#findObstacle(check)
    if (obstacle !== undefined) return skipped(obstacle)
    const { topic, session } = this.#probe
    const [otherProducerCount, sentCount] = [topic.otherProducerCount, session.sent.length]
    const { faults, end } = await this.#explainSilence(check, await this.#attempt(check))
    const sent = describeVersions(session.sent.slice(sentCount)) || 'nothing'
    if (end instanceof Halt) this.#halt ??= end.message
    if (end) await this.#tidy()
    const fresh = faults.filter((fault) => {
      const isFresh = this.#findReporter(fault) === undefined
      if (isFresh && !check.yieldsTo && fault.details.key !== undefined) this.#reported.set(fault.details.key, id)
      return isFresh
    })
    const isFatal = end instanceof Fault && isHarmful(end)
    if (!isFatal && !(end instanceof Skip)) this.#usable.set(id, check)
    if (isFatal && fresh.length > 0 && this.options.allowed.includes(id)) this.#usable.set(id, check)
    if (!end && faults.every(({ details }) => details.isSideIssue === true)) this.#passed.add(id)
    if (fresh.length > 0) {
      if (end) this.#reasons.set(id, end instanceof Skip ? end.message : `${id} failed`)
      this.#faults.set(id, fresh)
      return this.#describe(check, fresh)
    }
    if (end) return skipped(end instanceof Skip ? end.message : `${this.#findReporter(end)!} failed`)
    return topic.otherProducerCount > otherProducerCount
      ? skipped(OTHER_PRODUCER)
      : { id, expected, status: 'passed', sent }
  }

  async #attempt(check: Check, version?: number): Promise<Attempt> {
    const { session, topic } = this.#probe
    const [known, outer] = [topic.log.acknowledged.length, session.notes]
    const notes = (session.notes = createNotes())
    let end: Fault | Skip | undefined
    try {
      await check.run(this.#probe, version)
    } catch (error) {
      if (!(error instanceof Fault || error instanceof Skip)) throw error
      end = error instanceof Fault ? session.locate(error) : error
      // Later checks must not stumble over what this one has left.
      topic.log.forget(topic.log.acknowledged.slice(known))
    } finally {
      session.notes = outer
      session.closeAll()
    }
    const isNew = ({ details: { key } }: Fault): boolean => !this.#collected.surplus.has(key!)
    // Bytes that are left over can mean that the values before them were misread.
    const toCause = (fault: Fault): Fault =>
      notes.surplus.find((one) => one.details.exchange === fault.details.exchange && isNew(one)) ?? fault
    const soften = (fault: Fault): Fault => (check.isMild === true ? fault.with({ isMild: true }) : fault)
    if (end instanceof Fault) end = soften(toCause(end))
    const faults = [...notes.own.map((fault) => soften(toCause(fault))), ...(end instanceof Fault ? [end] : [])]
    for (const surplus of notes.surplus) if (isNew(surplus)) this.#collected.surplus.set(surplus.details.key!, surplus)
    for (const objection of notes.objections) {
      const { key, exchange } = objection.details
      const isCovered = (fault: Fault): boolean =>
        fault.details.exchange === exchange && (isHarmful(fault) || !isHarmful(objection))
      // A rule that the same response breaks is most likely the same mistake.
      const cover = faults.find(isCovered)
      if (cover && check.yieldsTo) continue
      if (cover && cover.details.key !== key && !this.#collected.objections.has(key!))
        this.#reported.set(key!, this.#reported.get(key!) ?? check.id)
      else if (!cover && isHarmful(objection) && exchange?.request.api === check.api) faults.push(objection)
      else if (!this.#collected.objections.has(key!)) this.#collected.objections.set(key!, objection)
    }
    return { faults, end }
  }

  /** A closed connection can be a missing login, or the end of the broker. */
  async #explainSilence({ id }: Check, attempt: Attempt): Promise<Attempt> {
    const { session } = this.#probe
    const faults = attempt.faults.filter(({ details }) => details.silence !== 'unreachable')
    const refusal = attempt.faults.find(({ details }) => details.silence === 'unreachable')
    const isClosed = faults.some(({ details }) => details.silence === 'closed')
    if (refusal && id === 'frame') this.#halt = 'frame failed'
    if (id === 'frame' || attempt.end instanceof Halt) return attempt
    if (refusal || (isClosed && (await this.#hasStopped()))) {
      const last = faults.pop() ?? refusal!.with({ exchange: session.lastExchange })
      const cause = 'The broker has stopped: after this request, it accepts no connection.'
      return { faults: [...faults, last.with({ cause, isMild: false, key: undefined })], end: new Halt(STOPPED) }
    }
    if (!isClosed || this.#hasAskedForLogin || !session.apis.has('SaslHandshake')) return attempt
    this.#hasAskedForLogin = true
    const need = await this.host.findLoginNeed()
    return need === undefined ? attempt : { faults: [], end: new Halt(need) }
  }

  async #hasStopped(): Promise<boolean> {
    await this.host.wait(EXIT_MS)
    const link = await this.host.connect({ onBytes: () => undefined, onClose: () => undefined })
    if ('send' in link) link.close()
    return !('send' in link) && !link.isSetup && !this.host.isCancelled()
  }

  #describe({ id, expected }: Check | Collector, faults: readonly Fault[]): CheckResult {
    const deviations = faults
      .toSorted((a, b) => Number(isHarmful(b)) - Number(isHarmful(a)))
      .map((fault) => describeFault(fault, expected, this.options.keepsOthersRecords))
    return { id, expected, status: deviations[0]!.status, deviations, isAllowed: this.options.allowed.includes(id) }
  }

  #conclude({ id, expected, yieldsTo = [] }: Check): CheckResult {
    const findApi = (other: string): string | undefined =>
      this.#faults.get(other)?.find(isHarmful)?.details.exchange?.request.api
    const better = yieldsTo.find((other) => findApi(id) !== undefined && findApi(other) === findApi(id))
    return better === undefined
      ? this.#results.get(id)!
      : { id, expected, status: 'skipped', reason: `it meets the mistake that ${better} reports` }
  }

  #collect(collector: Collector): CheckResult {
    const { id, expected, collects } = collector
    const { session } = this.#probe
    if (this.options.skipped.includes(id)) return { id, expected, status: 'skipped', reason: BY_SKIP }
    const faults = [...this.#collected[collects].values()].filter((fault) => this.#findReporter(fault) === undefined)
    if (faults.length > 0) return this.#describe(collector, faults)
    if (session.judgedCount > 0) return { id, expected, status: 'passed', sent: describeVersions(session.sent) }
    return { id, expected, status: 'skipped', reason: this.#halt ?? this.#reasons.get('api-versions') ?? BY_ONLY }
  }

  #findShortfall(results: readonly CheckResult[]): string | undefined {
    const { topic, allowsWrites, only } = this.options
    if (this.#halt === INTERRUPTED) return 'The check was interrupted.'
    const failures = results.filter((result) => result.status === 'failed')
    if (failures.some((result) => 'isAllowed' in result && !result.isAllowed)) return undefined
    if (this.#halt !== undefined) return `The check could not go on: ${this.#halt}.`
    const missed = results.find(({ id, status }) => status === 'skipped' && only.includes(id))
    if (missed && 'reason' in missed) return `The check ${missed.id} did not run: ${missed.reason}.`
    if (this.#usable.size === 0) return 'No check has run.'
    if (topic === undefined) return undefined
    const proofs: Record<string, string> = allowsWrites ? { written: 'offsets', read: 'fetch' } : { read: 'log-end' }
    const accepted = [BY_SKIP, BY_ONLY, ...failures.map(({ id }) => `${id} failed`)]
    for (const [action, id] of Object.entries(proofs)) {
      const reason = this.#reasons.get(id)
      if (!this.#usable.has(id) && !accepted.includes(reason!))
        return `The topic ${quotedText(topic)} could not be ${action}: ${reason!}.`
    }
    return undefined
  }
}

export const checkBroker = (options: CheckOptions, host: CheckHost): Promise<CheckReport> =>
  new CheckRun(options, host).run()
