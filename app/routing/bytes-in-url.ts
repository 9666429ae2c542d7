import { base64UrlEncode, hexEncode } from '../../codec/index.ts'

/** The bytes that a URL carries as text. `form` is null if the input format has to be detected. */
export interface BytesInUrl {
  readonly form: 'hex' | 'base64' | null
  readonly text: string
}

/** The URL of the paste page with these frames. Its format is simple, so that any program can build one. */
export function bytesHref(...frames: readonly Uint8Array[]): string {
  const isLong = frames.reduce((sum, { length }) => sum + length, 0) > 1000
  const texts = frames.map((bytes) => (isLong ? base64UrlEncode(bytes) : hexEncode(bytes)))
  return new URL(`./?paste#${isLong ? 'base64' : 'hex'}=${texts.join('%0A')}`, document.baseURI).href
}

/**
 * Finds plain bytes in a URL, which any program can write: after `#hex=` or `#base64=`, or in the query as
 * `?paste&hex=`. `part` is the fragment or the query. A fragment with another name is returned whole, for format
 * detection.
 */
export function findBytesInUrl(part: string): BytesInUrl | undefined {
  const [, form, text] = /^(?:#|\?paste&)(hex|base64)(?:(?<=64)url)?=(.*)$/is.exec(part) ?? []
  if (text !== undefined) return { form: form?.toLowerCase() === 'hex' ? 'hex' : 'base64', text: decodeLeniently(text) }
  return /^#[\w-]+=/.test(part) ? { form: null, text: decodeLeniently(part.slice(1)) } : undefined
}

/**
 * Percent-decodes a text, or returns it unchanged if that fails: some programs escape needlessly, and others write a
 * plain percent sign.
 */
function decodeLeniently(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}
