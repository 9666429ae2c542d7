import type { Edit } from '../../../../codec/index.ts'
import { append, set } from '../figure/figure.ts'
import type { Chapter } from './chapter.ts'

const addTag = (tag: number, ...data: number[]): Edit => ({
  op: 'addTag',
  path: 'body.Topics[0]',
  tag,
  data: Uint8Array.from(data),
})
const TAG_99 = addTag(99, 0xc0, 0xff, 0xee)

export const TAGS: Chapter = {
  id: 'tags',
  lead: 'Kafka sends no field names, so a new field normally needs a new version. A tagged field does not. It comes with an identifying number, the tag, and with its size.',
  ideas: [
    {
      heading: 'Count, tag, size, value',
      text: 'This request ends with two strings. RackId is an ordinary field. ClusterId is tagged. Three numbers come before it: the count of tagged fields, its tag, and its size.',
      figure: {
        id: 'tag-default',
        question: 'Set both strings to their defaults. What is left of each?',
        rule: 'The count of tagged fields, each tag and each size are [varints](types/#UNSIGNED_VARINT), and are not stored plus one. Kafka leaves out a tagged field that has its default value.',
        rows: [{ exchange: 'ping-7', fields: ['body.RackId..body'] }],
        presets: [
          {
            label: 'Both set',
            edits: [set('body.RackId', 'eu'), set('body.ClusterId', 'prod')],
            answer: 'The size, 5, covers the whole string: its length byte and four letters.',
          },
          {
            label: 'Defaults',
            answer:
              'RackId is empty by default, and still takes a byte, `01`. ClusterId is null by default, and is then left out, so the count of tagged fields is `00`.',
          },
        ],
      },
    },
    {
      heading: 'A field that nobody knows',
      text: 'A client from the future could say more about a topic than today’s brokers understand. No version of Kafka defines tag 99.',
      figure: {
        id: 'unknown-tag',
        question: 'Send tag 99 anyway. Does the next field survive?',
        rule: 'A decoder skips a field whose tag it does not know, and the size tells it how many bytes to skip. Tags are written in ascending order.',
        rows: [{ exchange: 'classic-2', fields: ['body.Topics[0].Name..body.AllowAutoTopicCreation'] }],
        presets: [
          { label: 'No tag', answer: 'The count is `00`, so the next field follows at once.' },
          {
            label: 'Tag 99',
            edits: [TAG_99],
            answer: 'It does. The decoder reads the size, `03`, skips three bytes, and lands on the next field.',
          },
          {
            label: 'Tag 99, then tag 7',
            edits: [TAG_99, addTag(7, 0x01)],
            answer:
              'The next field still survives, and the count is `02`. Tag 7 goes before tag 99, because tags are written in ascending order.',
          },
        ],
      },
    },
    {
      heading: 'Why there is a 00 everywhere',
      text: 'In a [flexible version](glossary/#flexible-version), every [struct](glossary/#struct) ends with its count of tagged fields, even if it has none. The count and the fields after it are also called the tag buffer.',
      figure: {
        id: 'tag-buffers',
        question: 'Ask for two topics. How many tag buffers does the request have?',
        rule: 'In a flexible request, a tag buffer ends the header, each struct in the body, and the body itself. An empty tag buffer is the single byte `00`.',
        rows: [{ exchange: 'classic-2', fields: ['header._tags..body.Topics', 'body._tags'] }],
        presets: [
          {
            label: '1 topic',
            answer: 'With one topic, the request has three tag buffers. Each is empty, so it is a single `00`.',
          },
          {
            label: '2 topics',
            edits: [append('body.Topics', { name: 'db' })],
            answer: 'Four: one ends the header, one ends each topic, and one ends the body.',
          },
        ],
      },
    },
  ],
  exchange: 'ping-1',
  side: 'response',
  caption: 'The producer of the first unit got this response. It did not need the tagged fields, and skipped them.',
  passages: [
    { from: 'size', text: 'First come the fields that every decoder must know.' },
    {
      from: 'body.ApiKeys',
      text: 'Each struct in an array can have its own [tagged fields](types/#TAG_BUFFER) (KIP-482). These structs have none, so each ends with a zero.',
    },
    {
      from: 'body._tags',
      text: 'The message itself has {body._tags:word} tagged fields. Their count comes first, and then the tag, size and data of each. Count, tag and size are [unsigned varints](types/#UNSIGNED_VARINT), and none of them is stored plus one. Tags are in ascending order, and Kafka omits a field that has its default value.',
    },
  ],
}
