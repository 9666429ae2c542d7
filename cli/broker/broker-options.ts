/** The options with which `send`, `serve` and `check` reach a broker. All functions throw UsageError. */
import { flagOption, integerOption, textOption } from '../process/arguments.ts'
import { type Arguments, UsageError } from '../process/command.ts'
import type { Io } from '../process/io.ts'
import { formatBrokerAddress } from './broker-link.ts'
import { parseBrokerAddress } from './broker-address.ts'
import { CERTIFICATE_HELP, checkTlsFiles, readTlsOptions, TLS_OPTIONS } from './tls-options.ts'
import { type CommandConfig, readCommandConfig } from './command-config.ts'
import { type Credentials, MECHANISMS } from './sasl.ts'
import type { SenderOptions } from './sender.ts'
import { decideTransport, findLoginRefusal } from './transport.ts'

/** The default request.timeout.ms of Kafka's Java client. */
const DEFAULT_TIMEOUT = '30s'
const MAX_TIMEOUT_MS = 3_600_000

/** All but those that choose the broker. */
export const ACCESS_OPTIONS = {
  'allow-writes': { type: 'boolean' },
  timeout: { type: 'string' },
  'command-config': { type: 'string' },
  ...TLS_OPTIONS,
} as const

export const BROKER_OPTIONS = {
  broker: { type: 'string', short: 'b' },
  'bootstrap-server': { type: 'string' },
  node: { type: 'string' },
  ...ACCESS_OPTIONS,
} as const

export const SECURITY_HELP = [
  [
    '--command-config FILE',
    `TLS and SASL settings, as Kafka's or librdkafka's properties. Or set\nWIRESCOPE_SASL_USERNAME, WIRESCOPE_SASL_PASSWORD and WIRESCOPE_SASL_MECHANISM\n(${MECHANISMS.join(', ')})`,
  ],
  ['--tls', 'use TLS to the brokers, as SSL:// or SASL_SSL:// before the address does'],
  ...CERTIFICATE_HELP,
] as const

export const BROKER_HELP = [
  ['-b, --broker HOST:PORT', 'the broker to send requests to; --bootstrap-server is an alias'],
  ['--node N', "send to this node of the broker's cluster instead"],
  ['--allow-writes', 'also send requests that can change the cluster, and malformed ones'],
  ['--timeout TIME', `how long to wait for a response, such as 5s or 500ms (default: ${DEFAULT_TIMEOUT})`],
  ...SECURITY_HELP,
] as const

export const hasBrokerOptions = ({ values }: Arguments): boolean =>
  Object.keys(BROKER_OPTIONS).some((name) => values[name] !== undefined)

export async function readBrokerOptions(args: Arguments, io: Io): Promise<SenderOptions> {
  const [named, alias] = [textOption(args, 'broker'), textOption(args, 'bootstrap-server')]
  if (named !== undefined && alias !== undefined)
    throw new UsageError('--bootstrap-server is an alias of --broker: give only one')
  const addresses = (named ?? alias)?.split(',') ?? []
  const [broker, ...others] = addresses.map(parseBrokerAddress)
  if (!broker) throw new UsageError('--broker HOST:PORT is missing')
  if (others.length > 0) io.note(`Using only the first broker, ${formatBrokerAddress(broker)}. --node chooses another.`)
  const flags = await readTlsOptions(args, io)
  const file = textOption(args, 'command-config')
  const sources = { addresses, flags }
  const config = file === undefined ? decideTransport(sources) : await readCommandConfig(file, sources, io)
  const { tls, allowsCleartextLogin } = config
  if (tls)
    checkTlsFiles(tls, (part) =>
      file === undefined || flags?.[part] !== undefined ? `--${part}` : `the ${part} in ${file}`,
    )
  const credentials = resolveCredentials(config, io.env)
  const refusal = findLoginRefusal(broker, { tls, allowsCleartextLogin, credentials })
  if (refusal !== undefined) throw new UsageError(refusal)
  if (credentials?.mechanism === 'PLAIN' && !tls) io.note('SASL PLAIN without TLS sends the password unencrypted.')
  return {
    broker,
    tls,
    allowsCleartextLogin,
    credentials,
    nodeId: integerOption(args, 'node', 0, 2 ** 31 - 1),
    allowsWrites: flagOption(args, 'allow-writes'),
    timeoutMs: parseTimeout(textOption(args, 'timeout') ?? DEFAULT_TIMEOUT),
  }
}

function parseTimeout(text: string): number {
  const [, amount, unit] = /^(\d+(?:\.\d+)?)(ms|s)?$/.exec(text) ?? []
  const ms = Number(amount) * (unit === 'ms' ? 1 : 1000)
  if (ms >= 1 && ms <= MAX_TIMEOUT_MS) return ms
  throw new UsageError(`--timeout must be in ms or s, from 1ms to ${MAX_TIMEOUT_MS / 1000}s, not "${text}"`)
}

/** The environment supplies what the file lacks. */
function resolveCredentials(config: CommandConfig, env: Io['env']): Credentials | undefined {
  const {
    mechanism: name = env.WIRESCOPE_SASL_MECHANISM,
    username = env.WIRESCOPE_SASL_USERNAME,
    password = env.WIRESCOPE_SASL_PASSWORD,
  } = config
  if (!(config.usesSasl ?? [name, username, password].some(Boolean))) return undefined
  const mechanism = MECHANISMS.find((known) => known === name?.toUpperCase())
  if (!mechanism) {
    // Any other text could be a misplaced password.
    const problem = !name ? 'is missing' : /^[\w-]+$/.test(name) ? `${name} is not supported` : 'is not a valid name'
    throw new UsageError(
      `the SASL mechanism ${problem}. Set sasl.mechanism or WIRESCOPE_SASL_MECHANISM to one of: ${MECHANISMS.join(', ')}`,
    )
  }
  if (username && password) return { mechanism, username, password }
  const missing = username ? 'password' : 'username'
  throw new UsageError(
    `the SASL ${missing} is missing. Set it in sasl.jaas.config, sasl.${missing} or WIRESCOPE_SASL_${missing.toUpperCase()}`,
  )
}
