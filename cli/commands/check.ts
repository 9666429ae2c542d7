/** `wirescope check`: tells what a broker, a proxy or a mock does wrong. */
import { BROKER_CHECKS, checkBroker, type CheckReport, loadCodecs, prefixOfRun, quotedText } from '../../codec/index.ts'
import { ACCESS_OPTIONS, readBrokerOptions, SECURITY_HELP } from '../broker/broker-options.ts'
import { Sender } from '../broker/sender.ts'
import { createCheckHost } from '../check/check-host.ts'
import { showFailures, warnOfRecords } from '../check/check-page.ts'
import { formatCheckJson, formatCheckReport } from '../check/check-report.ts'
import { choiceOption, flagOption, textOption } from '../process/arguments.ts'
import { COLOUR_CHOICES, painter } from '../process/colours.ts'
import { columns } from '../process/columns.ts'
import { type Arguments, type Command, EXIT, UsageError } from '../process/command.ts'
import type { Io } from '../process/io.ts'
import { recordCapture } from '../tap/capture-stream.ts'
import { TappedConversation } from '../tap/tapped-conversation.ts'

const DEFAULT_TIMEOUT = '10s'
/** Far more than a run sends. */
const MAX_SAVED_BYTES = 128 * 2 ** 20

const HELP = `Usage: wirescope check [OPTIONS] HOST:PORT

Checks that a broker, a proxy or a mock behaves as Kafka clients expect. A check fails if a client would break, and
warns if the broker only differs from Apache Kafka. It connects only to HOST:PORT, and deletes nothing.
Without --allow-writes, it writes and creates nothing.

Options:
${columns([
  ['--topic NAME', 'also check reading this topic'],
  [
    '--allow-writes',
    'also create and write to the topic, with groups and transactions. Use a scratch topic: the records stay',
  ],
  ['--only ID,...', 'run only these checks, and those that they need'],
  ['--skip ID,...', 'leave out these checks, and those that depend on them'],
  ['--allow-failure ID,...', 'accept that these checks fail, and run those that depend on them'],
  ['--fail-on warning', 'exit with status 1 after a warning too'],
  ['--open', 'show the exchanges of failures and warnings in the browser, until Ctrl+C'],
  ['--save FILE', 'write all connections as pcapng, without their logins'],
  ['-f, --format FORMAT', 'text (default) or json'],
  ['--color WHEN', 'auto (default), always or never'],
  ['--timeout TIME', `how long to wait for a response, such as 5s or 500ms (default: ${DEFAULT_TIMEOUT})`],
  ...SECURITY_HELP,
])}

Exit status: 0 no check failed; 1 a check failed, the topic could not be read or written, or the run ended early;
2 wrong usage.

Examples:
  wirescope check localhost:9092
  wirescope check localhost:9092 --topic scratch --allow-writes
  wirescope check localhost:9092 --topic scratch --allow-writes --only group-rebalance --open
  wirescope check kafka-1:9093 --command-config client.properties --topic orders --format json
`

export const CHECK: Command = {
  help: HELP,
  options: {
    ...ACCESS_OPTIONS,
    topic: { type: 'string' },
    skip: { type: 'string', multiple: true },
    only: { type: 'string', multiple: true },
    'allow-failure': { type: 'string', multiple: true },
    open: { type: 'boolean' },
    'fail-on': { type: 'string' },
    save: { type: 'string' },
    format: { type: 'string', short: 'f' },
    color: { type: 'string' },
  },
  usesNetwork: true,
  run: check,
}

function readIds({ values }: Arguments, option: string): string[] {
  const ids = ((values[option] ?? []) as readonly string[]).flatMap((list) => list.split(',')).map((id) => id.trim())
  const known = BROKER_CHECKS.map(({ id }) => id)
  const unknown = ids.find((id) => !known.includes(id))
  if (unknown !== undefined)
    throw new UsageError(`--${option}: there is no check "${unknown}". There are ${known.join(', ')}`)
  return ids
}

function readTopic(args: Arguments): string | undefined {
  const topic = textOption(args, 'topic')
  if (topic === undefined && flagOption(args, 'allow-writes'))
    throw new UsageError('--allow-writes needs --topic NAME. Use a scratch topic: the records stay there')
  if (topic !== undefined && !/^[\w.-]{1,249}$/.test(topic))
    throw new UsageError(`--topic needs up to 249 letters, digits, dots, underscores or hyphens, not "${topic}"`)
  return topic
}

function readAddress({ positionals: [address, ...more] }: Arguments): string {
  if (address === undefined) throw new UsageError('the broker is missing, such as localhost:9092')
  if (more.length > 0 || address.includes(',')) throw new UsageError('one broker at a time')
  return address
}

async function check(args: Arguments, io: Io): Promise<number> {
  const topic = readTopic(args)
  const ids = { skipped: readIds(args, 'skip'), only: readIds(args, 'only'), allowed: readIds(args, 'allow-failure') }
  const opens = flagOption(args, 'open')
  const failOn = choiceOption(args, 'fail-on', ['error', 'warning'])
  const isJson = choiceOption(args, 'format', ['text', 'json']) === 'json'
  const paint = painter(choiceOption(args, 'color', COLOUR_CHOICES) ?? 'auto', io)
  const values = { timeout: DEFAULT_TIMEOUT, ...args.values, broker: readAddress(args) }
  const options = await readBrokerOptions({ ...args, values }, io)
  const { broker, allowsWrites, timeoutMs } = options
  await loadCodecs()

  const name = textOption(args, 'save')
  const file = name === undefined ? undefined : await io.create(name)
  // The report tells what the conversation would warn of.
  const conversation =
    file && new TappedConversation({ keep: MAX_SAVED_BYTES, showSecrets: false, note: () => undefined })
  const recorded = conversation && recordCapture(conversation.buffer, file, 'response', io)
  const runId = crypto.randomUUID().slice(0, 8)
  if (allowsWrites)
    io.note(
      `Writing to the topic ${quotedText(topic!)}: it will stay, with about 330 records (330 kB). So will the offsets, empty groups and transactional ids named ${prefixOfRun(runId)}-….`,
    )
  const cancel = new AbortController()
  const stopped = io.stopped()
  void stopped.then(() => cancel.abort())
  const host = createCheckHost(new Sender(options, conversation), (text) => io.status?.(text), cancel.signal)
  let report: CheckReport
  try {
    report = await checkBroker(
      { ...broker, topic, allowsWrites, timeoutMs, ...ids, keepsOthersRecords: opens, runId },
      host,
    )
  } finally {
    io.status?.('')
    conversation?.end()
  }
  const isSaved = (await recorded) !== false
  const { results, shortfall, owner } = report
  if (name !== undefined) warnOfRecords(name, owner, io)
  if (isJson && shortfall !== undefined) io.note(shortfall)
  await io.write(isJson ? formatCheckJson(report) : formatCheckReport(report, paint, opens))
  if (opens && !cancel.signal.aborted) await showFailures(report, stopped, io)
  const hasFailed = results.some(
    (one) => 'isAllowed' in one && !one.isAllowed && (one.status === 'failed' || one.status === failOn),
  )
  return hasFailed || shortfall !== undefined || !isSaved ? EXIT.broken : EXIT.decoded
}
