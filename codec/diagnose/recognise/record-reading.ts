/** Guesses that bytes are one record without its batch. A record has no checksum and no magic, so only its lengths show it. */
import type { FrameSpec } from '../../frame/frame-spec.ts'
import { LONE_RECORD } from '../../nested/lone-record.ts'
import { allowed, type Chosen } from '../possible-specs.ts'
import { CLEAN_BONUS } from '../weights.ts'
import type { Candidate } from './candidates.ts'
import type { Recognised } from './recognise.ts'

const RECORD_SPEC: FrameSpec = { format: `reading:${LONE_RECORD.name}` }

export function readAsRecord(bytes: Uint8Array, chosen: Chosen): Candidate | undefined {
  const isOpen = chosen.format === undefined && allowed(RECORD_SPEC, chosen)
  return isOpen && LONE_RECORD.fits(bytes) ? { spec: RECORD_SPEC, clean: true, score: CLEAN_BONUS } : undefined
}

/** The record, unless the bytes prove that they are something else. */
export function preferRecord(found: Recognised, record: Candidate): Recognised {
  const isProven = found.sure && found.candidates[0]?.clean === true
  const others = found.candidates.filter(({ clean }) => clean)
  return isProven ? found : { spec: record.spec, sure: false, candidates: [record, ...others] }
}
