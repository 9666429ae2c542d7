/** Kafka's generator copies names, defaults and descriptions into Java source. These are the ones that it or the compiler refuses. */
import { isScalar } from '../schema/resolve.ts'
import type { FieldSchema } from '../schema/types.ts'
import { fitsType } from './check-schema.ts'

const KEYWORDS = `abstract assert boolean break byte case catch char class const continue default do double else enum extends
  false final finally float for goto if implements import instanceof int interface long native new null package private
  protected public return short static strictfp super switch synchronized this throw throws transient true try void
  volatile while`
/** A field's getter has its name, and so collides with a method that has no parameters. */
const METHODS = `clone duplicate finalize getClass hashCode highestSupportedVersion lowestSupportedVersion notify notifyAll
  toString unknownTaggedFields wait`

const RESERVED: ReadonlySet<string> = new Set(`${KEYWORDS} ${METHODS}`.split(/\s+/))

interface Place {
  readonly isInMessage: boolean
  /** A struct with a `mapKey` is the element of a linked collection. */
  readonly hasKeys: boolean
}

export const isReservedInJava = (key: string, { isInMessage, hasKeys }: Place): boolean =>
  RESERVED.has(key) || (isInMessage && key === 'apiKey') || (hasKeys && (key === 'next' || key === 'prev'))

/** A struct becomes an inner class, which hides one of these from the code around it. */
const USED_CLASSES: ReadonlySet<string> = new Set(
  'Field List Message Object Override Readable Schema String Type Writable'.split(' '),
)

export const isReservedClass = (name: string): boolean => USED_CLASSES.has(name)

const MAX_JAVA_INT = 0x7fffffff

/** A leading zero makes a literal octal, and a hexadecimal one has no sign. */
const JAVA_INTEGER = /^(?:-?(?:0[0-7]*|[1-9]\d*)|0x[\da-fA-F]+)$/
const JAVA_DOUBLE = /^(?:[-+]?(?:(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?|Infinity))$/
const JAVA_STRING_CONTENT = /^(?:[^"\\\n\r]|\\(?:[bstnfr"'\\0-7]|u+[\da-fA-F]{4}))*$/

/** The generator escapes nothing. */
export const isJavaString = (text: string): boolean => JAVA_STRING_CONTENT.test(text)

export const STRING_RULE = 'goes into Java source as it is, so it cannot have a bare quote, backslash or line break'

/** The end of a sentence about the field; undefined if its default is sound. */
export function findDefaultFault(field: FieldSchema, isAlwaysNullable: boolean): string | undefined {
  const { type, default: text = '' } = field
  // The generator does not read the default of records.
  if (text === '' || type === 'records') return undefined
  const hasOnlyNull = type === 'bytes' || !isScalar(type)
  if (text === 'null' && (hasOnlyNull || type === 'string'))
    return isAlwaysNullable ? undefined : 'has the default null, so "nullableVersions" must have all of its versions'
  if (hasOnlyNull) return 'can have no other default than null'
  if (type === 'string') return isJavaString(text) ? undefined : `has a default that ${STRING_RULE}`
  const isInteger = type.includes('int')
  const isReadable = isInteger
    ? JAVA_INTEGER.test(text)
    : type === 'float64'
      ? JAVA_DOUBLE.test(text.trim())
      : text !== 'null'
  if (!isReadable || !fitsType(field)) return `has a default that Java cannot read as ${type}`
  // The literal gets no L.
  const isTooLarge = type === 'uint32' && !text.startsWith('0x') && Number(text) > MAX_JAVA_INT
  return isTooLarge ? 'has a default that is too large for a Java int' : undefined
}
