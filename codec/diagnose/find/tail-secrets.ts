/** Decides what to mask whole in a dump that does not begin at 0, because no field shows where its secrets are. */
import { utf8Decode } from '../../bytes/utf8.ts'
import { API } from '../../catalog/api-keys.ts'
import { decodeAs } from '../../frame/decode.ts'
import { bareSpec, UNRECOGNISED_FORMAT } from '../../frame/frame-spec.ts'
import { hasRequestHeader } from '../../input/proof/whole-frames.ts'
import { hasSecrets } from '../../layout/secrets.ts'
import { findLoginHeader, MAX_TOKEN_BYTES, TOKEN } from '../../nested/secrets/login-rows.ts'
import { startsValidRecords } from '../../records/valid-records.ts'
import type { IdentifiedFrame } from '../identify/identify.ts'
import type { ChunkPart } from '../split/split-chunks.ts'
import { CONVINCING_SCORE } from '../weights.ts'
import type { ChunkWithTail } from './missing-start.ts'

/** The end of a user's name and a password, before the next frame. */
const END_OF_PLAIN = /(?:^|\0)[^\p{Cc}\ufffd]+\0[^\p{Cc}\ufffd]{3,}(?:\0|$)/u

/** `followsLogin`: whether the frame before the part is one of a login. */
export function mayHideSecret(
  chunk: ChunkWithTail,
  part: ChunkPart,
  frame: IdentifiedFrame,
  followsLogin: boolean,
): boolean {
  const { tail, unsplitTail, firstOffset } = chunk
  const { bytes, start } = part
  if (firstOffset === undefined) return false
  // Nothing shows which frame it is the rest of. Only records rule out a password.
  if (unsplitTail && !unsplitTail.isMessage && !unsplitTail.precedesBatch) return true
  if (tail && !tail.isMessage && start < tail.end) return part.format === UNRECOGNISED_FORMAT && !tail.precedesBatch
  const [best] = frame.candidates
  const isConvincing =
    frame.format !== UNRECOGNISED_FORMAT && (best ? best.score >= CONVINCING_SCORE : startsValidRecords(bytes))
  if (isConvincing && best?.clean !== false) return false
  // A login masks itself.
  if (findLoginHeader(bytes) === undefined && hasLoginWithin(bytes)) return true
  if (isConvincing || start > 0) return false
  const text = utf8Decode(bytes.subarray(0, MAX_TOKEN_BYTES))
  const isUnexplained = frame.format === UNRECOGNISED_FORMAT || frame.foreign !== undefined
  const mayEndLogin = TOKEN.test(text) || END_OF_PLAIN.test(text) || (followsLogin && isUnexplained)
  return mayEndLogin && (isUnexplained || !hasSecrets(decodeAs(bytes, bareSpec(frame))))
}

const hasLoginWithin = (bytes: Uint8Array): boolean =>
  bytes.some((byte, at) => byte === API.SaslAuthenticate && bytes[at - 1] === 0 && hasRequestHeader(bytes, at - 1))
