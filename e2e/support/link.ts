/** Links to edited bytes, in the first format of their fragment, which every release opens. */
import { deflateRaw } from 'pako'

/** The fragment of a link with this frame as the request: `#1.` and its bytes. */
export function linkedRequest(frame: Uint8Array): string {
  const head = Buffer.alloc(5)
  head.writeInt32BE(frame.length, 1)
  return `#1.${Buffer.from(deflateRaw(Buffer.concat([head, frame]))).toString('base64url')}`
}

/** The URL of an Envelope v0 request whose RequestData is 128 KiB of the letter "a". */
export function largeRequestUrl(): string {
  const frame = Buffer.from(`00000000003a000000000000000000818008${'61'.repeat(0x20000)}010100`, 'hex')
  frame.writeInt32BE(frame.length - 4)
  return `api/Envelope/?v=0${linkedRequest(frame)}`
}
