/** Runs the table against a broker, so that one mistake gives one failure. */
import { quotedText } from '../../bytes/visible-text.ts'
import { Field } from '../../rules/field.ts'
import { INTERRUPTED } from './channel.ts'
import { KnownLog } from './known-log.ts'
import { Fault, Halt, Skip } from './outcomes.ts'
import { Session } from './session.ts'
import type { Check, Probe } from './table/check.ts'
import { BROKER_CHECKS } from './table/checks.ts'
import { OTHER_PRODUCER, TopicClient } from './topic-client.ts'
import type { CheckHost, CheckOptions, CheckReport, CheckResult, Deviation, Place } from './types.ts'

const BY_USER = '--skip'
const STOPPED = 'the broker has stopped'

/** The group whose offsets a run commits. */
export const groupOfRun = (runId: string): string => `wirescope-check-${runId}`

function placeOf(at: Field | Place | undefined): Place | undefined {
  if (!(at instanceof Field)) return at && { path: at.path, start: at.start, end: at.end }
  const { layout, row } = at
  return row < 0 ? undefined : { path: layout.path(row), start: layout.start(row), end: layout.end(row) }
}

class CheckRun {
  readonly #probe: Probe
  readonly #passed = new Map<string, Check>()
  /** For each check that has not passed, why those after it are skipped. */
  readonly #reasons = new Map<string, string>()
  /** The check that has reported a mistake, by the mistake's key. */
  readonly #reported = new Map<string, string>()
  readonly #results: CheckResult[] = []
  #halt: string | undefined
  #hasAskedForLogin = false

