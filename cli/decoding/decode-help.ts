/** The help for the options that say how frames are read and printed. */
import { KEYLOG_HELP } from '../input/input-options.ts'
import { TOPIC_NAME_HELP } from '../input/topic-names.ts'
import { KNOWN_TOPICS, listInputForms } from '../../codec/index.ts'
import { SCHEMA_HELP } from '../schemas/schema-options.ts'

/** Names in lines of at most about 90 characters. */
const wrapped = (names: readonly string[]): string =>
  names
    .join(', ')
    .replace(/(.{1,84})(?:, |$)/g, '$1,\n')
    .replace(/,\n$/, '')

/** The options that say how to read the input. */
export const READ_HELP: readonly (readonly [option: string, meaning: string])[] = [
  ['--form NAME', `the input format:\n${wrapped(listInputForms().map(({ form }) => form))}`],
  ['--api NAME|KEY', 'the API: Fetch, 1, FetchResponse'],
  ['--version N', 'its version'],
  ['--side SIDE', 'request or response'],
  [
    '--layout LAYOUT',
    'what the bytes are: size+header+body, header+body, body, recordset,\npart:PATH (elements of an array of --api, such as part:Topics.Partitions),\nmetadata-record-value, value:SCHEMA (a structure after its int16 version,\nsuch as value:OffsetCommitValue), reading:NAME (record, record-value, text, json,\njson-members, protobuf, schema-registry, schema-registry-protobuf, sasl-plain ...)',
  ],
  ['--topic NAME', `the topic of the records, for its schemas or as one of Kafka's own:\n${wrapped(KNOWN_TOPICS)}`],
  ...SCHEMA_HELP,
  KEYLOG_HELP,
  ...TOPIC_NAME_HELP,
  ['--limit BYTES', 'the maximum size of one batch after decompression: 64MiB by default'],
]

export const PRINT_HELP: typeof READ_HELP = [
  [
    '-f, --format FORMAT',
    'tree (default), json, jsonl (one frame per line), hex (bytes with their fields),\nmarkdown (a table of the fields)',
  ],
  ['--explain', 'add field descriptions to the tree'],
  ['--show-secrets', 'show passwords and tokens, and quote skipped text; by default both are masked'],
  ['--color WHEN', 'auto (on a terminal, unless NO_COLOR is set), always, never'],
]
