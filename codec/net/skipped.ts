/** What an input holds besides frames: counts by reason, and their wording. */
import { formatNumber } from '../bytes/quantities.ts'

/** The singular and plural that follow a count, in the order in which they are listed. */
const WORDING = {
  udp: ['UDP packet', 'UDP packets'],
  icmp: ['ICMP packet', 'ICMP packets'],
  ipsec: ['IPsec packet is encrypted', 'IPsec packets are encrypted'],
  'not-tcp': ['IP packet is not TCP', 'IP packets are not TCP'],
  'not-ip': ['packet is not IP', 'packets are not IP'],
  'unknown-link': ['packet has an unknown link type', 'packets have an unknown link type'],
  'bad-header': ['packet has truncated or invalid headers', 'packets have truncated or invalid headers'],
  fragment: ['fragment of an incomplete IP packet', 'fragments of incomplete IP packets'],
  'not-kafka': ['connection is not Kafka', 'connections are not Kafka'],
  'no-frame': ['connection has no recognisable frame', 'connections have no recognisable frame'],
  tls: ['connection uses TLS', 'connections use TLS'],
  'tls-record': ['TLS record failed authentication', 'TLS records failed authentication'],
  'no-data': ['connection has no data', 'connections have no data'],
  'proxy-v1': ['PROXY v1 header', 'PROXY v1 headers'],
  'proxy-v2': ['PROXY v2 header', 'PROXY v2 headers'],
  socks5: ['SOCKS5 handshake', 'SOCKS5 handshakes'],
  'http-connect': ['HTTP CONNECT handshake', 'HTTP CONNECT handshakes'],
  'unframed-bytes': ['byte is outside any frame', 'bytes are outside any frame'],
  'missing-bytes': ['byte between frames was not captured', 'bytes between frames were not captured'],
  'stray-bytes': ['byte is outside its TCP stream', 'bytes are outside their TCP stream'],
  'zero-bytes': ['zero byte around the text', 'zero bytes around the text'],
  'text-line': ['line has no frame', 'lines have no frame'],
  'unparsed-line': ['line could not be parsed', 'lines could not be parsed'],
  'refused-entry': ['log entry does not fit its schema', 'log entries do not fit their schema'],
  'damaged-line': ['line is truncated or malformed', 'lines are truncated or malformed'],
  'damaged-file': ['truncated or damaged part of a file', 'truncated or damaged parts of files'],
  'empty-file': ['empty file', 'empty files'],
  'unreadable-file': ['file could not be read', 'files could not be read'],
  'retired-file': ['retired or unfinished file', 'retired or unfinished files'],
  'refused-file': ['file is unsupported or over a limit', 'files are unsupported or over a limit'],
} as const satisfies Record<string, readonly [string, string]>

export type SkippedReason = keyof typeof WORDING
export type SkippedCounts = Partial<Record<SkippedReason, number>>

/** Not `unreadable-file`: that files vanish is normal in a running broker's directory. */
const LOSSES: readonly SkippedReason[] = ['unparsed-line', 'damaged-line', 'damaged-file', 'refused-file']

/** Whether frames may have been lost because a part of the input is unreadable. */
export const hasUnreadableInput = (counts: Readonly<SkippedCounts>): boolean =>
  LOSSES.some((reason) => reason in counts)

/** "10 UDP packets", "1 connection is not Kafka". */
export const listSkipped = (counts: Readonly<SkippedCounts>): string[] =>
  Object.entries(WORDING).flatMap(([reason, [one, many]]) => {
    const count = counts[reason as SkippedReason] ?? 0
    return count === 0 ? [] : [`${formatNumber(count)} ${count === 1 ? one : many}`]
  })

/** "Skipped: 10 UDP packets; 1 connection is not Kafka." Undefined if nothing was skipped. */
export function formatSkipped(counts: Readonly<SkippedCounts>): string | undefined {
  const parts = listSkipped(counts)
  return parts.length === 0 ? undefined : `Skipped: ${parts.join('; ')}.`
}
