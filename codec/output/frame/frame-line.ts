/** A frame as one line of JSON, which names its API and version beside its bytes. `findFrames` reads these lines again. */
import { hexEncode } from '../../bytes/hex.ts'
import { apiName } from '../../catalog/api-keys.ts'
import { getApi } from '../../catalog/apis.ts'
import type { Side } from '../../frame/header.ts'

export interface LinedFrame {
  readonly side: Side
  readonly apiKey: number
  readonly version: number
  readonly bytes: Uint8Array
}

/** Without a line break. */
export const frameLine = ({ side, apiKey, version, bytes }: LinedFrame): string =>
  JSON.stringify({
    dir: side,
    apiKey,
    apiName: getApi(apiKey) && apiName(apiKey, version),
    version,
    hex: hexEncode(bytes),
  })
