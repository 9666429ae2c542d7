/** Gives the check of a broker its connections and its clock. */
import { setMaxListeners } from 'node:events'
import { API, type CheckHost, ERROR, visibleText } from '../../codec/index.ts'
import { SendError } from '../broker/connection.ts'
import { orError, type Sender } from '../broker/sender.ts'

function wait(ms: number, signal: AbortSignal, woken?: Promise<void>): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<undefined>()
  const end = (): void => resolve(undefined)
  const timer = setTimeout(end, signal.aborted ? 0 : ms)
  signal.addEventListener('abort', end)
  void woken?.then(end)
  return promise.finally(() => {
    clearTimeout(timer)
    signal.removeEventListener('abort', end)
  })
}

/** A listener with SASL lists its mechanisms when it is asked for an unknown one. Any other says that it wants none. */
async function findLoginNeed({ cluster, options }: Sender, signal: AbortSignal): Promise<string | undefined> {
  if (options.credentials) return undefined
  const connection = await orError(cluster.connect(undefined, signal))
  if (connection instanceof SendError) return undefined
  const reply = await orError(
    connection.call<{ errorCode: number; mechanisms: string[] }>(
      API.SaslHandshake,
      () => ({ mechanism: 'NONE' }),
      signal,
    ),
  ).finally(() => connection.close())
  if (reply instanceof SendError || reply.errorCode !== ERROR.UNSUPPORTED_SASL_MECHANISM) return undefined
  return `the listener needs a login with SASL (${visibleText(reply.mechanisms.join(', '))}): see --command-config`
}

/** The errors of the network, as opposed to those of TLS and SASL. */
const NETWORK_ERROR = /^Cannot connect to .*: (?:connection refused|timed out|connect E)/

/** After Ctrl+C, the time to leave groups and end transactions. A first JoinGroup can take three seconds of it. */
const LINGER_MS = 5000

const createHost = (sender: Sender, signal: AbortSignal): CheckHost => ({
  async connect(listener) {
    const link = await orError(sender.openLink(listener, signal))
    return link instanceof SendError ? { message: link.message, isSetup: !NETWORK_ERROR.test(link.message) } : link
  },
  findLoginNeed: () => findLoginNeed(sender, signal),
  now: () => Date.now(),
  wait: (ms, woken) => wait(ms, signal, woken),
  isCancelled: () => signal.aborted,
})

export function createCheckHost(sender: Sender, progress: (text: string) => void, signal: AbortSignal): CheckHost {
  const late = new AbortController()
  signal.addEventListener('abort', () => setTimeout(() => late.abort(), LINGER_MS).unref())
  // The groups of all versions wait at the same time.
  setMaxListeners(0, signal, late.signal)
  return {
    ...createHost(sender, signal),
    lingering: createHost(sender, late.signal),
    onStart: (id, index, count) => progress(`Check ${index + 1} of ${count}: ${id}. Ctrl+C stops.`),
  }
}
