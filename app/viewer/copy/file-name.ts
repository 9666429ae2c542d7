import { type FrameSpec, getApi } from '../../../codec/index.ts'

/** The file name for a download, such as `Produce-v9-request.bin`. */
export function fileNameOf({ apiKey, version, side }: FrameSpec, part: string): string {
  const api = apiKey === undefined ? undefined : getApi(apiKey)
  const parts = api ? [api.name, version !== undefined && `v${String(version)}`, side, part] : ['kafka', 'bytes', part]
  return `${parts
    .filter(Boolean)
    .join('-')
    .replace(/[^\w.-]+/g, '-')
    .replace(/-+$/, '')}.bin`
}
