/** The one way to call a worker: Comlink, with calls that reject when the worker fails or is closed. */
import { expose, wrap, type Remote } from 'comlink'
import { workerError } from '../ui/load-code.ts'
import { type installMessageFiles, getOwnCatalog, type OwnCatalog } from '../../codec/index.ts'

/** The worker was closed before it had finished. */
export class Stopped extends Error {}

/** A handle on one worker. `Api` is what the worker exposes, and `Update` what it pushes through `wrap(self)`. */
export class WorkerClient<Api, Update = never> {
  onUpdate: ((update: Update) => void) | undefined
  readonly #worker: Worker
  readonly #remote: Remote<Api>
  readonly #pending = new Set<(error: Error) => void>()
  #error: Error | undefined
  #catalog: OwnCatalog | undefined
  #installing: Promise<void> | undefined

  constructor(worker: Worker) {
    this.#worker = worker
    this.#remote = wrap<Api>(worker)
    // Receive updates on the worker's own port, so that they and the results arrive in order. A proxied callback would
    // get another port.
    expose((update: Update) => this.onUpdate?.(update), worker)
    worker.addEventListener('error', (event) => this.close(workerError(event)))
  }

  get isClosed(): boolean {
    return this.#error !== undefined
  }

  /** Whether the worker has the message schemas that the page has now. */
  get hasCatalog(): boolean {
    return this.#catalog === getOwnCatalog()
  }

  /** Gives it those schemas. Later calls wait for that. */
  sendCatalog(this: WorkerClient<{ installMessageFiles: typeof installMessageFiles }, Update>): void {
    if (this.hasCatalog) return
    const files = (this.#catalog = getOwnCatalog())?.apis.flatMap((api) => api.files!) ?? []
    this.#installing = this.call((remote) => remote.installMessageFiles(files)).catch((error: unknown) =>
      this.close(error as Error),
    )
  }

  /**
   * Calls the worker. Aborting `signal` terminates the worker, because synchronous work cannot be interrupted
   * otherwise.
   */
  call<T>(send: (remote: Remote<Api>) => Promise<T>, signal?: AbortSignal): Promise<T> {
    const stop = (): void => this.close()
    if (signal?.aborted) stop()
    if (this.#error) return Promise.reject(this.#error)
    signal?.addEventListener('abort', stop)
    return new Promise<T>((resolve, reject) => {
      this.#pending.add(reject)
      const sending = this.#installing?.then(() => send(this.#remote)) ?? send(this.#remote)
      sending.finally(() => this.#pending.delete(reject)).then(resolve, reject)
    }).finally(() => signal?.removeEventListener('abort', stop))
  }

  close(error: Error = new Stopped('Stopped')): void {
    this.#error ??= error
    this.onUpdate = undefined
    this.#worker.terminate()
    for (const reject of this.#pending) reject(error)
    this.#pending.clear()
  }
}
