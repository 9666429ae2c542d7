/** `wirescope encode`: Kafka JSON to bytes, in the requested form. */
import {
  BYTE_FORMS,
  bytesToText,
  commentedLiteral,
  describeReplaced,
  formatDamagedLine,
  InputError,
  isLiteralLanguage,
  LITERAL_LANGUAGES,
  literalLabel,
} from '../../codec/index.ts'
import { choiceOption, fileArgument, flagOption } from '../process/arguments.ts'
import type { Arguments, Command } from '../process/command.ts'
import { EXIT, UsageError } from '../process/command.ts'
import { columns } from '../process/columns.ts'
import { openInput } from '../input/open-file.ts'
import { whileOutputIsOpen } from '../process/closed-output.ts'
import { noteCoverage } from '../input/coverage.ts'
import type { Io } from '../process/io.ts'
import { ProgressLine } from '../process/progress.ts'
import { commentEncoded } from '../encoding/comment-encoded.ts'
import { readJsonDocuments, Utf8Check } from '../encoding/documents.ts'
import type { Encoded } from '../encoding/encode-document.ts'
import { LAYOUTS } from '../encoding/encode-document.ts'
import { readEncodeOptions } from '../encoding/encode-options.ts'
import { FrameEncoder } from '../encoding/frame-encoder.ts'
import { MESSAGE_SCHEMA_HELP, MESSAGE_SCHEMA_OPTION } from '../schemas/schema-options.ts'

const FORMS = ['hex', 'raw', ...BYTE_FORMS.filter((form) => form !== 'hex')] as const

const HELP = `Usage: wirescope encode [OPTIONS] [FILE]

Encodes Kafka JSON from FILE or from standard input: a body in the form of Kafka's own JSON converters, the frames that
"wirescope decode" or "wirescope frames" print as JSON, an array of them, or lines of a broker's request log.
Frames and log lines need no options.

Options:
${columns([
  ['--api NAME|KEY', 'the API, or a nested structure such as OffsetCommitValue'],
  ['--version N', 'its version; frames of one API are converted to it, unless a value would be lost'],
  ['--side SIDE', 'request or response; of frames, only those are written'],
  [
    '--to FORM',
    `hex (default), raw, base64, base64url, printf (a line for a shell that\nsends the bytes to a broker), or a literal:\n${LITERAL_LANGUAGES.map((language) => `${language} (${literalLabel(language)})`).join(', ')}`,
  ],
  ['--comments', 'in a literal, a line for each field, with its name and value'],
  [
    '--layout LAYOUT',
    `${LAYOUTS.join(', ')}: the first is the default;\nfor a structure, body leaves out the version before it`,
  ],
  ['--client-id TEXT', 'the client id in the header of a request'],
  ['--correlation-id N', 'the correlation id in the header'],
  MESSAGE_SCHEMA_HELP,
])}

Exit status: 0 encoded; 1 a value does not fit (with its path); 2 usage error.

Examples:
  wirescope schema ApiVersions --version 3 --side request --sample smallest |
    wirescope encode --api ApiVersions --version 3 --side request
  wirescope encode body.json --api Fetch --version 12 --side request --to go
  wirescope decode dump.txt --format json | wirescope encode --to raw > frames.bin

Windows PowerShell 5.1 breaks raw bytes that are saved with >. Use cmd there.
`

export const ENCODE: Command = {
  help: HELP,
  options: {
    ...MESSAGE_SCHEMA_OPTION,
    api: { type: 'string' },
    version: { type: 'string' },
    side: { type: 'string' },
    to: { type: 'string', short: 't' },
    comments: { type: 'boolean' },
    layout: { type: 'string' },
    'client-id': { type: 'string' },
    'correlation-id': { type: 'string' },
  },
  run: encode,
}

async function encode(args: Arguments, io: Io): Promise<number> {
  const file = fileArgument(args)
  const format = chooseFormat(args)
  const options = readEncodeOptions(args)
  const encoder = new FrameEncoder(options, io.note)
  const progress = new ProgressLine(io)
  const utf8 = new Utf8Check()
  const input = await openInput(file, io, progress, false, utf8.onInvalid)
  if (!input.text)
    throw new InputError('The input is binary data, not JSON. "wirescope decode" and "wirescope frames" read it.')
  let count = 0
  let skipped = 0
  let damaged = 0
  const { text } = input
  await whileOutputIsOpen(async () => {
    for await (const { documents, skippedLines, damagedLines } of readJsonDocuments(text, utf8)) {
      for (const line of damagedLines) io.note(formatDamagedLine(line))
      damaged += damagedLines.length
      skipped += skippedLines
      const encoded: Encoded[] = []
      for (const document of encoder.select(documents)) {
        const number = count + encoded.length + 1
        progress.step(`Encoding frame ${number}`)
        encoded.push(await encoder.encode(document, number))
      }
      progress.clear()
      const isSingle = count + encoded.length === 1
      for (const one of encoded) {
        count++
        await io.write(format(one, isSingle ? one.name : `${one.name} frame ${count}`))
      }
    }
  })
  if (utf8.line !== undefined) io.note(describeReplaced(utf8.line))
  if (count === 0 && options.side) io.note(`The input has no ${options.side}.`)
  noteCoverage(io, undefined, { 'text-line': skipped })
  return input.isDamaged() || damaged > 0 ? EXIT.broken : EXIT.decoded
}

/** `name` is that of a literal's constant. */
function chooseFormat(args: Arguments): (encoded: Encoded, name: string) => string | Uint8Array {
  const form = choiceOption(args, 'to', FORMS) ?? 'hex'
  if (!flagOption(args, 'comments'))
    return ({ bytes }, name) => (form === 'raw' ? bytes : `${bytesToText(bytes, form, name)}\n`)
  if (!isLiteralLanguage(form))
    throw new UsageError(`--comments needs source code: choose --to ${LITERAL_LANGUAGES.join(', ')}`)
  return (encoded, name) => `${commentedLiteral(commentEncoded(encoded), form, name)}\n`
}
