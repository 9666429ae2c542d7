/**
 * Clients print one message several times, and a long log is read in sections. The Java client's first line has all that
 * is known, so later ones are dropped. Those of kafka-python complete each other, so no section ends between them.
 */
import type { Side } from '../../frame/header.ts'
import { type Item, keepOnly } from '../model/claims.ts'
import type { LoggedExchange } from '../model/logged-context.ts'
import type { ParsedInput } from '../model/parsed-input.ts'
import type { SourceText } from '../model/source-text.ts'

/** A quotation follows its response within one poll of the consumer. */
const MAX_EXCHANGES = 10_000

/** Finds the responses that the Java consumer's coordinator prints again. */
export class QuotedResponses {
  /** The oldest first. */
  readonly #exchanges = new Map<string, 'pending' | 'answered'>()

  /** Must be called for the messages in order. Returns whether this one repeats a response. */
  take(side: Side, { id, isQuoted }: LoggedExchange): boolean {
    const state = this.#exchanges.get(id)
    // Without the lines of the network client, nothing shows that two quotations are of one run.
    if (isQuoted && state !== 'pending') return state === 'answered'
    this.#exchanges.delete(id)
    this.#exchanges.set(id, side === 'request' ? 'pending' : 'answered')
    if (this.#exchanges.size > MAX_EXCHANGES) this.#exchanges.delete(this.#exchanges.keys().next().value!)
    return false
  }

  /** A section without the quotations of earlier sections' responses. Its reader has dropped the others. */
  dropFrom(source: SourceText, input: ParsedInput): ParsedInput {
    const messages = input.chunks.filter(({ logged }) => logged)
    const positions = messages.flatMap(({ frame, logged }, i) =>
      frame && logged?.exchange && this.take(frame.side, logged.exchange) ? i : [],
    )
    if (positions.length === 0) return input
    const repeats = new Set<Item | undefined>(positions.map((i) => messages[i]))
    const events = input.events?.map((event) => ({
      ...event,
      position: event.position - positions.filter((i) => i < event.position).length,
    }))
    return { ...input, ...keepOnly(source, input, (item) => !repeats.has(item), 'logged-twice'), events }
  }
}

/**
 * The lines of one message, in their order. Before 3.0 there are only the first two, and the last.
 *
 *     node=1[a:9092] Sending request 4 ProduceRequest(       node=1[a:9092] Recv: b'     once for each piece
 *     <KafkaConnection ...> Request 4: ProduceRequest(       node=1[a:9092] Received response 4 ProduceResponse(
 *     node=1[a:9092] Send: bytearray(b'                      <KafkaConnection ...>: Response 4 (2.1 ms): ProduceResponse(
 */
const PYTHON_LINE =
  /(?:(?<node>node=\S{1,300}) )?(?:(?<parsed>Sending request|Received response)(?: \d+)? \w+\(|(?<bytes>Send|Recv): (?:bytearray\()?b["'])|>:? (?<echoed>Request|Response) \d+(?: \([^()]{1,80}\))?: \w+\(/
const HAS_PARSER_LINE =
  /(?:Sending request|Received response)(?: \d+)? \w+Re(?:quest|sponse)(?:_v\d+)?\(|\] Recv: b["']/
/** The words come before the message, which can have megabytes. */
const MAX_LABEL_LENGTH = 1000
/** After this many lines or characters, a line that is due will not come: the connection was closed, or the log is filtered. */
const MAX_OPEN_LINES = 2000
const MAX_OPEN_LENGTH = 1 << 26

export const isOfKafkaPython = (text: string): boolean => HAS_PARSER_LINE.test(text)

/** The end of the last of these whole lines after which no message of kafka-python waits for more lines. */
export function findEndOfMessages(text: string): number {
  const lines: { readonly end: number; readonly words: Partial<Record<string, string>> }[] = []
  for (let start = 0, end; start < text.length; start = end) {
    end = text.indexOf('\n', start) + 1 || text.length
    const words = PYTHON_LINE.exec(text.slice(start, Math.min(end, start + MAX_LABEL_LENGTH)))?.groups ?? {}
    lines.push({ end, words })
  }
  // The connection has a logger of its own, which can be off. A text that ends with its first message does not show that.
  const isEchoed = lines.some(({ words }) => words.echoed) || lines.filter(({ words }) => words.parsed).length < 2
  const echoesDue = { Request: 0, Response: 0 }
  const openNodes = new Set<string>()
  let last = { line: 0, end: 0 }
  for (const [line, { end, words }] of lines.entries()) {
    const { node, parsed, bytes, echoed } = words
    const side = /^(?:Send|Request)/.test(parsed ?? bytes ?? echoed ?? '') ? 'Request' : 'Response'
    if (parsed && isEchoed) echoesDue[side]++
    if (echoed) echoesDue[side] = Math.max(0, echoesDue[side] - 1)
    if (node && (side === 'Request' ? parsed : bytes)) openNodes.add(side + node)
    else if (node) openNodes.delete(side + node)
    if (line - last.line > MAX_OPEN_LINES || end - last.end > MAX_OPEN_LENGTH) {
      echoesDue.Request = echoesDue.Response = 0
      openNodes.clear()
    }
    if (openNodes.size + echoesDue.Request + echoesDue.Response === 0) last = { line, end }
  }
  return last.end
}
