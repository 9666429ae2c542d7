/** Lists the parts of messages that an API has. */
import { getApi } from '../catalog/apis.ts'
import { versionsOf } from '../schema/versions.ts'
import { listParts } from './decode-part.ts'
import type { FrameSpec } from './frame-spec.ts'

/** The parts that agree with all that is chosen, the newest version first; none without an API. */
export function listPartSpecs(chosen: Partial<FrameSpec>): FrameSpec[] {
  const api = getApi(chosen.apiKey ?? -1)
  if (!api) return []
  const sides = chosen.side ? [chosen.side] : (['response', 'request'] as const)
  const versions = chosen.version === undefined ? versionsOf(api.versions).toReversed() : [chosen.version]
  return sides
    .flatMap((side) => versions.map((version) => ({ side, apiKey: api.apiKey, version })))
    .flatMap((message) => Array.from(listParts(message).keys(), (format) => ({ format, ...message })))
    .filter(({ format }) => format === (chosen.format ?? format))
}
