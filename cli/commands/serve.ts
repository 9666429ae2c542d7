/** `wirescope serve`: serves the site from the installed package, and gives it the files named on the command line. */
import { stat } from 'node:fs/promises'
import { basename, sep } from 'node:path'
import { Readable } from 'node:stream'
import { decompressedName, decompressFile, FrameList, storedKind, ignoreUnreadable } from '../../codec/index.ts'
import { flagOption, integerOption } from '../process/arguments.ts'
import { type Arguments, type Command, EXIT, UsageError } from '../process/command.ts'
import { type Inputs, type ListedFile, listInputs, findRefusal } from '../input/read-inputs.ts'
import { readListed } from '../input/listed-files.ts'
import { inputOptions, KEYLOG_HELP, KEYLOG_OPTION, resolveInputs } from '../input/input-options.ts'
import { TOPIC_NAME_HELP, TOPIC_NAME_OPTIONS } from '../input/topic-names.ts'
import { columns } from '../process/columns.ts'
import type { Io } from '../process/io.ts'
import { ProgressLine } from '../process/progress.ts'
import { readWithSchemas } from '../schemas/read-with-schemas.ts'
import { openSchemas, SCHEMA_HELP, SCHEMA_OPTIONS } from '../schemas/schema-options.ts'
import type { SchemaSupply } from '../schemas/schema-supply.ts'
import { BROKER_HELP, BROKER_OPTIONS, hasBrokerOptions, readBrokerOptions } from '../broker/broker-options.ts'
import { newSecret, openPage, type Page, type PageOptions } from '../server/page-server.ts'
import { startBrokerSession } from '../tap/broker-session.ts'
import { fileRoutes, type ServedFile } from '../server/file-routes.ts'

/** Browsers store documents and settings by port, so it stays the same. `npm start` has 4180 and the tap 4181. */
const DEFAULT_PORT = 4182

const HELP = `Usage: wirescope serve [OPTIONS] [FILE...]

Serves the site on 127.0.0.1 until Ctrl+C, and opens the files in it: captures, log segments, hex dumps or logs, also
compressed with gzip or zstd. A folder stands for its captures or log segments, and - for standard input.
Reading the files takes the token in the printed URL, which is new for each run. No other local file is served.
With --broker, every request in the page can be sent to that broker; only read-only ones without --allow-writes.

Options:
${columns([
  ['--open', 'open the site in the browser'],
  ['-p, --port N', `the port; by default ${DEFAULT_PORT}, or a free one if that is in use`],
  ...SCHEMA_HELP,
  KEYLOG_HELP,
  ...TOPIC_NAME_HELP,
  ...BROKER_HELP,
])}

Examples:
  wirescope serve --open
  wirescope serve kafka.pcap.gz --open
  wirescope serve --broker localhost:9092 --open
`

export const SERVE: Command = {
  help: HELP,
  options: {
    open: { type: 'boolean' },
    port: { type: 'string', short: 'p' },
    ...SCHEMA_OPTIONS,
    ...KEYLOG_OPTION,
    ...TOPIC_NAME_OPTIONS,
    ...BROKER_OPTIONS,
  },
  usesNetwork: true,
  run: serve,
}

async function serve(args: Arguments, io: Io): Promise<number> {
  const port = integerOption(args, 'port', 1, 65535)
  const broker = hasBrokerOptions(args) ? await readBrokerOptions(args, io) : undefined
  const supply = await openSchemas(args, io)
  const inputs = await resolveInputs(inputOptions(args), io)
  if (inputs.names.length === 0 && !inputs.tls.keys.isEmpty) throw new UsageError('--keylog needs a capture to decrypt')
  io.endInputOnSignal?.()
  const files: ServedFile[] = []
  const listed = await listInputs(inputs.names, io, inputs.keyLogs)
  for (const [i, name] of nameForPage(listed).entries()) {
    const file = await openFile(listed[i]!, name, io)
    if (file) files.push(file)
  }
  if (listed.length > 0 && files.length === 0) return EXIT.broken
  if (supply.registry && files.length > 0) await fetchSchemas(files, inputs, supply, io)
  if (inputs.keyLogs.size > 0)
    files.push({ name: 'keys.keylog', read: () => Readable.from([Buffer.from(inputs.tls.keys.toLines())]) })
  // Before the URL is printed, so that a signal right after it ends the server cleanly.
  const stopped = io.stopped()
  const session = broker && startBrokerSession(broker, io.note)
  let page: Page
  try {
    page = await openPage(io, {
      port,
      defaultPort: DEFAULT_PORT,
      opensBrowser: flagOption(args, 'open'),
      secret: newSecret(),
      ...firstPage(files.length > 0, supply.canLend, broker !== undefined),
      routes: { ...supply.routes, ...fileRoutes(files, inputs.topicNames), ...session?.routes },
    })
    io.note('Press Ctrl+C to stop.')
    await stopped
  } finally {
    session?.close()
  }
  await page.close()
  return EXIT.decoded
}

