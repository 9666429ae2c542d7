/** Turns a command's arguments into its inputs: files, their form, TLS key logs and the names of topic ids. */
import {
  decompressFile,
  type InputForm,
  KeyLog,
  listInputForms,
  readKeys,
  storedKind,
  visibleText,
  ignoreUnreadable,
} from '../../codec/index.ts'
import { choiceOption } from '../process/arguments.ts'
import { type Arguments, UsageError } from '../process/command.ts'
import type { Io } from '../process/io.ts'
import { NODE_CRYPTO } from '../process/node-engines.ts'
import { canReadTwice, readListed } from './listed-files.ts'
import type { Inputs } from './read-inputs.ts'
import { type GivenNames, readTopicNames } from './topic-names.ts'

export const KEYLOG_OPTION = { keylog: { type: 'string', multiple: true } } as const
export const KEYLOG_HELP = ['--keylog FILE', 'decrypt TLS with this key log (SSLKEYLOGFILE); can be repeated'] as const

export const FORM_OPTION = { form: { type: 'string' } } as const
export const FORM_HELP = [
  '--form NAME',
  'the format of a text, if it is detected wrongly; "wirescope decode --help" lists them',
] as const

const FORM_NAMES = listInputForms().map(({ form }) => form)

/** Throws UsageError. */
export const formOption = (args: Arguments): InputForm | undefined => choiceOption(args, 'form', FORM_NAMES)

const NO_SECRETS_LOGGED =
  'Secrets are logged only during a TLS handshake, and Java and librdkafka ignore SSLKEYLOGFILE: see "TLS captures" in the manual'

/** What the arguments say about the input. */
export interface InputOptions extends GivenNames {
  /** Files and folders. Key logs can be among them. */
  readonly files: readonly string[]
  readonly keyLogFiles: readonly string[]
  readonly form?: InputForm | undefined
}

export function inputOptions(args: Arguments): InputOptions {
  const { values, positionals } = args
  const all = (name: string): string[] => [values[name] ?? []].flat().map(String)
  return {
    files: positionals,
    form: formOption(args),
    keyLogFiles: all('keylog'),
    topicNames: all('topic-name'),
    topicNameFiles: all('topic-names'),
  }
}

/** Reads all keys, so that the order of the arguments does not matter. Throws UsageError. */
export async function resolveInputs(options: InputOptions, io: Io): Promise<Inputs> {
  const { files, form } = options
  const topicNames = await readTopicNames(options, io)
  const keys = new KeyLog()
  const keyLogs = new Set<string>()
  const isLive = !(await canReadTwice(files, io))
  const note = (text: string): void => io.note(visibleText(text))
  const read = async (name: string, folder?: string): Promise<void> => {
    const damage: string[] = []
    const chunks = (): AsyncIterable<Uint8Array> =>
      decompressFile(readListed({ name, folder }, io), (text) => damage.push(text))
    if ((await readKeys({ name, chunks }, keys, note)) !== 'key-log') return
    keyLogs.add(name)
    for (const text of damage) note(`${name}: ${text}`)
  }
  for (const name of options.keyLogFiles) {
    if (name === '-' && (files.length === 0 || files.includes('-')))
      throw new UsageError('the capture and the key log cannot both be standard input')
    // The capture has to start before the client, and so before the first secret.
    if (io.sizeOf?.(name) !== 0) await read(name)
    else if (isLive) keyLogs.add(name)
    else throw new UsageError(`the key log ${name} is empty. ${NO_SECRETS_LOGGED}`)
    if (!keyLogs.has(name))
      throw new UsageError(
        `${name} is not a TLS key log: it has no line such as CLIENT_RANDOM or CLIENT_TRAFFIC_SECRET_0`,
      )
  }
  for (const given of files.filter((name) => name !== '-'))
    for (const name of (await io.filesIn(given)) ?? [given])
      if (!keyLogs.has(name) && storedKind(name) === undefined && io.isFile?.(name) === true)
        await read(name, name === given ? undefined : given).catch(ignoreUnreadable)
  const names = files.filter((name) => !keyLogs.has(name))
  const tls = { keys, crypto: NODE_CRYPTO }
  // A key log alone stays an input, whose reader says what it is for.
  return names.length === 0 && files.length > 0
    ? { names: files, keyLogs: new Set(), tls, topicNames, form }
    : { names, keyLogs, tls, topicNames, form }
}
