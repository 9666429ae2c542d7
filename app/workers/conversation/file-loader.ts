/** Loads files into a conversation: first lists all frames, then searches their contents. */
import {
  captureForm,
  type Decryption,
  findTextSecrets,
  type FrameSink,
  InputError,
  KeyLog,
  loadCodecs,
  openContent,
  orderInputs,
  readKeys,
  storedKind,
  ignoreUnreadable,
  type StoredInput,
} from '../../../codec/index.ts'
import { NO_CODECS, type Loader, type LoaderContext, type LoaderState } from './loader.ts'
import { storedFile, storedFiles } from './stored-inputs.ts'
import { type ConversationState, MAX_STORED_FILE_BYTES } from './types.ts'

const MAGIC_BYTES = 4
const NO_CIPHERS = 'The code for TLS could not be loaded, so nothing is decrypted. Reload the page to try again.'

/** The files of a dropped folder are named by their paths. */
function nameFiles([first, ...others]: readonly File[]): string {
  if (others.length === 0) return first!.name
  const folder = /^[^/]+\//.exec(first!.name)?.[0]
  const isOneFolder = folder !== undefined && others.every(({ name }) => name.startsWith(folder))
  return isOneFolder ? folder.slice(0, -1) : `${first!.name} and ${String(others.length)} more`
}

/** The words that show a secret are this near to it. */
const CONTEXT_LENGTH = 2000

/** Whether a log shows a secret in its words, which are stored with its frames. */
async function haveSecretText(files: readonly File[]): Promise<boolean> {
  for (const input of storedFiles(files.filter(({ name }) => !storedKind(name))))
    if (await hasSecretText(input).catch(ignoreUnreadInput)) return true
  return false
}

/** The listing has reported such a file. */
const ignoreUnreadInput = (error: unknown): undefined =>
  error instanceof InputError ? undefined : ignoreUnreadable(error)

async function hasSecretText(input: StoredInput): Promise<boolean> {
  if (captureForm(await input.read(0, MAGIC_BYTES))) return false
  let rest = ''
  for await (const part of (await openContent(input.chunks(), () => undefined)).text ?? []) {
    // Half a line can look like another setting.
    const text = rest + part
    const end = text.lastIndexOf('\n') + 1
    if (findTextSecrets(text.slice(0, end)).length > 0) return true
    rest = text.slice(text.lastIndexOf('\n', Math.max(0, end - CONTEXT_LENGTH)) + 1)
  }
  return findTextSecrets(rest).length > 0
}

export class FileLoader implements Loader {
  readonly #parts: LoaderContext
  readonly #files: readonly File[]
  readonly #name: string
  readonly #size: number
  readonly #stop = new AbortController()
  readonly #started = performance.now()
  #phase: ConversationState['phase'] = 'reading'
  #bytesRead = 0
  #hasKeys = false
  #withoutKey = 0
  #lacksCiphers = false

  constructor(parts: LoaderContext, files: readonly File[], name?: string) {
    this.#parts = parts
    this.#files = files
    this.#name = name ?? nameFiles(files)
    this.#size = files.reduce((sum, { size }) => sum + size, 0)
  }

  get state(): LoaderState {
    const { length } = this.#parts.stored.list
    return {
      phase: this.#phase,
      name: this.#name,
      bytesRead: this.#bytesRead,
      size: this.#size,
      hasKeys: this.#hasKeys,
      withoutKey: this.#withoutKey,
      secondsLeft: this.#secondsLeft(),
      searched: length === 0 ? 1 : this.#parts.analysis.searched / length,
    }
  }

