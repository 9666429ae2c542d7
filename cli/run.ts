/** Finds the requested command and runs it; reports wrong usage. */
import packageJson from '../package.json' with { type: 'json' }
import { EncodeError, InputError, visibleText } from '../codec/index.ts'
import { flagOption, readArguments } from './arguments.ts'
import { type Command, EXIT, UsageError } from './command.ts'
import { COMPARE } from './compare.ts'
import { DECODE } from './decode/decode.ts'
import { DIFF } from './diff.ts'
import { ENCODE } from './encode/encode.ts'
import { FRAMES } from './frames/frames.ts'
import { generalHelp } from './help.ts'
import { type Io, OutputClosed } from './io.ts'
import { outliveReader } from './closed-output.ts'
import { PICTURE } from './picture.ts'
import { RECORDS } from './records/records.ts'
import { SCHEMA } from './schema.ts'
import { moveSchemaFiles } from './schemas/schema-options.ts'
import { SEND } from './send/send.ts'
import { SERVE } from './serve/serve.ts'
import { SUMMARY } from './summary.ts'
import { TAP } from './tap/tap.ts'
import { VERSIONS } from './versions.ts'

const COMMANDS: readonly Command[] = [
  DECODE,
  FRAMES,
  SUMMARY,
  RECORDS,
  TAP,
  SERVE,
  SEND,
  ENCODE,
  COMPARE,
  DIFF,
  VERSIONS,
  SCHEMA,
  PICTURE,
]

/** Runs `wirescope` with these arguments and resolves to its exit status. */
export async function run(args: readonly string[], rawIo: Io): Promise<number> {
  // Notes can contain names and input with invisible characters.
  const io: Io = { ...rawIo, note: (text) => rawIo.note(text.split('\n').map(visibleText).join('\n')) }
  const [name, ...rest] = args
  const command = COMMANDS.find((one) => one.name === name)
  try {
    return command ? await runCommand(command, rest, io) : await runGeneral(args, io)
  } catch (error) {
    if (error instanceof OutputClosed) return command ? EXIT.outputClosed : EXIT.decoded
    if (error instanceof EncodeError || error instanceof InputError) {
      io.note(`wirescope ${name ?? ''}: ${error.message}`)
      return EXIT.broken
    }
    if (!(error instanceof UsageError)) throw error
    const called = command ? `wirescope ${command.name}` : 'wirescope'
    io.note(`${called}: ${error.message}\nTry: ${called} --help`)
    return EXIT.usage
  }
}

async function runCommand(command: Command, rest: readonly string[], io: Io): Promise<number> {
  const given = readArguments(rest, command.options, io.note)
  const args = 'schemas' in command.options ? await moveSchemaFiles(given, io) : given
  if (flagOption(args, 'help')) return outliveReader(io, ({ write }) => write(command.help).then(() => EXIT.decoded))
  if (command.usesNetwork) return command.run(args, io)
  io.endInputOnSignal?.()
  return outliveReader(io, (tolerantIo) => command.run(args, tolerantIo))
}

async function runGeneral([first, second]: readonly string[], io: Io): Promise<number> {
  const subject = first === 'help' ? COMMANDS.find(({ name }) => name === second) : undefined
  if (first === '--version' || first === '-V') await io.write(`${packageJson.version}\n`)
  else if (first === '--help' || first === '-h' || first === 'help')
    await io.write(subject?.help ?? generalHelp(COMMANDS))
  else if (first === undefined)
    throw new UsageError(`which command? There are ${COMMANDS.map(({ name }) => name).join(', ')}`)
  else throw new UsageError(`there is no command "${first}"`)
  return EXIT.decoded
}
