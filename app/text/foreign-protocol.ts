/** Names other protocols. */
import { formatForeign, type Foreign } from '../../codec/index.ts'

/** What bytes of another protocol are, taken from the first sentence of their diagnosis. */
export const foreignProtocolName = (foreign: Foreign): string =>
  /it is (.+?)(?: \(|\.( |$))/.exec(formatForeign(foreign))?.[1] ?? 'not Kafka'
