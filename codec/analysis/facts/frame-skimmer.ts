/** Skims the header and body of frames, and notes whether they fit their schemas. */
import { getApi } from '../../catalog/apis.ts'
import { headerVersionOf, messageOf, resolveHeader, type Side } from '../../frame/header.ts'
import type { Skimmer } from '../../message/skim.ts'
import { resolveMessage } from '../../schema/resolve.ts'
import type { ResolvedMessage } from '../../schema/types.ts'

export class FrameSkimmer<Label> {
  /** Since `reset`: whether the fields did not end where the bytes do, and whether one was broken without shifting the others. */
  isMisaligned = false
  hasBrokenField = false
  /** The schemas of header and body, by API, version and side. */
  readonly #schemas = new Map<number, readonly [ResolvedMessage, ResolvedMessage]>()

  constructor(private readonly skimmer: Skimmer<Label>) {}

  reset(): void {
    this.isMisaligned = this.hasBrokenField = false
  }

  /** `header` is the header's offset, or -1 without one. Returns the body's offset; 0 if that is not known. */
  scan(bytes: Uint8Array, header: number, end: number, side: Side, apiKey: number, version: number): number {
    const id = (apiKey << 16) | (version << 1) | (side === 'request' ? 0 : 1)
    let schemas = this.#schemas.get(id)
    if (!schemas) {
      const api = getApi(apiKey)
      if (!api || version < api.versions.lo || version > api.versions.hi) return 0
      schemas = [
        resolveHeader(side, headerVersionOf(api, side, version)),
        resolveMessage(messageOf(api, side), version),
      ]
      this.#schemas.set(id, schemas)
    }
    const start = header < 0 ? 0 : this.#scanPart(schemas[0], bytes, header, end)
    if (start < 0 || this.#scanPart(schemas[1], bytes, start, end) !== end) this.isMisaligned = true
    return Math.max(0, start)
  }

  #scanPart(schema: ResolvedMessage, bytes: Uint8Array, start: number, end: number): number {
    const next = this.skimmer.scan(schema, bytes, start, end)
    this.hasBrokenField ||= this.skimmer.hasBrokenField
    return next
  }
}
