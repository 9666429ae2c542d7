/** `wirescope frames`: every frame of captures, logs and other files, as exchanges or as JSON Lines. */
import {
  CONVERSATION_FORMATS,
  describeUnsavedFailures,
  FrameList,
  hasUnreadableInput,
  loadCodecs,
  MAX_EXPORTED_ROWS,
  NotTrafficError,
  WriterLookAhead,
} from '../../codec/index.ts'
import { choiceOption, flagOption, textOption } from '../process/arguments.ts'
import { whileOutputIsOpen } from '../process/closed-output.ts'
import { type Arguments, type Command, EXIT, UsageError } from '../process/command.ts'
import { noteCoverage } from '../input/coverage.ts'
import { columns } from '../process/columns.ts'
import type { Io } from '../process/io.ts'
import { ProgressLine } from '../process/progress.ts'
import { readWithSchemas } from '../schemas/read-with-schemas.ts'
import { openSchemas } from '../schemas/schema-options.ts'
import { canReadTwice } from '../input/listed-files.ts'
import { afterEach, openLookAhead } from '../input/read-inputs.ts'
import { MermaidDiagram } from '../listing/mermaid.ts'
import { Printer } from '../listing/printer.ts'
import {
  FORM_HELP,
  FORM_OPTION,
  inputOptions,
  KEYLOG_HELP,
  KEYLOG_OPTION,
  resolveInputs,
} from '../input/input-options.ts'
import { TOPIC_NAME_ADVICE } from '../input/topic-names.ts'
import { FILTER_HELP, openWriter, WRITER_HELP, WRITER_OPTIONS } from '../listing/writer-options.ts'

const HELP = `Usage: wirescope frames [OPTIONS] [FILE | FOLDER | -]...

Prints one line for each exchange: time, endpoints, client id, API and version, sizes, latency, topics or group, errors.
It reads pcap and pcapng, also compressed with gzip or zstd, log segments and indexes, and everything that
"wirescope decode" reads.

Options:
${columns([...WRITER_HELP, ['--format mermaid', `a sequence diagram of up to ${MAX_EXPORTED_ROWS} steps, with secrets masked`], ['--finding ID', 'with mermaid: the steps of one finding, such as broker-down-1'], FORM_HELP, KEYLOG_HELP])}

${FILTER_HELP}

Examples:
  wirescope frames trace.pcap --filter 'Fetch error >100ms topic:orders'
  sudo tcpdump -i any -U -w - port 9092 | wirescope frames -
  wirescope frames trace.pcap --filter error --format pcapng > errors.pcapng
  wirescope frames trace.pcap --filter group=shop --format mermaid

Windows PowerShell 5.1 breaks a pcapng that is saved with >. Use cmd there.
`

export const FRAMES: Command = {
  help: HELP,
  options: { ...WRITER_OPTIONS, ...FORM_OPTION, ...KEYLOG_OPTION, finding: { type: 'string' } },
  run: frames,
}

async function frames(args: Arguments, io: Io): Promise<number> {
  const list = new FrameList()
  const supply = await openSchemas(args, io)
  const isFile = await canReadTwice(args.positionals, io)
  const format = choiceOption(args, 'format', [...CONVERSATION_FORMATS, 'mermaid'])
  const diagram = format === 'mermaid' ? new MermaidDiagram(list, args) : undefined
  if (textOption(args, 'finding') !== undefined && (!diagram || textOption(args, 'filter') !== undefined))
    throw new UsageError('--finding needs --format mermaid, and no --filter')
  if (diagram && flagOption(args, 'show-secrets')) io.note('A diagram masks secrets, also with --show-secrets.')
  const writer = openWriter(list, args, io, supply, {
    // A reader wants a lost request beside its retry. Programs keep the order that they know.
    unansweredLast: format !== undefined && format !== 'text',
    waitsForNames: isFile,
    onMatch: diagram?.addExchange,
  })
  const inputs = await resolveInputs(inputOptions(args), io)
  const progress = new ProgressLine(io)
  const printer = new Printer(writer, io, () => progress.clear())
  const ahead = new WriterLookAhead(writer, list, await openLookAhead(inputs, io, progress))
  // Only a compressed message of an old format needs its codec to be counted.
  await loadCodecs()
  await ahead.findCloses()
  await whileOutputIsOpen(async () => {
    await readWithSchemas(supply, inputs, list, io, {
      sink: (index, bytes, gaps) => {
        if (io.isOutputClosed?.() === true) return
        try {
          diagram?.addFrame(index, bytes, gaps)
          writer.take(index, bytes, gaps)
        } catch (error) {
          throw error instanceof NotTrafficError
            ? new UsageError(`${error.message}; --format raw writes its parts`)
            : error
        }
        ahead.closeAfter(index)
      },
      // A line of text has only the size of an index.
      skipsIndexes: (format ?? 'text') === 'text' && textOption(args, 'filter') === undefined,
      onClose: writer.close,
      progress,
      follow: (chunks) => printer.follow(afterEach(ahead.findNames)(chunks), !isFile),
    })
    await printer.end()
    progress.clear()
    await diagram?.print(io)
  })
  progress.clear()
  noteCoverage(io, list, writer.caveats, supply.caveats)
  for (const note of writer.listNotes(supply.advice, TOPIC_NAME_ADVICE)) io.note(note)
  if (format === 'jsonl') for (const note of describeUnsavedFailures(list.connections)) io.note(note)
  if (list.length === 0) io.note('The input has no Kafka frame.')
  return hasUnreadableInput(list.skipped) || list.connections.length === 0 ? EXIT.broken : supply.status
}
