/** Turns a subclass of Uint8Array into a plain Uint8Array. */

/**
 * The same memory as a plain Uint8Array. Needed for Node's Buffer: its `slice` does not copy, so a change of the slice
 * would change the input. Throws TypeError for what a caller without types passes in place of bytes.
 */
export function plainBytes(bytes: Uint8Array): Uint8Array {
  if (!ArrayBuffer.isView(bytes)) throw new TypeError(`The bytes must be a Uint8Array. ${adviseOn(bytes)}`)
  return bytes.constructor === Uint8Array ? bytes : new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength)
}

const adviseOn = (given: unknown): string =>
  typeof given === 'string'
    ? 'For hex or other text, use findFrames.'
    : 'For an ArrayBuffer or an array, pass new Uint8Array(bytes).'
