/** The bytes that a URL carries as text. `form` is null if the input format has to be detected. */
export interface BytesInUrl {
  readonly form: 'hex' | 'base64' | null
  readonly text: string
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
