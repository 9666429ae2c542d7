/** Recorded frames that are truncated or have lost rows of their dump, each beside the whole frame. For tests only. */
import { hexDecode, hexEncode } from '../bytes/hex.ts'
import type { FrameSpec } from '../frame/frame-spec.ts'
import { recordsFrames } from './capture-files.ts'
import { layoutOf, seededPick, type SoundFrame } from './diagnosis-trials.ts'
import { xxd } from './paste/dump-writers.ts'
import { RECORDED } from './recorded-frames.ts'

export interface ShortenedFrame {
  readonly whole: Uint8Array
  readonly spec: FrameSpec
  /** What is left of the frame, as a user would paste it. */
  readonly text: string
  /** The bytes before the first missing one. */
  readonly start: Uint8Array
  /** For the message of a failed assertion. */
  readonly name: string
}

const ROW_BYTES = 16
/** With fewer, a request has no API and version. */
const MIN_BYTES = 8
const MAX_BYTES = 2048

/** These have every codec and record format. */
const WITH_RECORDS = recordsFrames()
  .map(({ side, apiKey, version, hex }): SoundFrame => ({ bytes: hexDecode(hex)!, known: { side, apiKey, version } }))
  .filter((frame) => frame.bytes.length <= MAX_BYTES && layoutOf(frame).problems.length === 0)

const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, i) => from + i)

/** Messages are drawn uniformly, because most recorded frames are heartbeats and empty fetches. */
export function* generateShortenedFrames(seed: number, count: number): Generator<ShortenedFrame> {
  const pick = seededPick(seed)
  const sound: readonly SoundFrame[] = RECORDED.filter(({ bytes }) => bytes.length > MIN_BYTES)
  const messages = [...Map.groupBy(sound, ({ known }) => `${known.apiKey} ${known.side}`).values()]
  for (let i = 0; i < count; i++) {
    const { bytes: whole, known } = pick(pick([true, false, false]) ? WITH_RECORDS : pick(messages))
    const spec: FrameSpec = { format: 'size+header+body', ...known }
    const rows = xxd(whole, { unit: 2, size: ROW_BYTES }).trimEnd().split('\n')
    const hasGap = rows.length >= 3 && pick([true, false])
    const firstOmitted = hasGap ? pick(range(1, rows.length - 1)) : 0
    const start = whole.subarray(0, hasGap ? firstOmitted * ROW_BYTES : pick(range(MIN_BYTES, whole.length)))
    const text = hasGap
      ? [...rows.slice(0, firstOmitted), ...rows.slice(pick(range(firstOmitted + 1, rows.length)))].join('\n')
      : hexEncode(start, ' ')
    yield { whole, spec, text, start, name: `seed ${seed}, ${JSON.stringify(known)}:\n${text}\nof ${hexEncode(whole)}` }
  }
}