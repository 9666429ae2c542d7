/** The options that say which exchanges are written, and how, for all commands that write some. */
import {
  CONVERSATION_FORMATS,
  ConversationWriter,
  type Filter,
  type FrameList,
  parseFilter,
  type WriterOptions,
} from '../../codec/index.ts'
import { choiceOption, flagOption, textOption } from '../process/arguments.ts'
import { COLOUR_CHOICES, painter } from '../process/colours.ts'
import { type Arguments, UsageError } from '../process/command.ts'
import { columns } from '../process/columns.ts'
import type { Io } from '../process/io.ts'
import { NODE_DECOMPRESSORS } from '../process/node-engines.ts'
import { SECRETS_ADVICE } from '../process/secrets-advice.ts'
import { SCHEMA_HELP, SCHEMA_OPTIONS } from '../schemas/schema-options.ts'
import type { SchemaSupply } from '../schemas/schema-supply.ts'
import { TOPIC_NAME_HELP, TOPIC_NAME_OPTIONS } from '../input/topic-names.ts'

export const WRITER_OPTIONS = {
  filter: { type: 'string' },
  format: { type: 'string', short: 'f' },
  'show-secrets': { type: 'boolean' },
  color: { type: 'string' },
  ...SCHEMA_OPTIONS,
  ...TOPIC_NAME_OPTIONS,
} as const

export const WRITER_HELP = [
  ['--filter TEXT', 'only exchanges that match the filter (see below)'],
  [
    '-f, --format FORMAT',
    'text, or jsonl: one JSON object for each frame;\npcapng (a capture) or raw bytes, with secrets masked, which can invalidate checksums',
  ],
  ...SCHEMA_HELP,
  ...TOPIC_NAME_HELP,
  ['--show-secrets', 'show passwords and tokens'],
  ['--color WHEN', 'auto, always or never'],
] as const

export const FILTER_HELP = `Filter terms. All must match; || separates alternatives, ( ) group, and a leading minus negates (--filter=-Fetch):
${columns([
  ['Fetch, api:Metadata, v13', 'any of these APIs; this version'],
  ['Acks=0, MaxWaitMs>500', 'any protocol field, with = != < <= > >='],
  ['latency>100ms, size>1MB', 'also >100ms and >1MB; time>2s counts from the start of the capture'],
  ['topic:orders, group:shop', 'part of a name; also client:, broker:, connection:, id:'],
  ['client=shop-1', 'a whole name; also topic=, group=, broker=, api='],
  ['error, error:35', 'any error code, or this one by number or name'],
  ['is:failed, is:no-response', 'an error that is not routine, or the broker closed; a response was due'],
  ['is:malformed', 'the fields or the size of a frame are broken'],
  ['unanswered, incomplete', 'the input has no response; a frame is truncated'],
  ['slow, waiting', 'latency over 100 ms; a long poll for records or members'],
  ['records, throttled', 'has records; has a throttle time'],
  ['retry, rebalance', 'a retried request; members join or leave a group'],
  ['leader, coordinator', 'the leader or coordinator has changed'],
  ['transaction, session', 'records held back by an open transaction; a fetch session begins or ends'],
  ['key=k1, offset>=10', 'a record as its row prints it; also value=, partition= and !='],
  ['key:k1, value:PAID', 'part of a decoded key or value'],
  ['aborted, committed, tombstone', 'a record with this mark; also is:aborted and so on'],
  ['EndTxn aborted, EndTxn commit', 'a request to abort or to commit; committed: a commit that the broker accepted'],
  ['is:marker, is:open', 'a commit or abort marker; a record of a transaction that has not ended'],
  ['log:orders-0', 'the files or records of this partition'],
  ['header:trace=ab', 'a record header with this name, and part of its value; also header:trace'],
  ['partition:3, offset:10..20', 'records there; also offset:>=10 and partition:0,2'],
  ['kettle, "two words"', 'part of any name; a string in the bytes, also in compressed batches'],
])}`

/** Writes the exchanges of a list as the options say. Rejects with UsageError. */
export function openWriter(
  list: FrameList,
  args: Arguments,
  io: Io,
  supply: SchemaSupply,
  {
    unansweredLast = false,
    waitsForNames = false,
    onMatch,
  }: Pick<WriterOptions, 'unansweredLast' | 'waitsForNames' | 'onMatch'> = {},
): ConversationWriter {
  const format = onMatch ? 'text' : (choiceOption(args, 'format', CONVERSATION_FORMATS) ?? 'text')
  if ((format === 'pcapng' || format === 'raw') && io.outIsTerminal)
    throw new UsageError(`--format ${format} is binary: redirect the output with > FILE`)
  const filter = filterOption(args, io)
  const paint = painter(choiceOption(args, 'color', COLOUR_CHOICES) ?? 'auto', io)
  return new ConversationWriter(list, {
    format,
    filter,
    paint,
    schemas: supply.isGiven ? () => supply.schemas : undefined,
    unansweredLast,
    waitsForNames,
    onMatch,
    holdsLastLine: true,
    secretsAdvice: SECRETS_ADVICE,
    decompressors: NODE_DECOMPRESSORS,
    showSecrets: flagOption(args, 'show-secrets'),
  })
}

/** Throws UsageError. */
export function filterOption(args: Arguments, io: Io): Filter {
  const filter = parseFilter(textOption(args, 'filter') ?? '')
  if (filter.problem !== undefined) throw new UsageError(filter.problem)
  if (filter.hint !== undefined) io.note(filter.hint)
  return filter
}
