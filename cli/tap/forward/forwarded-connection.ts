/** One connection through the tap: shows its bytes to the watcher and rewrites what has to change. */
import type { Socket } from 'node:net'
import { type Broker, type BrokerAddress, forwardedStreams } from '../../../codec/index.ts'
import type { ConnectionWatcher, TapWatcher } from '../../broker/connection-watcher.ts'
import { formatBrokerAddress } from '../../broker/broker-link.ts'
import { type ByteTransform, relay } from './relay.ts'
import { describeSocketError, type RemarkLog } from '../../broker/remarks.ts'
import type { TapOptions } from './tap.ts'

export interface Forwarded {
  readonly client: Socket
  readonly broker: Socket
  /** The broker as the tap reaches it: `kafka-1:9092`. */
  readonly name: string
  readonly options: TapOptions
  readonly watcher: TapWatcher
  readonly remarks: RemarkLog
  /** The port of the tap that leads to a broker. */
  readonly portOf: (broker: Broker) => Promise<number>
}

export function forward(connection: Forwarded): void {
  const { client, broker, options } = connection
  const watcher = watch(connection)
  const directions = options.transparent ? UNTOUCHED : rewriting(connection)
  const watched = (isResponse: boolean, { push, end }: ByteTransform): ByteTransform => ({
    push: (data) => {
      watcher.bytes(isResponse, data)
      return push(data)
    },
    end,
  })
  let open = 2
  const close = (): void => {
    open--
    if (open === 0) watcher.closed()
  }
  for (const by of ['client', 'broker'] as const) {
    const socket = connection[by]
    socket.on('end', () => watcher.closing(by, false))
    socket.on('error', ({ code }: NodeJS.ErrnoException) => {
      if (code === 'ECONNRESET' || code === 'EPIPE') watcher.closing(by, true)
    })
    socket.on('close', close)
  }
  const { requests, responses } = directions
  relay(client, broker, { requests: watched(false, requests), responses: watched(true, responses) }, (error) =>
    connection.remarks.report(
      'forwarding',
      `A connection to ${connection.name} was closed after an internal error of the tap: ${describeSocketError(error)}.`,
    ),
  )
}

const PASS_THROUGH: ByteTransform = { push: (data) => [data], end: () => [] }
const UNTOUCHED = { requests: PASS_THROUGH, responses: PASS_THROUGH }

/** Wraps the watcher, so that its errors do not break the connection. */
function watch({ client, name, watcher, remarks }: Forwarded): Required<ConnectionWatcher> {
  const guarded = <Result>(call: () => Result): Result | undefined => {
    try {
      return call()
    } catch (error) {
      remarks.report('watcher', `Frames are forwarded but not shown: ${describeSocketError(error)}.`)
      return undefined
    }
  }
  const address = formatBrokerAddress({ host: client.remoteAddress ?? '', port: client.remotePort ?? 0 })
  // Created at the first bytes, so that health checks are not listed.
  let own: ConnectionWatcher | undefined
  return {
    bytes: (isResponse, data) =>
      guarded(() => {
        own ??= watcher.connected({ client: address, broker: name })
        own.bytes(isResponse, data)
      }),
    closing: (by, reset) => guarded(() => own?.closing?.(by, reset)),
    closed: () => guarded(() => own?.closed()),
  }
}

function rewriting({ client, broker, name, options, remarks, portOf }: Forwarded) {
  // A client that is not on this machine needs the address at which it has reached the tap.
  const host = (client.localAddress ?? options.listen).replace(/^::ffff:/, '')
  const addressOf = async (node: Broker): Promise<BrokerAddress> => {
    try {
      return { host, port: await portOf(node) }
    } catch (error) {
      const text = `There is no port for broker ${String(node.nodeId)}, so clients connect to ${formatBrokerAddress(node)} without the tap`
      remarks.report(`node ${String(node.nodeId)}`, `${text}: ${describeSocketError(error)}.`)
      return node
    }
  }
  const onUnread = (api: string, version: number): void =>
    remarks.report(
      `${name} ${api}`,
      `A response to ${api} v${String(version)} from ${name} could not be decoded and is forwarded unchanged. Clients may bypass the tap for the brokers that it advertises.`,
    )
  const { requests, responses } = forwardedStreams({ addressOf, onUnread })
  let isFirst = true
  return {
    requests: { push: (data: Buffer) => [requests.push(data)], end: () => [requests.end()] },
    responses: {
      push: (data: Buffer) => {
        const isRefusal = isFirst && !options.tls && isTlsAlert(data)
        isFirst = false
        if (!isRefusal) return responses.push(data)
        // Read as a size, the alert would be 352 MB, and some clients reserve memory for that.
        remarks.report(`${name} TLS`, `${name} requires TLS: start the tap with --tls.`)
        broker.destroy()
        return []
      },
      end: () => responses.end(),
    },
  }
}

/** A TLS listener responds to plaintext with an alert. */
const isTlsAlert = (data: Uint8Array): boolean => data[0] === 0x15 && data[1] === 3
