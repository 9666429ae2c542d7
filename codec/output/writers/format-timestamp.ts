/** A record's timestamp as text. */
import type { Long } from '../../bytes/numbers.ts'

/** The end of the year 9999. */
const MAX_TIME = 253_402_300_799_999
let lastSecond = { second: NaN, text: '' }

/** ISO 8601 in UTC. Date is slow, and neighbouring records mostly share their second. */
export function formatTimestamp(timestamp: Long | null): string {
  if (typeof timestamp !== 'number' || timestamp < 0 || timestamp > MAX_TIME) return String(timestamp ?? '')
  const second = Math.floor(timestamp / 1000)
  if (second !== lastSecond.second) lastSecond = { second, text: new Date(timestamp).toISOString().slice(0, -4) }
  return `${lastSecond.text}${String(timestamp % 1000).padStart(3, '0')}Z`
}
