/** The page's calls to `wirescope serve --broker`. The CLI decides what may be sent, and has the credentials. */
import { base64Decode, getApi, sameBytes, type Cluster, type SendResult } from '../../../codec/index.ts'
import { brokerStore, setAttempt } from '../../document/broker-store.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { LACKS_SECRETS, lacksSecrets } from '../../document/stored-secrets.ts'
import { loadCode } from '../../ui/load-code.ts'
import { currentUrl, replaceUrl } from '../../routing/browser-history.ts'
import { fetchFromCli, readTapToken } from '../conversation/tap-token.ts'

const STORAGE_KEY = 'wirescope.broker.1'
const INCOMPLETE: SendResult = {
  outcome: 'refused',
  message: 'Not sent. The input leaves out or masks bytes of this request. Enter them first.',
}

const MASKED: SendResult = { outcome: 'refused', message: `Not sent. ${LACKS_SECRETS} Type it again first.` }

function findRefusal({ store }: ByteDocument, incomplete: Uint8Array | undefined): SendResult | undefined {
  const state = store.getState()
  if (incomplete && sameBytes(state.bytes, incomplete)) return INCOMPLETE
  return lacksSecrets(state) ? MASKED : undefined
}

let firstLoad: Promise<void> | undefined
let newestLoad = 0

/**
 * Enables Send if the URL has `broker`, or this tab had it for the same token. It must run before the router reads the
 * URL.
 */
export function startBroker(): void {
  const search = currentUrl().search.replace(/[?&]broker$/, '')
  let token = search === currentUrl().search ? null : readTapToken()
  // Remove `broker` from the URL. Otherwise the URL of a later run would differ only in its fragment, and not load the
  // page again.
  if (token !== null) replaceUrl({ search })
  try {
    if (token) sessionStorage.setItem(STORAGE_KEY, token)
    else token = sessionStorage.getItem(STORAGE_KEY)
  } catch {
    // Without storage, Send lasts until a reload.
  }
  if (!token || token !== readTapToken()) return
  brokerStore.setState({ isEnabled: true })
  firstLoad = loadCluster('GET')
}

/** Makes the CLI look up the cluster again, with the API versions of this node. */
export function chooseNode(nodeId: number | undefined): void {
  // An earlier connection failure would hide the result of the lookup.
  const attempts = [...brokerStore.getState().attempts].filter(([, { result }]) => result?.outcome !== 'unreachable')
  brokerStore.setState({ nodeId, attempts: new Map(attempts) })
  void loadCluster('POST')
}

function withNode(path: string): string {
  const { nodeId } = brokerStore.getState()
  return nodeId === undefined ? path : `${path}?node=${nodeId}`
}

async function loadCluster(method: 'GET' | 'POST'): Promise<void> {
  const load = ++newestLoad
  brokerStore.setState({ isLoading: true })
  const update = await fetchFromCli(withNode('cluster'), { method })
    .then((response) => response.json() as Promise<Cluster>)
    .then(
      (cluster) => ({ cluster, nodeId: cluster.nodeId, failure: undefined }),
      (error: unknown) => ({ failure: (error as Error).message }),
    )
  if (load === newestLoad) brokerStore.setState({ ...update, isLoading: false })
}

/**
 * Sends the document's bytes once. Resolves to undefined if it is being sent already, or the user declines. `incomplete` are
 * bytes from an input with gaps, which the CLI cannot tell from a request that is broken on purpose.
 */
export async function sendRequest(request: ByteDocument, incomplete?: Uint8Array): Promise<SendResult | undefined> {
  await request.flush()
  const { attempts, confirmation } = brokerStore.getState()
  const previous = attempts.get(request)
  if (confirmation || (previous && !previous.result)) return undefined
  const { bytes } = request.store.getState()
  const abort = new AbortController()
  const attempt = { bytes, cancel: () => abort.abort() }
  const refusal = findRefusal(request, incomplete)
  setAttempt(request, attempt)
  if (!refusal) {
    // Wait for the first lookup of the cluster, which says which node `--node` chose, and whether writes are allowed.
    await Promise.race([firstLoad, new Promise((resolve) => abort.signal.addEventListener('abort', resolve))])
    if (brokerStore.getState().cluster?.allowsWrites !== false) {
      const guard = await loadCode(() => import('./confirm-send.ts'), 'Send').catch(() => undefined)
      if (!abort.signal.aborted) {
        setAttempt(request, previous)
        if (!(await guard?.confirmSend(bytes))) return undefined
        setAttempt(request, attempt)
      }
    }
  }
  const result = refusal ?? (await post(bytes, abort.signal))
  setAttempt(request, { ...attempt, result })
  if (isClusterStale(result)) void loadCluster('POST')
  return result
}

async function post(bytes: Uint8Array, signal: AbortSignal): Promise<SendResult> {
  try {
    const reply = await fetchFromCli(withNode('send'), { method: 'POST', body: bytes.slice(), signal })
    const { response, ...result } = (await reply.json()) as SendResult<string>
    return { ...result, response: response && { ...response, bytes: base64Decode(response.bytes)! } }
  } catch (error) {
    return signal.aborted
      ? { outcome: 'cancelled', message: 'Cancelled. If the broker has the request, it may still process it.' }
      : { outcome: 'unreachable', message: (error as Error).message }
  }
}

/**
 * Whether to look up the cluster again after a response. A lookup lists all topics, which is too much to do after every
 * request.
 */
function isClusterStale({ response }: SendResult): boolean {
  const { cluster } = brokerStore.getState()
  if (!response) return false
  const mayChangeTopics = ['CreateTopics', 'DeleteTopics', 'Metadata'].includes(
    getApi(response.spec.apiKey ?? -1)?.name ?? '',
  )
  return !cluster || cluster.error !== undefined || (cluster.allowsWrites && mayChangeTopics)
}
