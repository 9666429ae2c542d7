import { type FigureRow, set } from '../figure/figure.ts'
import type { Chapter } from './chapter.ts'

const NAME = 'body.Topics[0].Name'

const bothEncodings = (...fields: string[]): FigureRow[] => [
  { label: 'Classic', about: 'Metadata v8', exchange: 'classic-1', fields },
  { label: 'Compact', about: 'Metadata v9', exchange: 'classic-2', fields },
]

export const CLASSIC: Chapter = {
  id: 'classic',
  lead: 'Every string and array begins with its length. Flexible versions have compact lengths, and versions that are not flexible have classic ones.',
  ideas: [
    {
      heading: 'The same topic in both encodings',
      text: 'Both requests ask about one topic.',
      figure: {
        id: 'string-length',
        question: 'Change its name, and watch both lengths.',
        rule: 'A length counts bytes of UTF-8, not characters. A classic string has its length in two bytes, with `ff ff` for null; a compact string usually needs only one, and stores the length plus one (N+1), so that `00` can mean null.',
        rows: bothEncodings('body.Topics'),
        linked: ['body.Topics'],
        presets: [
          {
            label: 'letters',
            answer: 'The name has seven bytes. Its classic length is `00 07`, and its compact length is `08`.',
          },
          {
            label: 'café',
            edits: [set(NAME, 'café')],
            answer:
              'The name has four characters, but five bytes, because “é” is `c3 a9`. Its classic length is `00 05`, and its compact length is `06`.',
          },
          {
            label: 'Empty',
            edits: [set(NAME, '')],
            answer: 'Only the lengths are left. The classic length is `00 00`, and the compact length is `01`.',
          },
          {
            label: '126 bytes',
            edits: [set(NAME, 'a'.repeat(126))],
            answer:
              'The classic length is `00 7e`, and the compact length is `7f`. This is the longest name whose compact length fits into one byte.',
          },
          {
            label: '127 bytes',
            edits: [set(NAME, 'a'.repeat(127))],
            answer:
              'The classic length is `00 7f`, and the compact length is `80 01`. In the compact string, one more byte of text has cost two bytes.',
          },
        ],
      },
    },
    {
      heading: 'When one byte is not enough',
      text: 'A compact length is a [varint](types/#UNSIGNED_VARINT). Each byte carries seven bits of the number, lowest bits first. The boxed bit is 1 if another byte follows.',
      figure: {
        id: 'varint',
        question: 'Try 127, and then 128.',
        rule: 'A number below 128 takes one byte. Divide a larger one by 128: the first byte holds the remainder, plus 128 for the boxed bit, and the quotient follows as a varint.',
        wireType: 'UNSIGNED_VARINT',
        answers: [
          { label: '127', answer: '127 fills all the bits that one byte can carry: `7f`.' },
          { label: '128', answer: '128 takes two bytes, `80 01`. The low bits come first.' },
        ],
      },
    },
    {
      heading: 'Empty is not null',
      text: 'An array begins with the number of its elements. Some arrays can also be null, which means that there is no array at all. A classic count writes null as −1, but a compact count cannot be negative. Negative integers are in two’s complement, where −1 has all bits set, so each of its bytes is `ff`.',
      figure: {
        id: 'array-count',
        question: 'Take the topic away. How do empty and null differ?',
        rule: 'A classic count takes four bytes, and a compact count is a varint of N+1, where `00` is null and `01` is empty. A version that uses compact lengths is called a [flexible version](glossary/#flexible-version).',
        rows: bothEncodings('body.Topics'),
        linked: ['body.Topics'],
        presets: [
          {
            label: 'One topic',
            answer:
              'The classic count is `00 00 00 01`. The compact count is stored plus one, so one topic gives `02`.',
          },
          {
            label: 'Empty',
            edits: [set('body.Topics', [])],
            answer:
              'The classic count is `00 00 00 00`, and the compact count is `01`. An empty array asks the broker about no topic.',
          },
          {
            label: 'Null',
            edits: [set('body.Topics', null)],
            answer:
              'Null asks about all topics. Its classic count is `ff ff ff ff`, and its compact count is `00`. That is why one is added to a compact count: it keeps `00` free for null.',
          },
        ],
      },
    },
  ],
  exchange: 'classic-1',
  side: 'request',
  caption: 'This Metadata request has version 8, the last classic one.',
  passages: [
    {
      from: 'size',
      text: 'The version in the header decides the encoding. Most of the older APIs began with classic versions, and later got flexible ones (KIP-482). ApiVersions changed in version 3, Metadata in version 9, Produce in version 9, and Fetch in version 12. Most newer APIs are flexible from version 0. DescribeClientQuotas and BeginQuorumEpoch are not, and OffsetDelete has no flexible version.',
    },
    {
      from: 'body.Topics',
      text: 'A classic [array](types/#ARRAY) begins with an int32 count, and −1 means null. A [compact array](types/#COMPACT_ARRAY) begins with an unsigned varint of the count plus one, and 0 means null.',
    },
    {
      from: NAME,
      text: 'A classic [string](types/#STRING) has an int16 length. As a [compact string](types/#COMPACT_STRING), “{body.Topics[0].Name}” would begin with the single byte `{body.Topics[0].Name:compact}`.',
    },
    {
      from: 'body.AllowAutoTopicCreation',
      text: 'Integers and booleans are the same in both encodings. A flexible version would also end with a count of tagged fields, which the next unit explains.',
    },
  ],
}
