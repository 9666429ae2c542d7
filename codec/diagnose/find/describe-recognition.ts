/** Says what a name in the text, or the API that the user chose, did to the way a frame is read. */
import { apiName } from '../../catalog/api-keys.ts'
import type { FoundFrame } from './found-frame.ts'

/** Undefined if neither had an effect that the frame does not show by itself. */
export function describeRecognition({
  spec,
  isHinted,
  unfitApiKey,
}: Pick<FoundFrame, 'spec' | 'isHinted' | 'unfitApiKey'>): string | undefined {
  if (unfitApiKey !== undefined) return `No version of ${apiName(unfitApiKey)} fits these bytes.`
  if (isHinted && spec.apiKey === undefined) return 'Decoded in this format because the surrounding text names it.'
  return isHinted && `Decoded as ${apiName(spec.apiKey!, spec.version)} because the surrounding text names that API.`
}
