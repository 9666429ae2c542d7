/** Decides how `send`, `serve` and `tap` reach their brokers: with TLS or without, and where a password may go without it. */
import type { BrokerAddress } from '../../codec/index.ts'
import { UsageError } from '../process/command.ts'
import { node } from '../process/node-modules.ts'
import { listenerNameOf } from './broker-address.ts'
import { formatBrokerAddress, type TlsOptions } from './broker-link.ts'
import type { Credentials } from './sasl.ts'

/** What a file of `--command-config` says about the transport. */
export interface TransportFile {
  readonly name: string
  /** Its security.protocol, in capitals. */
  readonly protocol: string | undefined
  readonly hasTlsSettings: boolean
}

export interface TransportSources {
  /** The brokers as the user typed them. */
  readonly addresses: readonly string[]
  /** Undefined without `--tls` and the options that imply it. */
  readonly flags: TlsOptions | undefined
  readonly file?: TransportFile | undefined
}

export interface Transport {
  readonly tls?: TlsOptions | undefined
  /** Whether the user has asked for SASL without TLS. */
  readonly allowsCleartextLogin?: boolean | undefined
}

const isTlsProtocol = (name: string | undefined): boolean => name === 'SSL' || name === 'SASL_SSL'

/** Any source can turn TLS on, and none turns it off. Throws UsageError if an address contradicts the file. */
export function decideTransport({ addresses, flags, file }: TransportSources): Transport {
  const listeners = addresses.map(listenerNameOf)
  const tlsListener = listeners.find(isTlsProtocol)
  const fileAsksForTls = file?.protocol === undefined ? file?.hasTlsSettings === true : isTlsProtocol(file.protocol)
  if (flags || fileAsksForTls) return { tls: flags ?? {} }
  if (tlsListener === undefined)
    return { allowsCleartextLogin: [listeners[0], file?.protocol].includes('SASL_PLAINTEXT') }
  if (file?.protocol === undefined) return { tls: {} }
  throw new UsageError(
    `${tlsListener}:// asks for TLS, but ${file.name} has security.protocol=${file.protocol}. Correct one of them, or add --tls`,
  )
}

/** By the text alone: a name that resolves to loopback now can resolve to another host at the next connection. */
export function isLoopback(host: string): boolean {
  const family = node.net.isIP(host)
  if (family === 0) return host.toLowerCase() === 'localhost'
  const loopback = new node.net.BlockList()
  loopback.addSubnet('127.0.0.0', 8)
  loopback.addAddress('::1', 'ipv6')
  return loopback.check(host, family === 4 ? 'ipv4' : 'ipv6')
}

/** Why Wirescope's own login must not go to this broker; undefined if it may. */
export function findLoginRefusal(
  broker: BrokerAddress,
  { tls, allowsCleartextLogin, credentials }: Transport & { readonly credentials?: Credentials | undefined },
): string | undefined {
  if (credentials?.mechanism !== 'PLAIN' || tls || allowsCleartextLogin === true || isLoopback(broker.host))
    return undefined
  return `SASL PLAIN would send the password to ${formatBrokerAddress(broker)} unencrypted. Add --tls, or allow it with SASL_PLAINTEXT:// before the address of --broker`
}
