/** Seeded trials for the diagnosis: frames with known mistakes, and how a result is judged. For tests and benchmarks only. */
import { exampleFrame } from '../edit/samples.ts'
import { sameBytes, spliced } from '../bytes/byte-arrays.ts'
import { hexDecode } from '../bytes/hex.ts'
import { listApis } from '../catalog/apis.ts'
import type { Diagnosis } from '../diagnose/diagnosis.ts'
import { SIDES } from '../frame/header.ts'
import { decodePlain } from '../frame/decode.ts'
import type { FrameSpec } from '../frame/frame-spec.ts'
import { kafkaFrames, recordsFrames } from './capture-files.ts'
import { encodeFaulty, MISTAKE_KINDS } from './faulty-encoder.ts'

export interface SoundFrame {
  readonly bytes: Uint8Array
  readonly known: Required<Pick<FrameSpec, 'side' | 'apiKey' | 'version'>>
}

export interface Trial extends SoundFrame {
  readonly mistakes: string
  readonly broken: Uint8Array
}

const MAX_BYTES = 2048

export const layoutOf = ({ bytes, known }: SoundFrame) => decodePlain(bytes, { format: 'size+header+body', ...known })

/** The example of each API, version and side. */
export const exampleFrames = (): SoundFrame[] =>
  listApis().flatMap((api) =>
    Array.from({ length: api.versions.hi - api.versions.lo + 1 }, (_, i) => api.versions.lo + i).flatMap((version) =>
      SIDES.map((side) => ({ bytes: exampleFrame(api, side, version), known: { side, apiKey: api.apiKey, version } })),
    ),
  )

/** Frames of real clients and brokers. */
export const recordedFrames = (): SoundFrame[] =>
  [...kafkaFrames(), ...recordsFrames()]
    .map(({ hex, side, apiKey, version }) => ({ bytes: hexDecode(hex)!, known: { side, apiKey, version } }))
    .filter((frame) => frame.bytes.length <= MAX_BYTES && layoutOf(frame).problems.length === 0)

/** Draws one element at a time, the same ones for the same seed. */
export function seededPick(seed: number): <T>(all: readonly T[]) => T {
  let state = seed
  return (all) => all[Math.floor(((state = (state * 48271) % 0x7fffffff) / 0x7fffffff) * all.length)]!
}

/** Frame and mistakes are drawn uniformly. A draw is repeated if a mistake does not apply, or if the result is a valid frame too. */
export function* generateTrials(
  frames: readonly SoundFrame[],
  mistakes: number,
  count: number,
  seed: number,
): Generator<Trial> {
  const pick = seededPick(seed)
  for (let made = 0; made < count;) {
    const frame = pick(frames)
    const kinds = Array.from({ length: mistakes }, () => pick(MISTAKE_KINDS))
    const broken = encodeFaulty(layoutOf(frame), kinds, pick)
    if (!broken || layoutOf({ ...frame, bytes: broken }).problems.length === 0) continue
    made++
    yield { ...frame, broken, mistakes: kinds.map(({ name }) => name).join(' + ') }
  }
}

/** Whether the first fix gives back the original bytes. */
export const isRestored = ({ bytes, broken }: Trial, { explanations }: Diagnosis): boolean =>
  sameBytes(spliced(broken, explanations.find(({ fix }) => fix)?.fix?.changes ?? []), bytes)

/** Whether the first explanation is called the cause, without a doubt. */
export const isSure = ({ rootCause, explanations: [best] }: Diagnosis): boolean =>
  best !== undefined && best.code === rootCause?.code && best.doubt === undefined

/** Whether side, API and version are right. A little-endian header is identified by its fix. */
export function isIdentified({ known }: Trial, { spec, explanations }: Diagnosis): boolean {
  const { side, apiKey, version } = explanations[0]?.code.includes('little-endian') ? explanations[0] : spec
  return side === known.side && apiKey === known.apiKey && version === known.version
}