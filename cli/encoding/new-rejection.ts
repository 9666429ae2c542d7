/** Checks a converted request against the brokers' rules. It is loaded on demand, because their tables are large. */
import { judgeLayout, type Layout, VERSION_CODES, type Violation } from '../../codec/index.ts'

/** Whoever asks for a version that current brokers lack has a broker for it. */
const findRejection = (layout: Layout): Violation | undefined =>
  judgeLayout(layout).violations.find(({ code, reaction }) => reaction !== undefined && !VERSION_CODES.includes(code))

/** The rule that only the converted request breaks. A request that was rejected before stays the user's own test. */
export const findNewRejection = (before: Layout, after: Layout): Violation | undefined =>
  findRejection(before) ? undefined : findRejection(after)
