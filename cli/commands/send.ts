/** `wirescope send`: sends the requests of a file to a broker, and prints the responses as `decode` does. */
import {
  decodeRequest,
  findFrames,
  findSendRefusal,
  formatQuantity,
  KnownSecrets,
  toMark,
  InputError,
} from '../../codec/index.ts'
import { flagOption, sizeOption, textOption } from '../process/arguments.ts'
import type { Arguments, Command } from '../process/command.ts'
import { decodeFrames, type InputFrame } from '../decoding/decode-frames.ts'
import { PRINT_HELP } from '../decoding/decode-help.ts'
import { PRINT_OPTIONS, printFrames } from '../decoding/print-frames.ts'
import { type InputStatus, READ_OPTIONS, type ReadFrames } from '../decoding/read-frames.ts'
import { inputOptions, KEYLOG_HELP } from '../input/input-options.ts'
import { readTopicNames } from '../input/topic-names.ts'
import { columns } from '../process/columns.ts'
import type { Io } from '../process/io.ts'
import { ProgressLine } from '../process/progress.ts'
import { openSchemas, SCHEMA_HELP } from '../schemas/schema-options.ts'
import { BROKER_HELP, BROKER_OPTIONS, readBrokerOptions } from '../broker/broker-options.ts'
import { type InputRequest, readRequests } from '../encoding/read-requests.ts'
import { Sender, type SenderOptions } from '../broker/sender.ts'

const HELP = `Usage: wirescope send [OPTIONS] [FILE] --broker HOST:PORT

Sends the requests in FILE or standard input to a broker, in order, and prints the responses. The input is whatever
"wirescope decode" or "wirescope encode" reads. Bytes go out unchanged, and nothing is retried.
Without --allow-writes, nothing is sent unless all requests are read-only.

Options:
${columns([
  ...BROKER_HELP,
  ['--api NAME|KEY', 'the API of a body'],
  ['--version N', 'its version'],
  ['--client-id TEXT', 'the client id for its header'],
  ['--correlation-id N', 'the correlation id for its header'],
  ['--layout LAYOUT', 'header+body or body: the bytes lack the size, or the header too, which are then added'],
  ['--side request', 'send bytes that look like a response'],
  ['--form NAME', 'the input format, as for decode'],
  KEYLOG_HELP,
  ...PRINT_HELP,
  ['--topic NAME', 'the topic of the records in the responses'],
  ...SCHEMA_HELP,
  ['--limit BYTES', 'the maximum size of one batch after decompression: 64MiB by default'],
])}

Exit status: 0 all sent, also if a response has an error code; 1 refused, not all sent, no response, or one that is
malformed or has another correlation id; 2 usage error.

Examples:
  echo '0000000f 0012 0000 00000001 0005 68656c6c6f' | wirescope send --broker localhost:9092
  echo '{"topics": null}' | wirescope send --broker localhost:9092 --api Metadata --version 1 --format json
  wirescope send produce.hex --broker kafka-1:9093 --command-config client.properties --allow-writes
`

export const SEND: Command = {
  help: HELP,
  options: {
    ...BROKER_OPTIONS,
    ...READ_OPTIONS,
    ...PRINT_OPTIONS,
    'client-id': { type: 'string' },
    'correlation-id': { type: 'string' },
  },
  usesNetwork: true,
  run: send,
}

async function send(args: Arguments, io: Io): Promise<number> {
  if (textOption(args, 'format') !== 'json') return printFrames(args, io, () => startSending(args, io, io))
  // The JSON is one document. On a terminal, a note would split it, and the status would erase its unfinished line.
  const notes: string[] = []
  try {
    return await printFrames(args, io, () => startSending(args, io, { note: (text) => void notes.push(text) }))
  } finally {
    for (const text of notes) io.note(text)
  }
}

/** Where the outcome of each request goes. */
type Reporter = Pick<Io, 'note' | 'status'>

