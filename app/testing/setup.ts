/** Runs before each file of component tests. Workers run in the test's own thread. */
import { configure } from '@testing-library/react'
import '@vitest/web-worker'
import { afterAll, vi } from 'vitest'

// No test may fail because a machine is slow.
configure({ asyncUtilTimeout: Number(process.env['TEST_WAIT_MS'] ?? 60_000) })

/** `_vw_messageQueue` is null once the worker's module has run. */
const InThreadWorker = Worker as new (url: URL, options?: WorkerOptions) => Worker & { _vw_messageQueue: unknown }
let previousStart: Promise<unknown> = Promise.resolve()

/**
 * Starts after the previous one. Two that load a module at the same time share one run of it, and the second gets no
 * messages.
 */
class QueuedWorker {
  // Keeps the plugin from replacing this class.
  static readonly __VITEST_WEB_WORKER__ = true
  static readonly isQueued = true
  readonly #started: Promise<Worker>

  constructor(url: URL, options?: WorkerOptions) {
    const started = previousStart.then(() => new InThreadWorker(url, options))
    this.#started = started
    previousStart = started.then(
      (worker) =>
        new Promise<void>((resolve) => {
          const timer = setInterval(() => worker._vw_messageQueue === null && finish(), 5)
          const finish = (): void => {
            clearInterval(timer)
            resolve()
          }
          worker.addEventListener('error', finish)
        }),
    )
  }

  addEventListener(type: string, listener: EventListener): void {
    void this.#started.then((worker) => worker.addEventListener(type, listener))
  }
  removeEventListener(type: string, listener: EventListener): void {
    void this.#started.then((worker) => worker.removeEventListener(type, listener))
  }
  postMessage(message: unknown, transfer: Transferable[] = []): void {
    void this.#started.then((worker) => worker.postMessage(message, transfer))
  }
  terminate(): void {
    void this.#started.then((worker) => worker.terminate())
  }
}
// Test files share their globals, and this file runs before each of them.
if (!('isQueued' in Worker)) Object.assign(globalThis, { Worker: QueuedWorker })

// happy-dom ignores the page's base element.
Object.defineProperty(HTMLAnchorElement.prototype, 'href', {
  get(this: HTMLAnchorElement) {
    const href = this.getAttribute('href')
    return href === null ? '' : new URL(href, document.querySelector('base')?.href ?? location.href).href
  },
})

// A page starts to load other pages' code when it is idle. An import that outlives its test file fails the next one.
afterAll(() => vi.dynamicImportSettled())
