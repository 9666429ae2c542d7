/** The wire types, under their names in Kafka's protocol guide. */

export interface WireType {
  readonly name: string
  readonly about: string
  /** What the calculator converts: a type of the schema language, a varint, `length` or `tags`. */
  readonly type?: string
  readonly example?: string
  /** Other names, which the search finds. */
  readonly aliases?: readonly string[]
  readonly isCompact?: boolean
  readonly isNullable?: boolean
}

const integer = (name: string, bits: number, example: string): WireType => {
  const min = name.startsWith('U') ? 0n : -(2n ** BigInt(bits - 1))
  const size = bits === 8 ? 'One byte' : `${bits / 8} bytes, big-endian`
  return { name, type: name.toLowerCase(), example, about: `${size}, from ${min} to ${min + 2n ** BigInt(bits) - 1n}.` }
}

/** The four forms of a type that begins with a length. */
const withLength = (name: string, prefix: string, content: string, calculator?: Partial<WireType>): WireType[] =>
  [false, true].flatMap((isNullable) =>
    [false, true].map((isCompact) => ({
      name: `${isCompact ? 'COMPACT_' : ''}${isNullable ? 'NULLABLE_' : ''}${name}`,
      about:
        `${isCompact ? 'The length N plus one comes first, as an UNSIGNED_VARINT' : `The length N comes first, as an ${prefix}`}. Then come ${content}.` +
        (isNullable ? ` Null is ${isCompact ? 'the single byte 00' : 'a length of -1'}.` : ''),
      ...calculator,
      ...(isNullable && { example: 'null' }),
      isCompact,
      isNullable,
    })),
  )

export const WIRE_TYPES: readonly WireType[] = [
  {
    name: 'BOOLEAN',
    type: 'bool',
    aliases: ['bool'],
    example: 'true',
    about: 'One byte: 00 for false, 01 for true. Decoders take any other value as true.',
  },
  integer('INT8', 8, '-1'),
  integer('INT16', 16, '18'),
  { ...integer('INT32', 32, '30000'), aliases: ['int', 'integer'] },
  integer('INT64', 64, '1700000000000'),
  integer('UINT16', 16, '9092'),
  { ...integer('UINT32', 32, '3735928559'), aliases: ['unsigned integer'] },
  {
    name: 'FLOAT64',
    type: 'float64',
    aliases: ['float', 'double', 'floating point'],
    example: '0.5',
    about: 'An IEEE 754 double in 8 bytes, big-endian.',
  },
  {
    name: 'UUID',
    type: 'uuid',
    aliases: ['guid'],
    example: 'Ej5FZ-ibEtOkVkJmFBdAAA',
    about:
      'An ID of 16 bytes, such as a topic id (KIP-516). All zeros means that there is no ID. Kafka prints a UUID as 22 base64url characters. The calculator also takes the form with dashes.',
  },
  {
    name: 'UNSIGNED_VARINT',
    type: 'uvarint',
    aliases: ['uvarint', 'leb128'],
    example: '300',
    about:
      'A number of up to 32 bits, written in 1 to 5 bytes. Each byte holds 7 bits, least significant group first. A byte’s top bit, the continuation bit, is 1 if another byte follows.',
  },
  {
    name: 'VARINT',
    type: 'varint',
    aliases: ['zigzag'],
    example: '-65',
    about:
      'A signed 32-bit integer, used inside records. Zigzag maps 0, -1, 1, -2 to 0, 1, 2, 3, and the result is written as an UNSIGNED_VARINT.',
  },
  {
    name: 'VARLONG',
    type: 'varlong',
    example: '86400000',
    about: 'A signed 64-bit integer in zigzag encoding, in 1 to 10 bytes. A record’s timestamp delta has this type.',
  },
  {
    name: 'compact-length',
    type: 'length',
    example: '300',
    isNullable: true,
    about:
      'Every COMPACT type starts with its length plus one, written as an UNSIGNED_VARINT. One is added because that varint cannot be -1, and null needs a value of its own (KIP-482). So 0 means null, 1 means empty, and an array with one element has the length 2.',
  },
  ...withLength('STRING', 'INT16', 'N bytes of UTF-8', { type: 'string', example: 'café' }),
  ...withLength('BYTES', 'INT32', 'N bytes', { type: 'bytes', example: 'ca fe' }),
  ...withLength('ARRAY', 'INT32', 'N elements of one type, here INT32', { type: '[]int32', example: '1, 2' }),
  ...withLength('RECORDS', 'INT32', 'N bytes of record batches, back to back'),
  {
    name: 'STRUCT',
    about:
      'A struct’s fields are written in the order of the schema, without names, length or padding. In flexible versions a TAG_BUFFER follows.',
  },
  {
    name: 'NULLABLE_STRUCT',
    about: 'A null struct is the single byte ff. Otherwise the byte 01 comes first, and the STRUCT follows (KIP-893).',
  },
  {
    name: 'TAG_BUFFER',
    type: 'tags',
    example: '0=01, 5=68 69',
    about:
      'The optional fields at the end of a struct (KIP-482). The editor calls them tagged_fields, and other texts TAGGED_FIELDS or _tagged_fields. A count comes first, and then the tag, size and data of each field, in ascending order of tags. Count, tag and size are UNSIGNED_VARINTs, and are not stored plus one. An empty buffer is 00.',
  },
]