  /** Resolves when the analysis is complete. */
  async run(keyLogs: readonly File[] = []): Promise<void> {
    const { stored, analysis, shown, onFailure, progress } = this.#parts
    await Promise.all([this.#list(keyLogs), loadCodecs().catch(() => this.#parts.remark(NO_CODECS))])
    this.#withoutKey = stored.list.connections.filter(
      ({ tls }) => tls?.problem === 'no-key' || tls?.problem === 'wrong-key',
    ).length
    if (this.#lacksCiphers && this.#withoutKey > 0) this.#parts.remark(NO_CIPHERS)
    // A reset connection is reported a little late, so sort the closes by time.
    analysis.closes.sort((a, b) => a.closed!.time - b.closed!.time)
    shown.grow()
    this.#phase = 'searching'
    shown.rebuild()
    progress(true)
    // Of larger files, only Save has to know the secrets.
    const mayBeStored = (analysis.opensBatches = this.#size <= MAX_STORED_FILE_BYTES)
    const search: FrameSink = (index, bytes, gaps) => {
      analysis.skipTo(index)
      analysis.search(index, bytes, gaps)
      if ((index & 255) === 0) progress()
    }
    await stored.readAgain(search, { skipsIndexes: true }).then(() => analysis.skipTo(stored.list.length), onFailure)
    analysis.drainCompleted()
    if (mayBeStored && analysis.secrecy !== 'secret' && (await haveSecretText(this.#files))) analysis.secrecy = 'secret'
    this.#phase = this.#stop.signal.aborted ? 'stopped' : 'done'
    shown.rebuild()
    // Whether a Produce request without a response expected one, or was lost, is known only now.
    if (analysis.hasOneWay && /unanswered|is:failed/i.test(shown.filter.text)) shown.setFilter(shown.filter.text)
    progress(true)
  }

  stop(): void {
    this.#stop.abort(new Error('Stopped'))
  }

  async #list(keyLogs: readonly File[]): Promise<void> {
    const { stored, shown, remark, onFailure, progress } = this.#parts
    const { signal } = this.#stop
    try {
      const inputs = storedFiles(this.#files)
      const {
        captures,
        stored: logs,
        others,
      } = await orderInputs(inputs, (input) => (inputs.length > 1 ? input.chunks() : undefined))
      await stored.addAll([...captures, ...logs, ...others], {
        signal,
        tls: await this.#prepareDecryption(keyLogs.map(storedFile), inputs),
        onSecrets: () => (this.#hasKeys = true),
        onRemark: remark,
        onClose: this.#parts.analysis.addClose,
        onProgress: (bytes) => {
          this.#bytesRead = bytes
          shown.grow()
          progress()
        },
      })
      this.#bytesRead = this.#size
    } catch (error) {
      if (!signal.aborted) onFailure(error)
    }
  }

  /**
   * Reads the key logs, and loads the ciphers if there may be keys. The newest key log comes first, so that it replaces
   * a damaged one.
   */
  async #prepareDecryption(
    keyLogs: readonly StoredInput[],
    inputs: readonly StoredInput[],
  ): Promise<Decryption | undefined> {
    const { remark } = this.#parts
    const keys = new KeyLog()
    let mayHaveKeys = false
    for (const file of [...keyLogs.toReversed(), ...inputs]) {
      if (storedKind(file.name)) continue
      const head = await file.read(0, MAGIC_BYTES).catch(ignoreUnreadable)
      if (!head || captureForm(head) === 'pcap') continue
      const kind = (await readKeys(file, keys, remark, this.#stop.signal).catch(ignoreUnreadable)) ?? 'other'
      // A large pcapng can bring secrets at any point, and reading cannot wait for the ciphers then.
      mayHaveKeys ||= kind !== 'other'
      this.#hasKeys ||= kind === 'key-log' && !keyLogs.includes(file)
    }
    if (!mayHaveKeys) return undefined
    try {
      // oxlint-disable-next-line wirescope/guarded-import -- loadCode needs the page; the state says that the ciphers are missing
      return { keys, crypto: (await import('./noble-crypto.ts')).NOBLE_CRYPTO }
    } catch {
      this.#lacksCiphers = true
      return undefined
    }
  }

  #secondsLeft(): number | undefined {
    const spent = (performance.now() - this.#started) / 1000
    const share = this.#bytesRead / this.#size
    return this.#phase !== 'reading' || spent < 1 || share === 0 ? undefined : Math.ceil((spent * (1 - share)) / share)
  }
}
