/**
 * Judges a frame that has fewer bytes than its size declares. No proper prefix of a message is a message, so this needs no
 * timeout: bytes that are already a whole message, or that no message of this size begins with, were not just cut off.
 */
import { int32At } from '../bytes/numbers.ts'
import { getApi } from '../catalog/apis.ts'
import { Skimmer, TRUNCATED } from '../message/skim.ts'
import { resolveMessage } from '../schema/resolve.ts'
import { inRange } from '../schema/versions.ts'
import type { FrameSpec } from './frame-spec.ts'
import { headerVersionOf, messageOf, resolveHeader } from './header.ts'

/**
 * `wrong-size` has all its bytes, and its size is too large. `malformed` has broken fields, and may lack its end too.
 * `truncated` is right as far as it goes, or of an unknown API or version.
 */
export type UnfinishedFrame = 'truncated' | 'malformed' | 'wrong-size'

const SIZE_LENGTH = 4

const skimmer = /* @__PURE__ */ new Skimmer<never>()

/** Where the message whose header is at `start` ends; negative if it is broken or TRUNCATED. An unknown one never ends. */
export function findMessageEnd(
  bytes: Uint8Array,
  start: number,
  size: number,
  { side = 'request', apiKey = -1, version = -1 }: Partial<FrameSpec>,
): number {
  const api = getApi(apiKey)
  if (!api || !inRange(api.versions, version)) return TRUNCATED
  const body = skimmer.scan(resolveHeader(side, headerVersionOf(api, side, version)), bytes, start, bytes.length, size)
  return body < 0 ? body : skimmer.scan(resolveMessage(messageOf(api, side), version), bytes, body, bytes.length, size)
}

/** `bytes` begin with the size, and have no gap. */
export function judgeUnfinished(bytes: Uint8Array, spec: Partial<FrameSpec>): UnfinishedFrame {
  const size = int32At(bytes, 0)
  const end = findMessageEnd(bytes, SIZE_LENGTH, size, spec)
  if (end === TRUNCATED) return 'truncated'
  const sizeCountsItself = size === bytes.length
  return end === bytes.length || sizeCountsItself ? 'wrong-size' : 'malformed'
}
