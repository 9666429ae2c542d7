/** The compressed rows of a document whose content is open: decompressed here or by a worker, and again after each edit. */
import type { StoreApi } from 'zustand/vanilla'
import { loadCode } from '../ui/load-code.ts'
import {
  decompress,
  isCompressed,
  loadCodecsIn,
  openCompressed,
  type Decompress,
  type Layout,
} from '../../codec/index.ts'
import { decompressInWorker } from '../workers/run-job.ts'

/** The content of a compressed row, as rows over bytes of its own. */
export interface OpenedRow {
  readonly path: string
  /** Null until it is decompressed. During a refresh after an edit, it is the previous content. */
  readonly layout: Layout | null
  readonly opening: boolean
  /** Why it could not be opened, as a sentence. */
  readonly failed: string | null
  /** The limit for the decompressed size, in place of the codec's default. */
  readonly limit?: number | undefined
  /** Whether it was opened because it is small, rather than by the user. */
  readonly isAutomatic?: boolean
}

interface RowsState {
  readonly layout: Layout
  readonly opened: readonly OpenedRow[]
}

export interface RowOpener {
  /** Opens the row at `path`. Resolves when its content is there. */
  readonly open: (path: string, limit?: number) => Promise<void>
  /** Opens the compressed rows of ordinary size, except those that were closed. */
  readonly openSmall: () => Promise<void>
  /** Closes it, also while it is being opened. */
  readonly close: (path: string) => void
  /** Decompresses the open rows again after the bytes have changed. Closes rows that are no longer compressed. */
  readonly refresh: () => void
  /** Resolves when nothing is being opened. */
  readonly settled: () => Promise<void>
}

/** From these sizes on, a worker decompresses. Smaller content takes under 50 ms. */
const MIN_WORKER_COMPRESSED_BYTES = 256 * 1024
const MIN_WORKER_CONTENT_BYTES = 4 * 1024 * 1024

/** Limits for the rows that open automatically in one document. Every edit decompresses them again. */
const MAX_AUTOMATIC = { rows: 200, compressedBytes: 512 * 1024, contentBytes: 32 * 1024 * 1024 }

function findSmallRows(layout: Layout): string[] {
  const paths: string[] = []
  let budget = MAX_AUTOMATIC.compressedBytes
  for (let row = 0; row < layout.rowCount && paths.length < MAX_AUTOMATIC.rows; row++) {
    const { role, name, type } = layout.shape(row)
    if ((role !== 'opaque' && name !== 'Metrics') || type === 'uncompressed') continue
    const size = layout.end(row) - layout.start(row)
    if (size >= MIN_WORKER_COMPRESSED_BYTES || size > budget || !isCompressed(layout, row)) continue
    budget -= size
    paths.push(layout.path(row))
  }
  return paths
}

/** The rows that a link must name: those opened by hand, and the one with the selected path. */
export const linkedRows = (opened: readonly OpenedRow[], selected = ''): OpenedRow[] =>
  opened.filter(({ isAutomatic, layout }) => !isAutomatic || (layout?.row(selected) ?? -1) > 0)

export const isOverLimit = ({ problems }: Layout): boolean => problems.some(({ code }) => code === 'stream-over-limit')

/** Maintains `opened` in the store of a document. `toShown` can replace the layout of a row's content. */
export function createRowOpener<T extends RowsState>(
  store: StoreApi<T>,
  toShown: (path: string, content: Layout) => Layout = (_, content) => content,
): RowOpener {
  const running = new Map<string, { readonly stop: AbortController; readonly done: Promise<void> }>()
  /** Rows that must not open automatically again. */
  const declined = new Set<string>()
  const put = (opened: readonly OpenedRow[]): void => store.setState({ opened } as Partial<T>)
  const find = (path: string): OpenedRow | undefined => store.getState().opened.find((row) => row.path === path)
  const change = (path: string, part: Partial<OpenedRow>): void =>
    put(store.getState().opened.map((row) => (row.path === path ? { ...row, ...part } : row)))

  const run = (path: string): Promise<void> => {
    running.get(path)?.stop.abort()
    const stop = new AbortController()
    const work = async (): Promise<void> => {
      const { layout } = store.getState()
      const limit = find(path)?.limit
      change(path, { opening: true, failed: null })
      try {
        const open = () =>
          openCompressed(layout, layout.row(path), {
            ...(limit !== undefined && { limit }),
            decompress: hereOrInWorker(stop.signal),
          })
        const inner = await loadCode(open, 'The compression codec')
        if (stop.signal.aborted) return
        if (find(path)?.isAutomatic && isOverLimit(inner)) decline(path)
        else change(path, { layout: toShown(path, inner), opening: false })
      } catch (error) {
        if (!stop.signal.aborted)
          change(path, { opening: false, failed: error instanceof Error ? error.message : String(error) })
      }
    }
    const done = work()
    running.set(path, { stop, done })
    return done
  }

  const close = (path: string): void => {
    running.get(path)?.stop.abort()
    running.delete(path)
    put(store.getState().opened.filter((row) => row.path !== path))
  }

  const decline = (path: string): void => {
    declined.add(path)
    close(path)
  }
  const settled = async (): Promise<void> => {
    await Promise.all([...running.values()].map(({ done }) => done))
  }

  /** Opens a row of the list, or removes it from the list if it is not compressed. */
  const open = async (path: string): Promise<void> => {
    const { layout } = store.getState()
    if (isCompressed(layout, layout.row(path))) await run(path)
    else close(path)
  }

  return {
    async open(path, limit) {
      if (!find(path)) put([...store.getState().opened, { path, layout: null, opening: true, failed: null }])
      change(path, { limit, isAutomatic: false })
      await open(path)
    },
    async openSmall() {
      const { layout, opened } = store.getState()
      const small = findSmallRows(layout)
      const limit = Math.min(MIN_WORKER_CONTENT_BYTES, Math.floor(MAX_AUTOMATIC.contentBytes / small.length))
      const added = small
        .filter((path) => !find(path) && !declined.has(path))
        .map((path) => ({ path, layout: null, opening: true, failed: null, limit, isAutomatic: true }))
      if (added.length > 0) put([...opened, ...added])
      for (const { path } of added) void run(path)
      // The secrets of a batch that stays closed are found without waiting.
      await Promise.all([settled(), loadCodecsIn(layout).catch(() => undefined)])
    },
    close: decline,
    refresh() {
      for (const { path } of store.getState().opened) void open(path)
    },
    settled,
  }
}

/** Decompresses small content on the main thread. The rest, and whatever turns out to be large, goes to a worker. */
const hereOrInWorker =
  (signal: AbortSignal): Decompress =>
  async (codec, bytes, options) => {
    if (bytes.length < MIN_WORKER_COMPRESSED_BYTES) {
      const limit = Math.min(options.limit ?? Infinity, MIN_WORKER_CONTENT_BYTES)
      const content = await decompress(codec, bytes, { ...options, limit })
      if (content.problem?.code !== 'over-limit' || limit === options.limit) return content
    }
    return decompressInWorker(signal)(codec, bytes, options)
  }