function firstPage(hasFiles: boolean, hasSchemas: boolean, hasBroker: boolean): Pick<PageOptions, 'path' | 'query'> {
  if (!hasBroker) return { query: hasFiles ? 'serve' : hasSchemas ? 'schemas' : undefined }
  if (hasFiles) return { query: 'serve&broker' }
  // Every broker responds to this request as it is.
  return { path: '/api/ApiVersions/', query: `v=3&values=example${hasSchemas ? '&schemas' : ''}&broker` }
}

/** The page never calls the registry, so the files are searched for schema ids first. The page reports what is wrong with them. */
function fetchSchemas(files: readonly ServedFile[], inputs: Inputs, supply: SchemaSupply, io: Io): Promise<void> {
  const opened = files.map(({ name, read }) => ({ name, chunks: read() }))
  return readWithSchemas(supply, { ...inputs, opened }, new FrameList(), io, {
    progress: new ProgressLine(io),
    isQuiet: true,
  })
}

/** Undefined for an archive, after a note. Throws UsageError for a named file that is unreadable or empty. */
async function openFile(file: ListedFile, name: string, io: Io): Promise<ServedFile | undefined> {
  const path = file.name
  // A folder's file can go at any time. The page reports that.
  const isInFolder = file.folder !== undefined
  const label = path === '-' ? 'standard input' : path
  const stats = path === '-' ? undefined : await stat(path).catch(() => undefined)
  // A pipe can be read only once, but the page asks again on each reload.
  const buffered = isInFolder || stats?.isFile() ? undefined : await readPipe(path, label, io)
  const chunks = (): AsyncIterable<Uint8Array> => (buffered ? Readable.from([buffered]) : readListed(file, io))
  const refusal = isInFolder && storedKind(name) ? undefined : await findRefusal(chunks()).catch(ignoreUnreadable)
  if (refusal !== undefined) {
    io.note(`${label}: ${refusal}`)
    return undefined
  }
  const served = { name, read: () => decompressFile(chunks(), io.note) }
  if (isInFolder) return served
  for await (const chunk of chunks()) if (chunk.length > 0) return served
  // A segment that was just rolled is empty, and so are its indexes.
  if (storedKind(name) !== undefined) return served
  throw new UsageError(`${label} is empty`)
}

/**
 * A broker's file keeps its folder, whose name is the only place that has the topic and the partition. It also keeps the
 * folders in which the paths differ, such as those of two brokers.
 */
function nameForPage(files: readonly ListedFile[]): string[] {
  const isOfBroker = ({ path }: ListedFile): boolean => storedKind(decompressedName(path)) !== undefined
  const partsOf = ({ path }: ListedFile): string[] => path.split(sep).filter(Boolean)
  const paths = files.filter(isOfBroker).map(partsOf)
  const canDrop = (i: number): boolean => paths.every((parts) => i < parts.length - 2 && parts[i] === paths[0]![i])
  const firstKept = paths[0]?.findIndex((_, i) => !canDrop(i))
  return files.map((file) => {
    if (file.name === '-') return 'standard input'
    return decompressedName(isOfBroker(file) ? partsOf(file).slice(firstKept).join('/') : basename(file.path))
  })
}

function readPipe(path: string, label: string, io: Io): Promise<Uint8Array> {
  io.status?.(`Reading ${label}. The page starts when it ends, or at Ctrl+C.`)
  return io.read(path).finally(() => io.status?.(''))
}
