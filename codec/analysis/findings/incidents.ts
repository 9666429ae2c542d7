/** Decides which topics were hit by the same incident, and so share a finding. */
import { groupBy, groupByKey, maxBy } from '../../bytes/lists.ts'
import type { Topic } from '../model/partitions.ts'

/** Times are in microseconds. */
interface Occurrence {
  readonly topic: Topic
  readonly start: number
  readonly end: number
}

/** A client notices one incident in its topics at different times, as its buffers and backoffs run out. */
const MAX_GAP_MICROS = 15e6

/** The items of a topic stay together, and topics join if their times are near. The items keep their order. */
export function byIncident<Item>(items: readonly Item[], locate: (item: Item) => Occurrence): Item[][] {
  const spans = [...groupByKey(items.map(locate), ({ topic }) => topic)].map(([topic, own]) => ({
    topic,
    start: maxBy(own, ({ start }) => -start).start,
    end: maxBy(own, ({ end }) => end).end,
  }))
  const incidents = new Map<Topic, number>()
  let [incident, lastEnd] = [0, -Infinity]
  for (const { topic, start, end } of spans.sort((a, b) => a.start - b.start)) {
    if (start > lastEnd + MAX_GAP_MICROS) incident++
    lastEnd = Math.max(lastEnd, end)
    incidents.set(topic, incident)
  }
  return groupBy(items, (item) => incidents.get(locate(item).topic))
}
