/** Responses that break one of the four rules of rules/response/. */
import { pushBounded } from '../../conversation/bounded-collections.ts'
import { ExchangeChecker, type ListedMismatch, OrderChecker } from '../../conversation/response-checks.ts'
import type { Client } from '../model/parties.ts'
import { hasCode } from './codes.ts'
import { inFrame, step } from './evidence.ts'
import type { Finding, FindingVerdict } from './finding-log.ts'
import { titleOf } from './requests.ts'
import { EFFECT_MARGIN_MICROS, type FindingRule, groupBy, isReconnectSymptom } from './rule.ts'

/** Whether a client can get this finding by acting on a wrong response. */
const canFollow = (finding: Finding): boolean =>
  isReconnectSymptom(finding) ||
  hasCode(finding, 'no-response', 'advertised-listener-unreachable', 'partition-offline', 'stale-leader') ||
  hasCode(finding, 'offsets-skipped', 'early-commit', 'read-again', 'duplicate-records', 'log-truncated') ||
  hasCode(finding, 'consumer-stalled', 'consumer-lag', 'busy-polling', 'starts-at-end', 'no-partitions') ||
  hasCode(finding, 'wrong-assignment', 'rebalance-loop')

export const responseMismatch: FindingRule = ({ list, model: { parties }, listenerOf, report }) => {
  const exchanges = new ExchangeChecker(list, () => list.addCaveat('unchecked-response'))
  const order = new OrderChecker(list)
  const misordered: ListedMismatch[] = []
  /** By client: the latest frame with records in an exchange that broke no rule. */
  const lastProgress = new WeakMap<Client, number>()
  let nextFrame = 0
  const sessionOf = ({ response }: ListedMismatch) => parties.sessionOf(list.connection(response))

  function describe(mismatch: ListedMismatch, api: string, frames: readonly number[]): FindingVerdict {
    const { request, response, title, rule, path, requestPath } = mismatch
    const session = sessionOf(mismatch)
    // It has produced or consumed after at least half of the wrong responses.
    const carriesOn = (lastProgress.get(session.party) ?? -1) > frames[(frames.length - 1) >> 1]!
    return {
      severity: carriesOn ? 'info' : 'warning',
      outcome: carriesOn ? 'recovered' : 'failed',
      what: `${session.client} got a wrong response to ${api} from ${listenerOf(session)}. ${title}`,
      advice: `${rule} Correct the broker, proxy or mock that sent the response.`,
      evidence: [
        step('The request', `${session.client} sends ${api}.`, inFrame(request, requestPath)),
        step('The response breaks a rule', title, inFrame(response, path)),
      ],
      explains: (other, _, { client, start, end }) =>
        other.client === client &&
        canFollow(other) &&
        other.end >= start - EFFECT_MARGIN_MICROS &&
        other.start <= end + EFFECT_MARGIN_MICROS,
    }
  }

  return {
    request: ({ index, bytes }) => void exchanges.check(index, bytes),
    response(frame) {
      const mismatches = exchanges.check(frame.index, frame.bytes)
      const hasRecords = frame.facts.records > 0 || (frame.asked?.facts.records ?? 0) > 0
      if (hasRecords && mismatches?.length === 0) lastProgress.set(frame.session.party, frame.index)
      for (const mismatch of mismatches ?? []) {
        const api = titleOf(list, frame.index)
        report(frame, `${api} ${mismatch.rule}`, () => ({
          path: mismatch.path,
          judge: (frames) => describe(mismatch, api, frames),
        }))
      }
    },
    // A response without a request has no API, and so reaches no hook.
    review() {
      for (nextFrame = Math.max(nextFrame, list.first); nextFrame < list.length; nextFrame++) {
        const mismatch = order.check(nextFrame)
        if (mismatch) pushBounded(misordered, mismatch)
      }
      const proven = misordered.filter((one) => order.isProven(one))
      return groupBy(proven, (one) => sessionOf(one).client).map((own) => ({
        ...describe(
          own[0]!,
          titleOf(list, own[0]!.request),
          own.map(({ response }) => response),
        ),
        path: own[0]!.path,
        frames: own.map(({ response }) => response),
      }))
    },
  }
}
