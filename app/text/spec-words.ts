/** What other protocols are called. */
import { formatForeign, type Foreign } from '../../codec/index.ts'

/** The first sentence on bytes that are another protocol's: what they are. */
export const foreignWords = (foreign: Foreign): string =>
  /it is (.+?)(?: \(|\.( |$))/.exec(formatForeign(foreign))?.[1] ?? 'not Kafka'
