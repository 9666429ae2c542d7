/** The label of a button that decodes the same bytes in another way. */
import { type FrameSpec, isFramed, specLabel, specTitle } from '../../../codec/index.ts'
import { asPartOfSentence } from './verdict.ts'

const FRAME_PARTS: Partial<Record<FrameSpec['format'], string>> = {
  'size+header+body': 'a whole frame',
  'header+body': 'a frame without its size',
  body: 'a body alone',
}

/** Names the result by what sets it apart from `now`: `Decode as v3`, `Decode as Metadata v3`. */
export function nameDecoding(next: FrameSpec, now: FrameSpec): string {
  const { format, side, apiKey, version, headerVersion, sizeWidth = 4 } = next
  if (!isFramed(next) || !isFramed(now) || side !== now.side) return `Decode as ${asPartOfSentence(specLabel(next))}`
  if (apiKey !== now.apiKey) return `Decode as ${specTitle(next)}`
  if (version !== now.version && version !== undefined) return `Decode as v${version}`
  if (format !== now.format) return `Decode as ${FRAME_PARTS[format]}`
  if (headerVersion !== now.headerVersion && headerVersion !== undefined) return `Decode with header v${headerVersion}`
  return sizeWidth === (now.sizeWidth ?? 4) ? `Decode as ${specTitle(next)}` : `Decode with ${sizeWidth} bytes of size`
}
