/** Encodes the documents of one input as the options say, and tells what it did not write as asked. */
import { EncodeError, getApi } from '../../codec/index.ts'
import { UsageError } from '../process/command.ts'
import type { Io } from '../process/io.ts'
import type { BodyDocument, Document, LoggedDocument } from './documents.ts'
import { type Encoded, encodeDocument, type EncodeOptions } from './encode-document.ts'
import { MASKED_WARNING } from './listed-frames.ts'
import { rewriteFrame } from './rewrite-frame.ts'

export class FrameEncoder {
  readonly #apis = new Set<number>()
  readonly #noted = new Set<string>()
  #changesVersion = false

  constructor(
    private readonly options: EncodeOptions,
    private readonly note: Io['note'],
  ) {}

  /** The documents of the chosen side. Throws UsageError if `--version` would change frames of several APIs. */
  select(documents: readonly Document[]): Document[] {
    const { side, version } = this.options
    const selected = documents.filter((one) => side === undefined || (one.side ?? side) === side)
    if (version === undefined) return selected
    for (const { apiKey = -1, version: own } of selected) {
      if (apiKey >= 0) this.#apis.add(apiKey)
      this.#changesVersion ||= own !== version
    }
    if (this.#apis.size <= 1 || !this.#changesVersion) return selected
    const names = [...this.#apis].map((key) => getApi(key)?.name ?? key).join(', ')
    throw new UsageError(
      `--version is for frames of one API, but the input has ${names}. Select one with "wirescope frames --filter"`,
    )
  }

  async encode(document: Document, number: number): Promise<Encoded> {
    const label = `Frame ${number}`
    const frame = await (document.kind === 'body' ? this.#encodeBody(document, label) : this.#rewrite(document, label))
    if (frame.isMasked === true) this.note(`${label} ${MASKED_WARNING}`)
    for (const text of frame.notes ?? []) this.#noteOnce(text)
    return frame
  }

  /** A body is taken for one of the wanted version. If it fits only its own, it is converted. */
  async #encodeBody(document: BodyDocument, label: string): Promise<Encoded> {
    const { options } = this
    const { apiKey, side, version } = document
    try {
      return encodeDocument(document, options)
    } catch (error) {
      const isFrame = apiKey !== undefined && side !== undefined && version !== undefined
      if (!(error instanceof EncodeError) || !isFrame || (options.version ?? version) === version) throw error
      const { bytes, isMasked } = encodeDocument(document, { version })
      return {
        ...(await rewriteFrame({ kind: 'logged', apiKey, side, version, bytes, leftOut: [] }, options, label)),
        isMasked,
      }
    }
  }

  #rewrite(document: LoggedDocument, label: string): Promise<Encoded> {
    if (document.warning !== undefined) this.note(`${label} ${document.warning}`)
    for (const path of document.leftOut)
      this.note(`The log leaves out the records at ${path} (${document.side}): an empty batch is there instead.`)
    for (const key of document.unread ?? []) this.#noteOnce(describeUnread(key))
    return rewriteFrame(document, this.options, label)
  }

  #noteOnce(text: string): void {
    if (!this.#noted.has(text)) this.note(text)
    this.#noted.add(text)
  }
}

const OPTION_FOR: Readonly<Record<string, string>> = {
  version: '--version',
  clientId: '--client-id',
  correlationId: '--correlation-id',
}

export function describeUnread(key: string): string {
  const advice =
    key in OPTION_FOR ? ` To change it, give the unedited line to "wirescope encode ${OPTION_FOR[key]!}".` : ''
  return `A frame's "${key}" does not agree with its "hex", and is not applied.${advice}`
}
