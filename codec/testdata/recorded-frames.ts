/** The sound frames of the recordings, for tests that damage them. */
import { hexDecode } from '../bytes/hex.ts'
import { kafkaFrames } from './capture-files.ts'
import { layoutOf, type SoundFrame } from './diagnosis-trials.ts'

export interface Recorded extends SoundFrame {
  /** For a response. */
  readonly request?: Uint8Array
}

/** Each recorded request, and each response with its request. */
export const RECORDED = kafkaFrames()
  .flatMap(({ capture, stream, n, side, apiKey, version, hex }, _, all): Recorded | [] => {
    const frame = { bytes: hexDecode(hex)!, known: { side, apiKey, version } }
    if (side === 'request') return frame
    const request = all.findLast(
      (one) =>
        one.capture === capture &&
        one.stream === stream &&
        one.n < n &&
        one.side === 'request' &&
        one.hex.slice(16, 24) === hex.slice(8, 16),
    )
    return request ? { ...frame, request: hexDecode(request.hex)! } : []
  })
  .filter((frame) => frame.bytes.length <= 2048 && layoutOf(frame).problems.length === 0)