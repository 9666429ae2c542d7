/** A quick check whether bytes can be a given message. Most specs fail in their first fields, so no layout is built. */
import { getApi } from '../../catalog/apis.ts'
import { headerVersionOf, messageOf, resolveHeader } from '../../frame/header.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import { hasHeader, headerStart } from '../../frame/frame-spec.ts'
import { Skimmer, TRUNCATED } from '../../message/skim.ts'
import { resolveMessage } from '../../schema/resolve.ts'
import { inRange } from '../../schema/versions.ts'

const skimmer = /* @__PURE__ */ new Skimmer<never>()

/**
 * False if the decoder would certainly not read the bytes to their end by a spec of a known API and version. `size` is
 * how long the frame is, if its end may be missing. Up to `maxSpare` bytes may follow the message.
 */
export function mayFit(bytes: Uint8Array, spec: FrameSpec, size?: number, maxSpare = 0): boolean {
  const { side = 'request', apiKey = -1, version = -1 } = spec
  const api = getApi(apiKey)
  if (!api || !inRange(api.versions, version)) return true
  const { length } = bytes
  let at = headerStart(spec)
  if (hasHeader(spec)) {
    const header = resolveHeader(side, spec.headerVersion ?? headerVersionOf(api, side, version))
    at = skimmer.scan(header, bytes, at, length, size ?? length)
  }
  if (at >= 0) at = skimmer.scan(resolveMessage(messageOf(api, side), version), bytes, at, length, size ?? length)
  return at === TRUNCATED ? size !== undefined : at >= 0 && length - at <= maxSpare
}
