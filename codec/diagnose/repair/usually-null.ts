/** The strings that most messages leave null. An encoder without a value for one forgets it sooner than its neighbour. */
import { utf8Decode } from '../../bytes/utf8.ts'
import { writtenAt } from '../../bytes/written-length.ts'
import type { GrammarSlot } from './grammar.ts'
import type { Intended } from './meant-lengths.ts'

/** How their names end, and what their values look like. */
const USUALLY_NULL: readonly (readonly [name: RegExp, value: RegExp])[] = [
  [/Rack(?:Id)?$/, /rack|zone|^(?:az|dc|r)-?\d|^[a-z]+-[a-z]+-?\d[-a-z]*$/i],
  [/InstanceId$/, /instance|static/i],
  [/(?:ErrorMessage|Reason)$/, / /],
]

const findLook = ({ name }: GrammarSlot): RegExp | undefined => USUALLY_NULL.find(([end]) => end.test(name))?.[1]

export const isUsuallyNull = (slot: GrammarSlot): boolean =>
  slot.kind === 'string' && slot.nullable && findLook(slot) !== undefined

const MAX_CHECKED_BYTES = 64

/** Null, unless the string that stands in the field's place looks like the field's own value. */
export const nullUnlessWritten: Intended = (_, slot, bytes, at) => {
  const { width, plus } = slot.encoding
  const { value = 0, end = at } = writtenAt(bytes, at, width === 2 ? 'int16' : 'uvarint') ?? {}
  const text = utf8Decode(bytes.subarray(end, end + Math.min(MAX_CHECKED_BYTES, value - plus)))
  return findLook(slot)!.test(text) ? NaN : -1
}
