/** Says which connections stay encrypted and why, and which have records that failed authentication. */
import type { Connection, TlsProblem } from '../byte-stream.ts'

const MAX_NAMED_CONNECTIONS = 3

const REASONS: Readonly<Record<Exclude<TlsProblem, 'unsupported'>, string>> = {
  'no-key': 'the key log has no key for the session. Use the log of this client or of the broker, from the same run',
  'wrong-key': 'the logged key does not authenticate the records. The key log or the capture is damaged',
  'no-handshake': 'the handshake was not captured. Capture both directions, and start before the client connects',
  'handshake-failed': 'the handshake failed with an alert. Check certificates, TLS versions and cipher suites',
  'handshake-unfinished': 'the connection or the capture ends during the handshake',
  'packets-missing': 'packets are missing or truncated. Capture again with "tcpdump -s 0 -B 65536"',
}
const NO_KEY_LOG = 'no key log was given. Add one (--keylog FILE in the CLI), or use "wirescope tap --tls"'

export function describeEncrypted(connections: readonly Connection[], hasKeys: boolean): string[] {
  const byReason = new Map<string, Connection[]>()
  for (const connection of connections) {
    const { protocol, isSilent, closed } = connection
    // A ClientHello without a response has not started TLS.
    if (protocol !== 'tls' || (isSilent === true && closed?.by === 'broker')) continue
    const reason = describeReason(connection, hasKeys)
    if (!byReason.has(reason)) byReason.set(reason, [])
    byReason.get(reason)!.push(connection)
  }
  const remarks = [...byReason].map(
    ([reason, group]) =>
      `${String(group.length)} connection${group.length === 1 ? ' is' : 's are'} encrypted with TLS, and ${reason}. ${listStreams(group)}`,
  )
  const damaged = connections.filter(({ tls }) => (tls?.failedRecords ?? 0) > 0)
  if (damaged.length > 0)
    remarks.push(`TLS records failed authentication, so their bytes count as missing. ${listStreams(damaged)}`)
  return remarks
}

function describeReason({ tls }: Connection, hasKeys: boolean): string {
  const problem = tls?.problem ?? 'no-handshake'
  if (problem === 'unsupported')
    return `${tls!.unsupported!} is unsupported. Use TLS 1.2 or 1.3 with AES-GCM or ChaCha20-Poly1305`
  return problem === 'no-key' && !hasKeys ? NO_KEY_LOG : REASONS[problem]
}

/** "Streams 0-5, 7 (…)": all of them by number, and the first few by address. */
function listStreams(connections: readonly Connection[]): string {
  const ranges: [number, number][] = []
  for (const { index } of connections) {
    const last = ranges.at(-1)
    if (last?.[1] === index - 1) last[1] = index
    else ranges.push([index, index])
  }
  const numbers = ranges.map((range) => (range[0] === range[1] ? String(range[0]) : range.join('-')))
  const names = connections.slice(0, MAX_NAMED_CONNECTIONS).map((one) => one.names.join(' and '))
  if (connections.length > MAX_NAMED_CONNECTIONS) names.push('…')
  return `Stream${connections.length === 1 ? '' : 's'} ${numbers.join(', ')} (${names.join('; ')}).`
}
