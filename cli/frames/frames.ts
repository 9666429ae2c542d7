/** `wirescope frames`: every frame of captures, logs and other files, as exchanges or as JSON Lines. */
import { formatSkipped, FrameList, InputSequence } from '../../codec/index.ts'
import type { Arguments, Command } from '../command.ts'
import { EXIT } from '../command.ts'
import { columns } from '../help.ts'
import type { Io } from '../io.ts'
import { Progress } from '../progress.ts'
import { openInputs } from './open-input.ts'
import { FILTER_HELP, openWriter, WRITER_HELP, WRITER_OPTIONS } from './writer-options.ts'

const HELP = `Usage: wirescope frames [OPTIONS] [FILE | FOLDER | -]...

Prints one line for each exchange: time, client and broker, API and version, sizes, latency, topics or group, errors.
It reads pcap and pcapng, also compressed with gzip or zstd, files of Kafka's log, and everything that
"wirescope decode" reads.

Options:
${columns(WRITER_HELP)}

${FILTER_HELP}

Examples:
  wirescope frames trace.pcap --filter 'Fetch error >100ms topic:orders'
  sudo tcpdump -U -w - port 9092 | wirescope frames -
  wirescope frames trace.pcap --filter error --format pcapng > errors.pcapng
`

export const FRAMES: Command = {
  name: 'frames',
  summary: 'the frames of captures, logs and other files, in order',
  help: HELP,
  options: WRITER_OPTIONS,
  run: frames,
}

async function frames(args: Arguments, io: Io): Promise<number> {
  const list = new FrameList()
  const writer = openWriter(list, args, io)
  const progress = new Progress(io)
  const flush = async (): Promise<void> => {
    const output = writer.output()
    if (output.length === 0) return
    progress.clear()
    await io.write(output)
  }
  /** What was found is written before more is read, so that live traffic is printed as it arrives. */
  async function* flushing(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      yield chunk
      await flush()
    }
  }
  const sequence = new InputSequence(list, {
    sink: writer.take,
    onClose: writer.takeClose,
    onRemark: (text) => {
      progress.clear()
      io.note(text)
    },
    onProgress: (bytes) => progress.step(`Reading: ${(bytes / 2 ** 20).toFixed(0)} MiB, ${String(list.length)} frames`),
  })
  for await (const { name, chunks } of openInputs(args.positionals, io))
    await sequence.read({ name, chunks: flushing(chunks) })
  sequence.end()
  writer.end()
  await flush()
  const skipped = formatSkipped(list.skipped)
  progress.clear()
  if (skipped !== undefined) io.note(skipped)
  if (list.length === 0) io.note('There is no frame to show.')
  const isIncomplete = 'refused-file' in list.skipped || 'unparsed-line' in list.skipped
  return isIncomplete || list.connections.length === 0 ? EXIT.broken : EXIT.decoded
}
