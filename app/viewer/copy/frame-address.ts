/** Where a frame goes when it leaves the page: the URL that decodes it, and the name of its file. */
import { base64UrlEncode, type FrameSpec, getApi, hexEncode } from '../../../codec/index.ts'

/** The URL of the paste page with these frames. Its format is simple, so that any program can build one. */
export function bytesHref(...frames: readonly Uint8Array[]): string {
  const isLong = frames.reduce((sum, { length }) => sum + length, 0) > 1000
  const texts = frames.map((bytes) => (isLong ? base64UrlEncode(bytes) : hexEncode(bytes)))
  return new URL(`./?paste#${isLong ? 'base64' : 'hex'}=${texts.join('%0A')}`, document.baseURI).href
}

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
