/** Tells a pasted request or response, even a broken one, from a value or from the bytes of a few fields. */
import { hasHeader, hasSize, isFrame, UNRECOGNISED_FORMAT } from '../../frame/frame-spec.ts'
import { MIN_FRAME_BYTES, MIN_UNSIZED_BYTES, PROOF, proofOf } from '../../input/proof/proof.ts'
import { mayBeKeyAndVersion } from '../possible-specs.ts'
import type { FoundFrame } from './found-frame.ts'

export function isMeantAsMessage({ bytes, spec, sure, foreign, printed, worst }: Omit<FoundFrame, 'layout'>): boolean {
  if (foreign ?? printed) return false
  if (sure && hasHeader(spec)) return true
  // A response does not name its API, so only its size sets it apart from other bytes.
  const proof = proofOf(bytes)
  const minProof = bytes.length < MIN_UNSIZED_BYTES ? PROOF.mistakenSize : PROOF.smallNumber
  if (bytes.length <= MIN_FRAME_BYTES || proof < minProof) return false
  const isUnexplained = spec.format === UNRECOGNISED_FORMAT || (isFrame(spec) && worst === 'error')
  const mayHaveHeader = proof >= PROOF.nearSize || (bytes[4] === 0 && mayBeKeyAndVersion(bytes, 4))
  return hasSize(spec) || (isUnexplained && mayHaveHeader)
}
