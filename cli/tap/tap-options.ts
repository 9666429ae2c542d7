/** The options of `wirescope tap` that say where it listens, and how it reaches the brokers. All functions throw UsageError. */
import { flagOption, integerOption, textOption } from '../process/arguments.ts'
import { type Arguments, UsageError } from '../process/command.ts'
import type { Io } from '../process/io.ts'
import { nodeMemory } from './forward/node-memory.ts'
import type { TapOptions } from './forward/tap.ts'
import { parseBrokerAddress } from '../broker/broker-address.ts'
import { checkTlsFiles, readTlsOptions, TLS_OPTIONS } from '../broker/tls-options.ts'
import { decideTransport, isLoopback } from '../broker/transport.ts'

export const FORWARD_OPTIONS = {
  listen: { type: 'string' },
  port: { type: 'string', short: 'p' },
  transparent: { type: 'boolean' },
  ...TLS_OPTIONS,
  'allow-remote': { type: 'boolean' },
} as const

/** `example` is the broker of `--example`. */
export async function forwardOptions(
  args: Arguments,
  io: Io,
  example?: TapOptions['brokers'][number],
): Promise<TapOptions> {
  const addresses = args.positionals.flatMap((text) => text.split(','))
  const named = addresses.map(parseBrokerAddress)
  if (example && named.length > 0) throw new UsageError('--example has a broker of its own')
  const brokers = example ? [example] : named
  if (brokers.length === 0)
    throw new UsageError('which broker? Name one or more: wirescope tap kafka-1:9092. Or try it with --example')
  const listen = textOption(args, 'listen') ?? '127.0.0.1'
  const port = integerOption(args, 'port', 1, 65535)
  const { tls } = decideTransport({ addresses, flags: await readTlsOptions(args, io) })
  if (tls?.cert !== undefined && !isLoopback(listen) && !flagOption(args, 'allow-remote'))
    throw new UsageError(
      `anyone who can reach ${listen} could authenticate with the certificate of --cert. To allow that, add --allow-remote`,
    )
  if (tls) checkTlsFiles(tls)
  if (example && tls) throw new UsageError('the broker of --example does not use TLS')
  // The recorded responses name brokers that do not exist here.
  const transparent = example !== undefined || flagOption(args, 'transparent')
  const memory = port === undefined || transparent ? undefined : nodeMemory(io.env, port, brokers)
  return {
    brokers,
    listen,
    transparent,
    memory,
    ...(port !== undefined && { port }),
    ...(tls && { tls }),
  }
}
