/** `wirescope records`: one line for each record in captures, log segments and dumps. */
import {
  FrameList,
  hasUnreadableInput,
  IDLE_MS,
  loadCodecs,
  RECORD_FORMATS,
  RecordListing,
  RecordWriter,
} from '../../codec/index.ts'
import { choiceOption, flagOption } from '../process/arguments.ts'
import { whileOutputIsOpen } from '../process/closed-output.ts'
import { type Arguments, type Command, EXIT } from '../process/command.ts'
import { noteCoverage } from '../input/coverage.ts'
import { afterEach, openLookAhead, readInputs } from '../input/read-inputs.ts'
import {
  FORM_HELP,
  FORM_OPTION,
  inputOptions,
  KEYLOG_HELP,
  KEYLOG_OPTION,
  resolveInputs,
} from '../input/input-options.ts'
import { TOPIC_NAME_ADVICE, TOPIC_NAME_HELP, TOPIC_NAME_OPTIONS } from '../input/topic-names.ts'
import { FILTER_HELP, filterOption } from '../listing/writer-options.ts'
import { columns } from '../process/columns.ts'
import type { Io } from '../process/io.ts'
import { NODE_DECOMPRESSORS } from '../process/node-engines.ts'
import { ProgressLine } from '../process/progress.ts'
import { SECRETS_ADVICE } from '../process/secrets-advice.ts'
import { openSchemas, SCHEMA_HELP, SCHEMA_OPTIONS } from '../schemas/schema-options.ts'

const HELP = `Usage: wirescope records [OPTIONS] [FILE | FOLDER | -]...

Prints one line for each record: topic, partition, offset, timestamp, key, value and headers. A record that is produced
and fetched appears twice. Text and JSON are recognised; Avro and Protobuf need their schemas.
It reads everything that "wirescope frames" reads, and the records that tools print: kcat -J, the console consumer,
the REST proxy, AWS Lambda events, and ConsumerRecord of Python and Java.

Options:
${columns([
  ['--filter TEXT', 'only records that match the filter (see below)'],
  ['-f, --format FORMAT', 'text (default), jsonl or csv'],
  FORM_HELP,
  ...SCHEMA_HELP,
  KEYLOG_HELP,
  ...TOPIC_NAME_HELP,
  ['--show-secrets', 'show passwords and tokens in configuration topics and printed records'],
])}

${FILTER_HELP}

Examples:
  kcat -C -b localhost -t orders -e -J | wirescope records --schemas schemas/
  wirescope records trace.pcap --schemas schemas/ --filter 'Produce topic:orders key:1042'
  wirescope records orders-0/ --registry http://localhost:8081 --format jsonl
`

export const RECORDS: Command = {
  help: HELP,
  options: {
    ...SCHEMA_OPTIONS,
    ...FORM_OPTION,
    ...KEYLOG_OPTION,
    ...TOPIC_NAME_OPTIONS,
    filter: { type: 'string' },
    format: { type: 'string', short: 'f' },
    'show-secrets': { type: 'boolean' },
  },
  run: records,
}

const MAX_BUFFERED_BYTES = 1 << 16

async function records(args: Arguments, io: Io): Promise<number> {
  const format = choiceOption(args, 'format', RECORD_FORMATS) ?? 'text'
  const filter = filterOption(args, io)
  const supply = await openSchemas(args, io)
  const inputs = await resolveInputs(inputOptions(args), io)
  await loadCodecs()
  const progress = new ProgressLine(io)
  const list = new FrameList()
  const listing = new RecordListing(list, {
    filter,
    showSecrets: flagOption(args, 'show-secrets'),
    decompressors: NODE_DECOMPRESSORS,
    lookAhead: await openLookAhead(inputs, io, progress),
  })
  const { reader, scan, notes } = listing
  const writer = new RecordWriter(format)
  const flush = (): Promise<void> => {
    progress.clear()
    return io.write(writer.output())
  }
  const print = async (isEnd: boolean): Promise<void> => {
    const exchanges = await listing.drain(isEnd)
    reader.schemas = await supply.fetchFor(
      exchanges.flatMap(({ frames }) => frames),
      reader.topics,
    )
    for (const record of listing.match(exchanges)) {
      if (io.isOutputClosed?.() === true) continue
      writer.write(record, listing.originOf(record))
      if (record.isDecoded) notes.addDecoded(record)
      if (writer.length > MAX_BUFFERED_BYTES) await flush()
    }
    if (writer.length > 0) await flush()
  }
  const follow = afterEach((chunk) => {
    if (chunk.length === 0) scan.wait(IDLE_MS)
    return print(false)
  })
  let hasLostRecords = false
  const isWhole = await whileOutputIsOpen(async () => {
    await readInputs(inputs, list, io, { sink: scan.add, skipsIndexes: true, onClose: scan.end, progress, follow })
    hasLostRecords = reader.hasLostRecords
    await print(true)
  })
  // Ctrl+C truncates the frames that are in flight.
  hasLostRecords ||= reader.hasLostRecords && (!isWhole || (await io.isInterrupted?.()) !== true)
  noteCoverage(io, list, notes.counts, supply.caveats)
  if (!listing.hasMatches)
    io.note(filter.terms.length > 0 ? 'No record matches the filter.' : 'There is no record to show.')
  for (const note of listing.listNotes(supply.advice, TOPIC_NAME_ADVICE, SECRETS_ADVICE)) io.note(note)
  return hasLostRecords || reader.hasCorruptRecords || hasUnreadableInput(list.skipped) || list.connections.length === 0
    ? EXIT.broken
    : supply.status
}
