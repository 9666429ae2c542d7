/** `wirescope tap`: forwards between clients and brokers, and shows every frame in the terminal and in a page. */
import { type ConversationWriter, FactReader, loadCodecs, topicIndexOf, toRecordFrame } from '../../codec/index.ts'
import { SECRETS_ADVICE } from '../process/secrets-advice.ts'
import { flagOption, sizeOption, textOption } from '../process/arguments.ts'
import { type Arguments, type Command, EXIT, UsageError } from '../process/command.ts'
import { whileOutputIsOpen } from '../process/closed-output.ts'
import { noteCoverage } from '../input/coverage.ts'
import { Printer } from '../listing/printer.ts'
import { inputOptions } from '../input/input-options.ts'
import { readTopicNames } from '../input/topic-names.ts'
import { FILTER_HELP, openWriter, WRITER_HELP, WRITER_OPTIONS } from '../listing/writer-options.ts'
import { columns } from '../process/columns.ts'
import type { Io } from '../process/io.ts'
import { openSchemas } from '../schemas/schema-options.ts'
import type { SchemaSupply } from '../schemas/schema-supply.ts'
import { describeLostFrames, recordCapture } from '../tap/capture-stream.ts'
import { openExample } from '../tap/example.ts'
import { formatBrokerAddress } from '../broker/broker-link.ts'
import { startTap } from '../tap/forward/tap.ts'
import { type FrameBuffer, readBuffer } from '../tap/frame-buffer.ts'
import { openTapPage, PAGE_OPTIONS } from '../tap/tap-page.ts'
import type { Page } from '../server/page-server.ts'
import { FORWARD_OPTIONS, forwardOptions } from '../tap/tap-options.ts'
import { TappedConversation } from '../tap/tapped-conversation.ts'
import { CERTIFICATE_HELP } from '../broker/tls-options.ts'

const HELP = `Usage: wirescope tap [OPTIONS] HOST:PORT[,HOST:PORT...]

A local proxy for the brokers that shows every request and response as it passes, in the terminal and in the browser.
Set bootstrap.servers to the address that it prints. It rewrites advertised addresses, so that clients stay on the tap.

Options:
${columns([
  ['--example', 'try it without a cluster: replays recorded traffic'],
  ['-p, --port N', 'the bootstrap port (default: a free one). Each broker gets a further port'],
  ['--listen ADDRESS', 'the address that clients connect to (default: 127.0.0.1)'],
  ['--tls', 'use TLS to the brokers, as SSL:// or SASL_SSL:// does. Clients connect without it'],
  ...CERTIFICATE_HELP,
  ['--allow-remote', 'let other machines use the certificate of --cert'],
  ['--transparent', 'do not rewrite advertised addresses; clients bypass the tap after bootstrap'],
  ['--open', 'open the page in the browser'],
  ['--page-port N', 'the port of the page; only this machine can use it'],
  ['--write FILE', 'write all frames as a capture (pcapng), regardless of the filter'],
  ['--keep SIZE', 'the buffer of recent frames for the page (default: 256MiB)'],
  ...WRITER_HELP,
])}

${FILTER_HELP}

Examples:
  wirescope tap --example --open
  wirescope tap localhost:9092 --port 19092 --open
  wirescope tap kafka-1:9093,kafka-2:9093 --tls --ca ca.pem --filter 'topic:orders error'
  wirescope tap localhost:9092 --format pcapng | wireshark -k -i -
`

const DEFAULT_BUFFER_BYTES = 256 * 2 ** 20
const MIN_BUFFER_BYTES = 2 ** 20

export const TAP: Command = {
  help: HELP,
  options: {
    ...WRITER_OPTIONS,
    ...FORWARD_OPTIONS,
    ...PAGE_OPTIONS,
    write: { type: 'string' },
    keep: { type: 'string' },
    example: { type: 'boolean' },
  },
  usesNetwork: true,
  run: tap,
}

async function tap(args: Arguments, io: Io): Promise<number> {
  const supply = await openSchemas(args, io)
  const example = flagOption(args, 'example') ? await openExample(io) : undefined
  const options = await forwardOptions(args, io, example?.broker)
  const keep = sizeOption(args, 'keep') ?? DEFAULT_BUFFER_BYTES
  if (keep < MIN_BUFFER_BYTES) throw new UsageError('--keep must be at least 1MiB')
  const conversation = new TappedConversation({
    keep,
    showSecrets: flagOption(args, 'show-secrets'),
    note: (text) => io.note(text),
  })
  const { buffer } = conversation
  const topicNames = [...(await readTopicNames(inputOptions(args), io))]
  for (const [id, topic] of topicNames) topicIndexOf(conversation.list).name(id, topic)
  await loadCodecs()
  const writer = openWriter(conversation.list, args, io, supply)
  const forwarding = await startTap(options, conversation).catch((error: unknown) => {
    throw new UsageError((error as Error).message)
  })
  const printed = whileOutputIsOpen(() => print(buffer, writer, supply, io))
  const name = textOption(args, 'write')
  let recorded: Promise<boolean> | undefined
  const ending = new AbortController()
  let page: Page | undefined
  try {
    const brokers = options.brokers.map(formatBrokerAddress)
    io.note(`Clients: ${forwarding.address}, in place of ${brokers.join(',')}`)
    page = await openTapPage(
      args,
      io,
      { buffer, tap: { address: forwarding.address, brokers, keep, topicNames } },
      supply.routes,
    )
    // Last, so that a tap that cannot start creates no file.
    if (name !== undefined) recorded = recordCapture(buffer, await io.create(name), 'frame', io)
    void example?.play(forwarding.address, ending.signal).then(
      () => io.note('The example has ended. The page keeps its frames; Ctrl+C stops the tap.'),
      () => undefined,
    )
    await Promise.race([io.stopped(), printed])
  } finally {
    conversation.end()
    ending.abort()
    example?.close()
    await forwarding.close()
    const timer = setTimeout(() => io.note('Flushing the output. Press Ctrl+C again to quit now.'), 1000)
    await Promise.allSettled([printed, recorded])
    clearTimeout(timer)
    await page?.close()
  }
  return (await recorded) === false ? EXIT.broken : EXIT.decoded
}

/** Prints what the tap sees, until it ends. */
async function print(buffer: FrameBuffer, writer: ConversationWriter, supply: SchemaSupply, io: Io): Promise<void> {
  const printer = new Printer(writer, io)
  const reader = new FactReader(buffer.list)
  for await (const entries of printer.follow(readBuffer(buffer), true)) {
    for (const entry of entries)
      if ('bytes' in entry) {
        if (supply.registry) {
          const frame = toRecordFrame(buffer.list, entry.index, entry.bytes)
          reader.learn(frame)
          await supply.fetchFor([frame], reader.topics)
        }
        // Frames can be dropped while the registry responds.
        if (entry.index >= buffer.list.first) writer.take(entry.index, entry.bytes, [])
        else io.note(describeLostFrames(1))
      } else if ('lost' in entry) {
        writer.skip()
        io.note(describeLostFrames(entry.lost))
      } else if (entry.closed) writer.close(entry.closed)
  }
  await printer.end()
  const { 'late-close': lateCloses = 0, 'pending-limit': expired = 0 } = buffer.list.caveats
  noteCoverage(io, undefined, writer.caveats, supply.caveats, { 'late-close': lateCloses, 'pending-limit': expired })
  // The conversation has said so when it masked the first record.
  for (const note of writer.listNotes(supply.advice)) if (!note.endsWith(SECRETS_ADVICE)) io.note(note)
}
