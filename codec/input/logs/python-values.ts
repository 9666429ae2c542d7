/** kafka-python prints the objects that it was given, and not what it wrote for them. */
import { uuidText } from '../../bytes/uuid.ts'
import type { Value } from '../../schema/types.ts'

interface Spelling {
  /** The types of the fields that it can stand in. */
  readonly types: RegExp
  /** Sticky. */
  readonly pattern: RegExp
  readonly read: (found: string) => Value
}

const NONE = /None(?!\w)/y

export const PYTHON_SPELLINGS: readonly Spelling[] = [
  { types: /^uuid$/, pattern: NONE, read: () => uuidText(new Uint8Array(16)) },
  { types: /^bool$/, pattern: NONE, read: () => false },
  // A field of bits is a set, or None if it was not asked for.
  { types: /^int32$/, pattern: NONE, read: () => -(2 ** 31) },
  {
    types: /^int32$/,
    pattern: /\{[\d, ]+\}|set\(\)/y,
    read: (set) => (set.match(/\d+/g) ?? []).reduce((all, bit) => all | (1 << Number(bit)), 0),
  },
  // A member of an enum, such as `<IsolationLevel.READ_COMMITTED: 1>`.
  { types: /^int(?:8|16|32)$/, pattern: /<[\w.]{1,80}: -?\d+>/y, read: (member) => Number(/ (.+)>/.exec(member)![1]) },
]
