/** The options that say which exchanges are written, and how, for all commands that write some. */
import { CONVERSATION_FORMATS, ConversationWriter, parseFilter } from '../../codec/index.ts'
import type { FrameList } from '../../codec/index.ts'
import { choiceOption, flagOption, textOption } from '../arguments.ts'
import { COLOUR_CHOICES, painter } from '../colours.ts'
import type { Arguments } from '../command.ts'
import { columns } from '../help.ts'
import type { Io } from '../io.ts'
import { UsageError } from '../usage-error.ts'

export const WRITER_OPTIONS = {
  filter: { type: 'string' },
  format: { type: 'string', short: 'f' },
  'show-secrets': { type: 'boolean' },
  color: { type: 'string' },
} as const

export const WRITER_HELP = [
  ['--filter TEXT', 'only exchanges that match all words of the text (below)'],
  [
    '-f, --format FORMAT',
    'text, or jsonl: one JSON object for each frame;\npcapng (a capture) or raw bytes, with asterisks over secrets: checksums can then be wrong',
  ],
  ['--show-secrets', 'show passwords and tokens'],
  ['--color WHEN', 'auto, always or never'],
] as const

export const FILTER_HELP = `Words of a filter; a minus in front means the opposite (--filter=-Fetch):
${columns([
  ['Fetch, Metadata', 'one of these APIs'],
  ['v13', 'this version'],
  ['error, error:35', 'any error code in the frames, or this one by number or name'],
  ['unanswered, incomplete', 'no response was found; bytes are missing'],
  ['slow, waiting', 'the answer took over 100 ms; it waited for records or members'],
  ['records, throttled', 'there are records; the client has to wait'],
  ['retry, rebalance', 'sent again after an error; members join or leave a group'],
  ['leader, coordinator', 'another broker than before'],
  ['transaction, session', 'records behind an open transaction; begin and end of fetch sessions'],
  ['>100ms, <2s, >1MB', 'how long the answer took; how large one of the frames is'],
  ['topic:orders, group:shop', 'a part of a name; also client:, connection:, id:'],
  ['kettle, "two words"', 'a part of any name; a text in the bytes'],
])}`

/** Writes the exchanges of a list as the options say. Rejects with UsageError. */
export function openWriter(
  list: FrameList,
  args: Arguments,
  io: Io,
  { unansweredLast = false } = {},
): ConversationWriter {
  const format = choiceOption(args, 'format', CONVERSATION_FORMATS) ?? 'text'
  if ((format === 'pcapng' || format === 'raw') && io.outIsTerminal)
    throw new UsageError(`--format ${format} is binary: redirect the output with > FILE`)
  const filter = parseFilter(textOption(args, 'filter') ?? '')
  if (filter.problem !== undefined) throw new UsageError(filter.problem)
  const paint = painter(choiceOption(args, 'color', COLOUR_CHOICES) ?? 'auto', io)
  return new ConversationWriter(list, {
    format,
    filter,
    paint,
    unansweredLast,
    showSecrets: flagOption(args, 'show-secrets'),
  })
}
