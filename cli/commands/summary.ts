/** `wirescope summary`: what went wrong in a capture, and who causes the load. */
import {
  describeChecked,
  formatSummary,
  hasUnreadableInput,
  isNothingRead,
  summarise,
  visibleJson,
} from '../../codec/index.ts'
import { choiceOption } from '../process/arguments.ts'
import { COLOUR_CHOICES, painter } from '../process/colours.ts'
import type { Arguments, Command } from '../process/command.ts'
import { EXIT } from '../process/command.ts'
import { noteCoverage } from '../input/coverage.ts'
import { KEYLOG_HELP, KEYLOG_OPTION } from '../input/input-options.ts'
import { TOPIC_NAME_HELP, TOPIC_NAME_OPTIONS } from '../input/topic-names.ts'
import { columns } from '../process/columns.ts'
import { inspectInputs } from '../listing/inspect-inputs.ts'
import type { Io } from '../process/io.ts'
import { MESSAGE_SCHEMA_HELP, MESSAGE_SCHEMA_OPTION } from '../schemas/schema-options.ts'

const HELP = `Usage: wirescope summary [OPTIONS] [FILE | FOLDER | -]...

Prints the findings of a capture: what failed, for which client, and what to change. Then requests, bytes, errors,
latency, batching and compression by client, API, topic and broker, and the assignments of each group.
It reads everything that "wirescope frames" reads.

Options:
${columns([
  ['-f, --format FORMAT', 'text (default), json or markdown'],
  [
    '--fail-on SEVERITY',
    'error or warning: exit with status 1 if a finding is at least this severe, or nothing was read',
  ],
  KEYLOG_HELP,
  ...TOPIC_NAME_HELP,
  ['--color WHEN', 'auto, always or never'],
  MESSAGE_SCHEMA_HELP,
])}

Exit status: 0 summarised; 1 --fail-on has failed, or truncated or unreadable input; 2 wrong usage.

Examples:
  wirescope summary trace.pcap
  wirescope summary trace.pcap --format json | jq '.clients[] | {id, p99Ms}'
  wirescope summary captures/ --format markdown --fail-on warning > report.md
`

export const SUMMARY: Command = {
  help: HELP,
  options: {
    ...MESSAGE_SCHEMA_OPTION,
    ...KEYLOG_OPTION,
    ...TOPIC_NAME_OPTIONS,
    format: { type: 'string', short: 'f' },
    'fail-on': { type: 'string' },
    color: { type: 'string' },
  },
  run: printSummary,
}

async function printSummary(args: Arguments, io: Io): Promise<number> {
  const format = choiceOption(args, 'format', ['text', 'json', 'markdown']) ?? 'text'
  const failOn = choiceOption(args, 'fail-on', ['error', 'warning'])
  const paint = painter(choiceOption(args, 'color', COLOUR_CHOICES) ?? 'auto', io)
  const inspection = await inspectInputs(args, io)
  const { list } = inspection
  const summary = summarise(inspection)
  await io.write(format === 'json' ? `${visibleJson(summary, 2)}\n` : formatSummary(summary, format, paint))
  // On a terminal, the text has just said it.
  const isShown = format !== 'json' && io.outIsTerminal
  if (!isShown) noteCoverage(io, list)
  const isUnchecked = isNothingRead(summary.coverage)
  if (isUnchecked && !isShown) io.note(describeChecked(summary.coverage))
  const hasFailed =
    failOn !== undefined &&
    (isUnchecked || summary.findings.some(({ severity }) => severity === 'error' || severity === failOn))
  // A capture without Kafka traffic has a summary, but an empty file or a text without frames is a mistake.
  const isWrongFile = list.connections.length === 0 && ('text-line' in list.skipped || 'empty-file' in list.skipped)
  return hasFailed || isWrongFile || hasUnreadableInput(list.skipped) ? EXIT.broken : EXIT.decoded
}
