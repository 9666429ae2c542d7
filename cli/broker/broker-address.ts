/** The address of a broker, as users type it. */
import type { BrokerAddress } from '../../codec/index.ts'
import { UsageError } from '../process/command.ts'

const LISTENER_NAME = /^([\w%.-]*):\/\//

/** The `SASL_SSL` of `sasl_ssl://kafka-1:9093`. */
export const listenerNameOf = (text: string): string | undefined => LISTENER_NAME.exec(text.trim())?.[1]!.toUpperCase()

/** Reads `kafka-1:9092` and `[::1]:9092`, also behind a listener name. */
export function parseBrokerAddress(text: string): BrokerAddress {
  const address = text.trim().replace(LISTENER_NAME, '')
  const [, ipv6, name, digits] = /^(?:\[([\da-f:.]+)\]|([^\s:[\]]+)):(\d{1,5})$/i.exec(address) ?? []
  const port = Number(digits)
  if (digits === undefined || port < 1 || port > 65535)
    throw new UsageError(`a broker needs a host and a port, such as kafka-1:9092, not "${text}"`)
  return { host: ipv6 ?? name!, port }
}
