/** What `sequence.ts` asks about requests that a broker holds. */
import type { ConversationAnalysis } from '../analysis.ts'
import { lacksMaxWait } from '../facts/frame-facts.ts'
import { MIN_WAIT_MICROS } from '../model/waits.ts'

/** Returns a test for requests that the broker held for a second or more, beyond what long polls allowed. */
export function createOverdueTest(analysis: ConversationAnalysis): (request: number, response: number) => boolean {
  const { list, inspection } = analysis
  const waiting = new Set(inspection.model.waits.all().map(({ request }) => request))
  return (request, response) => {
    if (response < 0) return waiting.has(request)
    const latency = list.time(response) - list.time(request)
    if (latency < MIN_WAIT_MICROS || list.untimed.has(response)) return false
    const facts = analysis.factsOf(request)
    if (lacksMaxWait(list, request, facts)) return false
    const allowed = (facts?.maxWait ?? 0) * 1000 + (inspection.queued.get(request) ?? 0)
    return latency - allowed >= MIN_WAIT_MICROS
  }
}

export function sharePartition({ changes }: ConversationAnalysis, one: number, other: number): boolean {
  const own = new Set<unknown>()
  let shared = 0
  changes.forEachMention(one, (subject) => own.add(subject))
  changes.forEachMention(other, (subject) => (shared += Number(own.has(subject))))
  return shared > 0
}
