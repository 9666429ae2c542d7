/** The steps that prove a late or missing response. */
import { maxBy } from '../../../bytes/lists.ts'
import { API, apiName } from '../../../catalog/api-keys.ts'
import { formatDuration } from '../../../bytes/quantities.ts'
import type { Wait } from '../../model/waits.ts'
import { byTime, type Claim, closeOf, inFrame, step } from '../evidence.ts'
import { formatTime, lengthOf } from '../rule.ts'

/** Its request, and the response or close that ended it. */
export function proveWait({ session, request, apiKey, isAnswered, response }: Wait): Claim['proofs'] {
  return [
    inFrame(request, apiKey === API.Produce && 'body.Acks'),
    isAnswered ? byTime(response ?? -1) : closeOf(session),
  ]
}

export function claimWait(wait: Wait): Claim {
  const { session, apiKey, isAnswered, sentAt, start } = wait
  const missing = start > sentAt ? 'is overdue by' : 'has not come after'
  const result = isAnswered
    ? `comes ${formatDuration(lengthOf(wait))} late`
    : `${missing} ${formatDuration(lengthOf(wait))}`
  const text = `${session.client} sends ${apiName(apiKey)} at ${formatTime(sentAt)}. The response ${result}.`
  return step(isAnswered ? 'A response is late' : 'No response comes', text, ...proveWait(wait))
}

const RESPONDS_MEANWHILE = 'Meanwhile, the broker responds in time on another connection.'
export const claimMeanwhile = (wait: Wait | undefined): Claim | undefined =>
  wait && step('The broker still responds', RESPONDS_MEANWHILE, byTime(wait.meanwhile))

/** Proves that a stall repeats: the longest of the waits that do not overlap the one shown. */
export function claimRepeat(waits: readonly Wait[], shown: Wait): Claim | undefined {
  const others = waits.filter(({ start, end }) => start > shown.end || end < shown.start)
  return others.length > 0 ? claimWait(maxBy(others, lengthOf)) : undefined
}