  constructor(
    private readonly options: CheckOptions,
    private readonly host: CheckHost,
  ) {
    const log = new KnownLog(options.runId)
    const session = new Session(options, host, log)
    this.#probe = {
      session,
      topic: new TopicClient(session, log),
      passed: this.#passed,
      missingTopic: `wirescope-missing-${options.runId}`,
      group: groupOfRun(options.runId),
      repeat: async (check, version) => {
        const outcome = await this.#attempt(check, version)
        if (outcome instanceof Halt) throw outcome
        return outcome instanceof Fault && outcome.details.isMild !== true ? outcome : undefined
      },
    }
  }

  async run(): Promise<CheckReport> {
    for (const [index, check] of BROKER_CHECKS.entries()) {
      if (this.#halt === undefined) this.host.onStart?.(check.id, index, BROKER_CHECKS.length)
      const result = await this.#judge(check)
      this.#results.push(result)
      if (result.status === 'skipped') this.#reasons.set(check.id, result.reason)
      if (result.status === 'failed') this.#reasons.set(check.id, `${check.id} failed`)
    }
    return { results: this.#results, shortfall: this.#findShortfall(), owner: this.#probe.session.owner }
  }

  #findObstacle({ id, needs, after = [], afterWrites = after, unless = [] }: Check): string | undefined {
    const { skipped, topic, allowsWrites } = this.options
    if (skipped.includes(id)) return BY_USER
    if (this.host.isCancelled()) this.#halt ??= INTERRUPTED
    if (this.#halt !== undefined) return this.#halt
    if (needs === 'topic' && topic === undefined) return 'needs --topic'
    if (needs === 'writes' && !allowsWrites) return `needs ${topic === undefined ? '--topic and ' : ''}--allow-writes`
    const blocking =
      (allowsWrites ? afterWrites : after).find((other) => !this.#passed.has(other)) ??
      unless.find((other) => this.#reasons.get(other)?.endsWith(' failed') === true)
    return blocking && this.#reasons.get(blocking)
  }

  async #judge(check: Check): Promise<CheckResult> {
    const { id, expected } = check
    const skipped = (reason: string): CheckResult => ({ id, expected, status: 'skipped', reason })
    const obstacle = this.#findObstacle(check)
    if (obstacle !== undefined) return skipped(obstacle)
    const { topic } = this.#probe
    const { otherProducerCount } = topic
    const outcome = await this.#excuse(await this.#attempt(check))
    if (outcome instanceof Halt) this.#halt = outcome.message
    if (outcome instanceof Skip) return skipped(outcome.message)
    const isMild = check.isMild === true || outcome?.details.isMild === true
    if (!outcome || isMild) this.#passed.set(id, check)
    if (!outcome)
      return topic.otherProducerCount > otherProducerCount
        ? skipped(OTHER_PRODUCER)
        : { id, expected, status: 'passed' }
    const { key, silence } = outcome.details
    if (silence === 'unreachable') this.#halt = id === 'frame' ? 'frame failed' : STOPPED
    const reporter = key === undefined ? undefined : this.#reported.get(key)
    if (reporter !== undefined) return skipped(`${reporter} failed`)
    if (key !== undefined) this.#reported.set(key, id)
    return { id, expected, ...this.#describe(outcome, isMild) }
  }

  /** Each broken rule is reported once, and only if the check itself finds nothing. */
  async #attempt(check: Check, version?: number): Promise<Fault | Skip | undefined> {
    const { session, topic } = this.#probe
    const known = topic.log.acknowledged.length
    session.objections = []
    session.lastExchange = undefined
    const findObjection = (): Fault | undefined => {
      const unreported = session.objections.filter(({ details }) => !this.#reported.has(details.key!))
      return unreported.find(({ details }) => details.isMild !== true) ?? unreported[0]
    }
    try {
      await check.run(this.#probe, version)
      return findObjection()
    } catch (error) {
      if (error instanceof Skip) return error
      if (!(error instanceof Fault)) throw error
      // Later checks must not stumble over what this one has left.
      topic.log.forget(topic.log.acknowledged.slice(known))
      const { at, exchange = (at instanceof Field && session.exchangeOf(at)) || session.lastExchange } = error.details
      const objection = findObjection()
      const isOutweighed = error.details.isMild === true && objection && objection.details.isMild !== true
      if (isOutweighed) return objection
      // The rules that the same responses break are most likely the same mistake.
      if (version === undefined)
        for (const { details } of session.objections)
          this.#reported.set(details.key!, this.#reported.get(details.key!) ?? check.id)
      return error.with({ exchange, key: session.objections.includes(error) ? undefined : error.details.key })
    } finally {
      session.objections = []
      session.closeAll()
    }
  }

  /** A closed connection can be a missing login, and a refused one the end of an earlier failure. */
  async #excuse(outcome: Fault | Skip | undefined): Promise<Fault | Skip | undefined> {
    if (!(outcome instanceof Fault)) return outcome
    const { silence } = outcome.details
    if (silence === 'unreachable' && this.#results.length > 0) {
      const last = this.#results.findLast(({ status }) => status !== 'skipped')!
      if (last.status !== 'passed' && last.status !== 'warning') return new Halt(STOPPED)
      return outcome.with({
        cause: `The broker has stopped, during the check ${last.id} or when its connection closed.`,
      })
    }
    if (silence !== 'closed' || this.#hasAskedForLogin || !this.#probe.session.apis.has('SaslHandshake')) return outcome
    this.#hasAskedForLogin = true
    const need = await this.host.findLoginNeed()
    return need === undefined ? outcome : new Halt(need)
  }

  #describe({ message, details: { at, cause, exchange } }: Fault, isMild: boolean): Deviation {
    const isPrivate = (exchange?.owner ?? 'own') !== 'own'
    return {
      status: isMild ? 'warning' : 'failed',
      actual: message,
      cause,
      place: placeOf(at),
      exchange: isPrivate ? undefined : exchange,
    }
  }

  #findShortfall(): string | undefined {
    const { topic, allowsWrites } = this.options
    if (this.#halt === INTERRUPTED) return 'The check was interrupted.'
    if (this.#results.some(({ status }) => status === 'failed')) return undefined
    if (this.#halt !== undefined) return `The check could not go on: ${this.#halt}.`
    if (this.#passed.size === 0) return 'No check has run.'
    if (topic === undefined) return undefined
    const proofs: Record<string, string> = allowsWrites ? { written: 'offsets', read: 'fetch' } : { read: 'log-end' }
    for (const [action, id] of Object.entries(proofs)) {
      const reason = this.#reasons.get(id)
      if (!this.#passed.has(id) && reason !== BY_USER)
        return `The topic ${quotedText(topic)} could not be ${action}: ${reason!}.`
    }
    return undefined
  }
}

export const checkBroker = (options: CheckOptions, host: CheckHost): Promise<CheckReport> =>
  new CheckRun(options, host).run()
