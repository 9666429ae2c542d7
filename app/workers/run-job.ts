/** Single jobs for workers. Each rejects with Stopped when its signal ends it. */
import type { Remote } from 'comlink'
import type { Decompress, DescribedDiagnosis, FrameSpec, InputForm } from '../../codec/index.ts'
import { loadCode } from '../ui/load-code.ts'
import type { DecompressApi, DecompressedFile } from './decompress-worker.ts'
import type { DiagnosisContext, InputResult, ReadOptions } from './paste-types.ts'
import type { PasteApi } from './paste-worker.ts'
import { WorkerClient } from './worker-client.ts'

/** Workers that have finished a job, and are reused for the next one. */
let idle: WorkerClient<PasteApi, string>[] = []
const MAX_IDLE = 2

interface JobOptions {
  readonly signal: AbortSignal
  readonly onStep?: (message: string) => void
}

const startPasteWorker = (): WorkerClient<PasteApi, string> =>
  new WorkerClient(new Worker(new URL('./paste-worker.ts', import.meta.url), { type: 'module' }))

let runningJobs = 0

/** Starts a worker ahead of the first paste, which then need not wait for its download. */
export function preparePasteWorker(): void {
  // A second worker would only compete with the one that reads an early paste.
  if (idle.length === 0 && runningJobs === 0) idle.push(startPasteWorker())
}

async function run<T>(job: (api: Remote<PasteApi>) => Promise<T>, { signal, onStep }: JobOptions): Promise<T> {
  // A worker that was started ahead may have failed to load.
  idle = idle.filter(({ isClosed }) => !isClosed)
  const client = idle.pop() ?? startPasteWorker()
  client.onUpdate = onStep
  client.sendCatalog()
  runningJobs++
  try {
    return await client.call(job, signal)
  } finally {
    runningJobs--
    if (!client.isClosed && idle.length < MAX_IDLE) idle.push(client)
    else client.close()
  }
}

/** Finds the frames in a text or a file, in the paste worker. */
export const readInWorker = (
  input: string | Blob,
  form: InputForm | undefined,
  { signal, onStep, ...options }: JobOptions & ReadOptions,
): Promise<InputResult> =>
  loadCode(() => run((api) => api.read(input, form, options), { signal, onStep }), 'The text parser')

/** All bytes of a text in any form. Rejects with a sentence if the text has no bytes. */
export const bytesInWorker = (input: string, options: JobOptions): Promise<Uint8Array> =>
  loadCode(() => run((api) => api.readBytes(input), options), 'The text parser')

/** No text form writes a size and a correlation id in fewer characters. */
const MIN_FRAME_TEXT_LENGTH = 12

/**
 * Whether a pasted text holds a whole request or response, even a broken one. Rejects with a LoadFailure, which has been
 * reported to the user, if the worker cannot be loaded.
 */
export async function holdsFrame(text: string): Promise<boolean> {
  if (text.length < MIN_FRAME_TEXT_LENGTH) return false
  return loadCode(() => run((api) => api.holdsFrame(text), new AbortController()), 'The text parser')
}

export const diagnoseInWorker = (
  bytes: Uint8Array,
  spec: Partial<FrameSpec>,
  options: JobOptions,
  context?: DiagnosisContext,
): Promise<DescribedDiagnosis> =>
  loadCode(() => run((api) => api.diagnoseFrame(bytes, spec, context), options), 'The diagnosis')

const startDecompressor = (): WorkerClient<DecompressApi, number> =>
  new WorkerClient(new Worker(new URL('./decompress-worker.ts', import.meta.url), { type: 'module' }))

/** Decompresses a gzip or zstd file. `onProgress` gets a share between 0 and 1. */
export const decompressFileInWorker = (
  file: Blob,
  signal: AbortSignal,
  onProgress: (share: number) => void,
): Promise<DecompressedFile> =>
  loadCode(() => {
    const client = startDecompressor()
    client.onUpdate = onProgress
    return client.call((api) => api.file(file), signal).finally(() => client.close())
  }, 'The decompressor')

/** Returns a function with the interface of the codec's `decompress` that runs in a worker. */
export const decompressInWorker =
  (signal: AbortSignal): Decompress =>
  (codec, bytes, options) => {
    const client = startDecompressor()
    // Send a copy: a view would clone its whole buffer.
    return client.call((api) => api.batch(codec, bytes.slice(), options), signal).finally(() => client.close())
  }
