/** `wirescope versions`: the API versions of a Kafka release, and the clients of a capture that it would refuse. */
import {
  findRefusals,
  findRelease,
  formatQuantity,
  formatRange,
  formatRefusal,
  getApi,
  hasUnreadableInput,
  headerVersionOf,
  inRange,
  listReleases,
  measureCoverage,
  NEGOTIATION_NOTE,
  type Release,
  versionsOf,
  visibleJson,
  visibleText,
} from '../../codec/index.ts'
import { choiceOption, textOption } from '../process/arguments.ts'
import { type Arguments, type Command, EXIT, UsageError } from '../process/command.ts'
import { noteCoverage } from '../input/coverage.ts'
import { KEYLOG_HELP, KEYLOG_OPTION } from '../input/input-options.ts'
import { columns } from '../process/columns.ts'
import type { Io } from '../process/io.ts'
import { inspectInputs } from '../listing/inspect-inputs.ts'
import { MESSAGE_SCHEMA_HELP, MESSAGE_SCHEMA_OPTION } from '../schemas/schema-options.ts'

const HELP = `Usage: wirescope versions [OPTIONS] [FILE | FOLDER | -]...

Lists the API versions that a Kafka release supports. With a capture, it lists the clients that use versions which the
release refuses.

Options:
${columns([
  ['--release RELEASE', 'such as 4.0.0, or 4.0 for its last patch; by default the newest'],
  ['-f, --format FORMAT', 'text (default) or json'],
  KEYLOG_HELP,
  MESSAGE_SCHEMA_HELP,
])}

Exit status: 0 listed; 1 the input is truncated, unreadable or has no requests; 2 usage error.

Examples:
  wirescope versions --release 3.9
  wirescope versions --release 4.0.0 trace.pcap
`

export const VERSIONS: Command = {
  help: HELP,
  options: {
    ...MESSAGE_SCHEMA_OPTION,
    ...KEYLOG_OPTION,
    release: { type: 'string' },
    format: { type: 'string', short: 'f' },
  },
  run: printVersions,
}

async function printVersions(args: Arguments, io: Io): Promise<number> {
  const isJson = choiceOption(args, 'format', ['text', 'json']) === 'json'
  const release = chooseRelease(textOption(args, 'release'))
  if (args.positionals.length === 0) {
    await io.write(`${isJson ? visibleJson(releaseToJson(release), 2) : formatRelease(release)}\n`)
    return EXIT.decoded
  }
  const { list, profiles, model } = await inspectInputs(args, io)
  const all = profiles.report(model.parties.software)
  const clients = findRefusals(all, release)
  const lines = [
    `Kafka ${release.release} refuses versions used by ${clients.length} of ${formatQuantity(all.length, 'client')}.`,
    ...clients.flatMap(({ id, software, refused }) => [
      visibleText(`${id || '(no client ID)'}${software === null ? '' : ` (${software})`}`),
      ...refused.map((refusal) => `  ${formatRefusal(refusal)}, ${formatQuantity(refusal.requests, 'request')}`),
    ]),
    NEGOTIATION_NOTE,
  ]
  await io.write(
    `${isJson ? visibleJson({ ...releaseToJson(release), clients, note: NEGOTIATION_NOTE, coverage: measureCoverage(list) }, 2) : lines.join('\n')}\n`,
  )
  noteCoverage(io, list)
  if (all.length === 0) io.note('The input has no readable Kafka request, so nothing was checked.')
  return all.length === 0 || hasUnreadableInput(list.skipped) ? EXIT.broken : EXIT.decoded
}

function chooseRelease(name: string | undefined): Release {
  const [oldest, newest] = [listReleases()[0]!, listReleases().at(-1)!]
  const release = name === undefined ? newest : findRelease(name)
  if (!release) throw new UsageError(`unknown release "${name!}"; known are ${oldest.release} to ${newest.release}`)
  return release
}

function releaseToJson(release: Release) {
  return { version: 1, ...release, apis: release.apis.map(withVersions), unstable: release.unstable.map(withVersions) }
}

/** Adds what a client needs to frame each version of the range. */
function withVersions(range: Release['apis'][number]) {
  const { apiKey, minVersion, maxVersion } = range
  const api = getApi(apiKey)!
  const versions = versionsOf({ lo: minVersion, hi: maxVersion }).map((version) => ({
    version,
    flexible: inRange(api.flexible, version),
    requestHeaderVersion: headerVersionOf(api, 'request', version),
    responseHeaderVersion: headerVersionOf(api, 'response', version),
  }))
  return { ...range, versions }
}

function formatRelease({ release, apis, unstable }: Release): string {
  const table = (ranges: Release['apis']): string =>
    columns(ranges.map((api) => [`${String(api.apiKey).padStart(2)} ${api.apiName}`, formatRange(api)]))
  return `Kafka ${release}\n${table(apis)}${unstable.length === 0 ? '' : `\n\nUnstable, disabled by default\n${table(unstable)}`}`
}
