/** An HTTP request can have a secret under any name, so only what is known to be harmless is shown. */
import type { Range } from '../../bytes/range.ts'
import { latin1Decode } from '../../bytes/utf8.ts'

/** The start of a request, also of a truncated one, and behind the line of the PROXY protocol. */
const REQUEST_START =
  /^(?:\r?\n|PROXY .*\r?\n)*(?=(?:GET|POST|PUT|HEAD|DELETE|OPTIONS|PATCH|CONNECT|TRACE) |[A-Z]+ [^ ]+ HTTP\/\d)/
const MAX_START_BYTES = 1024
/** Servers refuse longer heads. What follows counts as the body. */
const MAX_HEAD_BYTES = 1 << 16
const QUERY = /[?#](.*?)(?: HTTP\/[\d.]*)?$/ds
const HARMLESS_HEADER = /^(?:host|user-agent|accept|content-[\w-]*):/i
const HEADER_NAME = /^[\w-]+:[ \t]*/

/** The query, the values of headers and the body, in order. None for bytes that are no request. */
export function findHttpSecrets(bytes: Uint8Array): Range[] {
  // The size of a frame begins with a zero.
  const skipped = bytes[0] ? REQUEST_START.exec(latin1Decode(bytes.subarray(0, MAX_START_BYTES)))?.[0] : undefined
  if (skipped === undefined) return []
  const head = latin1Decode(bytes.subarray(0, MAX_HEAD_BYTES))
  const secrets: Range[] = []
  let at = skipped.length
  for (const [whole, line = ''] of head.slice(at).matchAll(/([^\r\n]*)(?:\r?\n|\r|$)/g)) {
    if (at === skipped.length) {
      const [start = 0, end = 0] = QUERY.exec(line)?.indices?.[1] ?? []
      secrets.push({ start: at + start, end: at + end })
    } else if (!HARMLESS_HEADER.test(line))
      secrets.push({ start: at + (HEADER_NAME.exec(line)?.[0].length ?? 0), end: at + line.length })
    at += whole.length
    if (line === '') break
  }
  return [...secrets, { start: at, end: bytes.length }].filter(({ start, end }) => start < end)
}
