/** The routes of `wirescope serve --broker`: they send the page's requests, and record them as the tap does. */
import type { ServerResponse } from 'node:http'
import { base64Encode, MAX_REQUEST_BYTES, type Cluster, type SendResult } from '../../codec/index.ts'
import { toInteger } from '../process/arguments.ts'
import { readAtMost } from '../input/open-file.ts'
import type { Io } from '../process/io.ts'
import { SendError } from '../broker/connection.ts'
import { orError, Sender, type SenderOptions } from '../broker/sender.ts'
import { formatBrokerAddress } from '../broker/broker-link.ts'
import type { RouteHandler, Routes } from '../server/page-server.ts'
import { tapRoutes } from './tap-page.ts'
import { TappedConversation } from './tapped-conversation.ts'

const MAX_CONVERSATION_BYTES = 256 * 2 ** 20

export interface BrokerSession {
  readonly routes: Routes
  readonly close: () => void
}

export function startBrokerSession(options: SenderOptions, note: Io['note']): BrokerSession {
  const address = formatBrokerAddress(options.broker)
  const keep = MAX_CONVERSATION_BYTES
  const conversation = new TappedConversation({ keep, showSecrets: false, note })
  const sender = new Sender(options, conversation)
  const stop = new AbortController()
  note(`Broker:  ${address}, ${options.allowsWrites ? 'writes allowed' : 'read-only (see --allow-writes)'}`)

  const lookUp = async (nodeId: number | undefined): Promise<Cluster> => {
    const cluster = await describeCluster(sender, nodeId, stop.signal)
    if (cluster.error !== undefined && !stop.signal.aborted) note(cluster.error)
    return cluster
  }
  // Loading a page only reads this, so no link can cause traffic to a broker.
  let cluster = lookUp(options.nodeId)

  const send = async (response: ServerResponse): Promise<SendResult<string>> => {
    // The page cancels by aborting its HTTP request.
    const cancel = new AbortController()
    response.on('close', () => cancel.abort())
    const bytes = await readAtMost(response.req.iterator({ destroyOnReturn: false }), MAX_REQUEST_BYTES, 'The request')
    const result = await sender.send(bytes, nodeOf(response), AbortSignal.any([cancel.signal, stop.signal]))
    return {
      ...result,
      response: result.response && { ...result.response, bytes: base64Encode(result.response.bytes) },
    }
  }
  return {
    routes: {
      ...tapRoutes({ buffer: conversation.buffer, tap: { address, brokers: [address], keep } }),
      'GET /live/cluster': jsonRoute(() => cluster),
      'POST /live/cluster': jsonRoute((response) => (cluster = lookUp(nodeOf(response)))),
      'POST /live/send': jsonRoute(send),
    },
    close: () => {
      conversation.end()
      stop.abort()
      sender.close()
    },
  }
}

async function describeCluster(
  { cluster, options }: Sender,
  nodeId: number | undefined,
  signal: AbortSignal,
): Promise<Cluster> {
  const given = { address: formatBrokerAddress(options.broker), allowsWrites: options.allowsWrites, nodeId, apis: [] }
  const metadata = await orError(cluster.describe(signal))
  if (metadata instanceof SendError) return { ...given, nodes: [], topics: [], error: metadata.message }
  const apis = await orError(cluster.listApis(nodeId, signal))
  return { ...given, ...metadata, ...(apis instanceof SendError ? { error: apis.message } : { apis }) }
}

/** The page can name a node only by its id, never by an address. */
function nodeOf({ req }: ServerResponse): number | undefined {
  const node = new URLSearchParams(req.url?.split('?')[1]).get('node')
  return node === null ? undefined : toInteger(node, 'The node', 0, 2 ** 31 - 1)
}

const jsonRoute =
  (produce: (response: ServerResponse) => Promise<unknown>): RouteHandler =>
  async (response) => {
    const json = JSON.stringify(await produce(response))
    response.writeHead(200, { 'content-type': 'application/json' }).end(json)
  }