async function startSending(args: Arguments, io: Io, reporter: Reporter): Promise<ReadFrames> {
  const options = await readBrokerOptions(args, io)
  const decoding = {
    showSecrets: flagOption(args, 'show-secrets'),
    limit: sizeOption(args, 'limit'),
    topic: textOption(args, 'topic'),
    supply: await openSchemas(args, io),
    topicNames: await readTopicNames(inputOptions(args), io),
  }
  const requests = await readRequests(args, io)
  for (const [index, request] of requests.entries()) {
    const refusal = findSendRefusal(request.bytes, options.allowsWrites)
    if (refusal !== undefined) throw new InputError(`Nothing was sent. ${label(index, requests)}${refusal}`)
  }
  const count = requests.length === 1 ? 1 : undefined
  const found: InputStatus = {
    form: 'binary',
    count,
    skipped: [],
    moreSkipped: 0,
    skippedLines: 0,
    isIncomplete: decoding.supply.status !== 0,
    mayBeEmpty: true,
  }
  const fail = (message: string): void => {
    found.isIncomplete = true
    reporter.note(message)
  }
  const progress = new ProgressLine(io)
  const frames = sendAll(
    requests,
    { ...options, showSecrets: decoding.showSecrets },
    { ...reporter, stopped: io.stopped },
    fail,
  )
  return { found, progress, frames: decodeFrames({ count, frames }, {}, progress, { ...decoding, onLimit: fail }) }
}

const label = (index: number, { length }: readonly unknown[]): string =>
  length > 1 ? `Request ${index + 1} of ${length}: ` : ''

const MASKED_MESSAGE = 'The error message can repeat a masked value, so it is masked too. --show-secrets shows it.'

/** Stops at the first failure, because later requests may depend on it. */
async function* sendAll(
  requests: readonly InputRequest[],
  { showSecrets, ...options }: SenderOptions & { readonly showSecrets: boolean },
  io: Reporter & Pick<Io, 'stopped'>,
  fail: (message: string) => void,
): AsyncGenerator<InputFrame> {
  const cancel = new AbortController()
  void io.stopped().then(() => cancel.abort())
  let remaining = requests.length
  const secrets = new KnownSecrets()
  // A login in the input holds only for its own connection.
  const senders = new Map<number | undefined, Sender>()
  const lastIndexes = new Map(requests.map(({ connectionId }, index) => [connectionId, index]))
  try {
    for (const [index, { bytes, connectionId }] of requests.entries()) {
      const sender = senders.getOrInsertComputed(connectionId, () => new Sender(options))
      io.status?.('Waiting for the broker. Ctrl+C cancels.')
      const { outcome, message, response, redirect, hasWrongId } = await sender.send(
        bytes,
        options.nodeId,
        cancel.signal,
      )
      io.status?.('')
      remaining--
      if (lastIndexes.get(connectionId) === index) sender.close()
      if (outcome !== 'response' && outcome !== 'sent') {
        fail(label(index, requests) + message)
        return
      }
      const report = hasWrongId === true ? fail : io.note
      report(
        `${label(index, requests)}${message}${redirect ? ` To send it there, use --node ${redirect.nodeId}.` : ''}`,
      )
      const request = decodeRequest(bytes)
      secrets.learn(request)
      if (!response) continue
      for await (const frame of (await findFrames(response.bytes, { form: 'binary', spec: response.spec })).frames) {
        const marks = secrets.findEchoes(frame.layout).map(toMark)
        if (marks.length > 0 && !showSecrets) io.note(MASKED_MESSAGE)
        yield { ...frame, request, ...(marks.length > 0 && { marks, hasSecrets: true }) }
      }
      if (hasWrongId === true) return
    }
  } finally {
    for (const sender of senders.values()) sender.close()
    // Also when the output is closed early, as by `| head`.
    if (remaining > 0) fail(`Not sent: ${formatQuantity(remaining, 'further request')}.`)
  }
}
