/** The framing that Kafka's Java client puts around snappy blocks. It has its own file for code that needs no codec. */

/** `xerial`: blocks in that framing; `raw`: one block without it. */
export type SnappyFraming = 'raw' | 'xerial'

/** The magic: 0x82, the letters SNAPPY, 0. */
export const XERIAL: readonly number[] = [0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0x00]
/** Size of the magic and of the two int32 versions after it. */
export const XERIAL_HEADER = 16

/** Whether the bytes begin with the magic. */
export const isXerial = (bytes: Uint8Array): boolean => XERIAL.every((byte, i) => bytes[i] === byte)
