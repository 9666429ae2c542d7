/** What the reference says of a record batch beside its fields. */

export const BATCH_SIZE = [
  'The header has 61 bytes, which is the overhead of a batch however many records it has. It is never compressed. The records follow, compressed together if the attributes name a codec.',
]

export const RECORD_SIZE = [
  'How big is a record? Its size is an overhead of at least 7 bytes plus its key, value and headers, before compression. The overhead per record is its length, its attributes, two deltas, keyLength, valueLength and the count of headers. Each header adds two lengths. A message with a value of 100 bytes and no key takes 109 bytes as a record, and 170 bytes alone in a batch.',
  'Except for the attributes, these numbers are [varints](types/#VARINT): one byte up to 63, two up to 8,191, and three up to 1,048,575. So the byte positions below apply only to this example. The record’s headers come last.',
]

export const SNAPPY_FRAMINGS = [
  'Snappy-compressed records come in two framings. The attributes are the same for both, so a decoder must look at the first bytes.',
  'The Java client writes the xerial framing of the snappy-java library. Its header is the magic `82 53 4e 41 50 50 59 00` and two INT32 versions, both 1. Then come raw snappy blocks, each after its length as an INT32.',
  'librdkafka writes one raw snappy block, without a header. Kafka’s broker reads both. Neither is the “framing format” of snappy’s own specification, which `.sz` files use.',
]
