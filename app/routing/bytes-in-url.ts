/** What an address has as bytes, and their form; null where that has to be recognised. */
export interface BytesInAddress {
  readonly form: 'hex' | 'base64' | null
  readonly text: string
}

/**
 * Reads the bytes that any program can write into an address: after `#hex=` or `#base64=`, or in the query as `?paste&hex=`.
 * `part` is the fragment or the query. In a fragment with another name, the bytes are looked for in all of its text.
 */
export function bytesInAddress(part: string): BytesInAddress | undefined {
  const [, form, text] = /^(?:#|\?paste&)(hex|base64)(?:(?<=64)url)?=(.*)$/is.exec(part) ?? []
  if (text !== undefined) return { form: form?.toLowerCase() === 'hex' ? 'hex' : 'base64', text: decoded(text) }
  return /^#[\w-]+=/.test(part) ? { form: null, text: decoded(part.slice(1)) } : undefined
}

/** Some programs escape characters that need no escape, and others write a plain percent sign. */
function decoded(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}
