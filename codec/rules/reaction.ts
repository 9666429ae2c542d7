/** What a broker does with a request, as data and as a sentence. */
import type { Layout } from '../layout/layout.ts'
import type { RuleText } from './rule.ts'

export interface Reaction {
  /** A broker returns an error, closes the connection, never responds, waits for more bytes, or tolerates a malformed request. */
  readonly kind: 'error' | 'closed' | 'silent' | 'waiting' | 'tolerated'
  /** Such as `INVALID_RECORD`. With `closed`, it is only in the broker's log. */
  readonly error?: string
  /** The error that comes first in some states, such as when the group does not exist. */
  readonly otherError?: string
  /** The releases that react so, if not all do: `4.0 and later`. */
  readonly releases?: string
}

/** With acks 0 there is no response to carry an error, so the broker closes the connection. */
export function resolveReaction(
  layout: Layout,
  { reaction, otherError, releases }: Pick<RuleText, 'reaction' | 'otherError' | 'releases'>,
): Reaction | undefined {
  if (reaction === undefined) return undefined
  const acks = layout.subject.schema?.name === 'ProduceRequest' ? layout.row('body.Acks') : -1
  const isError = reaction !== 'closed' && reaction !== 'silent'
  return {
    kind: !isError ? (reaction as 'closed' | 'silent') : acks >= 0 && layout.value(acks) === 0 ? 'closed' : 'error',
    ...(isError && { error: reaction }),
    ...(otherError && { otherError }),
    ...(releases !== undefined && { releases }),
  }
}

/** `isMisread`: whether the values that a broker reads are not those that were meant. */
export function formatReaction({ kind, error, otherError, releases }: Reaction, isMisread = false): string {
  const brokers = releases === undefined ? 'Brokers' : `Kafka ${releases}`
  const errors = otherError === undefined ? error : `${error} or ${otherError}`
  if (kind === 'tolerated')
    return isMisread ? `${brokers} accept this, but read other values.` : `${brokers} tolerate this.`
  if (kind === 'waiting') return 'If these are all the bytes sent, brokers keep waiting and send no response.'
  if (kind === 'silent') return `${brokers} send no response.`
  if (kind === 'error') return `${brokers} reject this with ${errors}.`
  if (error === undefined) return `${brokers} close the connection.`
  return `${brokers} reject this with ${errors}, and close the connection because Acks is 0.`
}

/** The reaction of a broker whose `setting` has its default. */
export function formatDefaultReaction({ kind, error, releases }: Reaction, setting: string): string {
  const broker = releases === undefined ? 'a broker' : `a broker from ${releases.replace('and later', 'on')}`
  if (error === undefined) return `With default settings, ${broker} closes the connection (${setting}).`
  const closes = kind === 'closed' ? ' It closes the connection because Acks is 0.' : ''
  return `With default settings, ${broker} rejects this: ${error} (${setting}).${closes}`
}
