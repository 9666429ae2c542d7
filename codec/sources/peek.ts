/** Reads the first bytes of an input without consuming them. */
import { concat } from '../bytes/byte-arrays.ts'

export interface Peeked {
  /** At least `minLength` bytes, if the input has them. A pipe can deliver fewer at once. */
  readonly head: Uint8Array
  readonly chunks: AsyncIterable<Uint8Array>
}

/** `isEnough` can end the wait while live input is idle. */
export async function peek(
  input: AsyncIterable<Uint8Array>,
  minLength: number,
  isEnough?: (head: Uint8Array) => boolean,
): Promise<Peeked> {
  const iterator = plain(input)[Symbol.asyncIterator]()
  let head: Uint8Array = new Uint8Array(0)
  let isIdle = false
  for (let next = await iterator.next(); next.done !== true; next = await iterator.next()) {
    // The first chunk is not copied unless a second one is needed.
    head = head.length === 0 ? next.value : concat([head, next.value])
    isIdle = next.value.length === 0 && isEnough?.(head) === true
    if (isIdle || head.length >= minLength) break
    head = head.slice()
  }
  async function* chunks(): AsyncGenerator<Uint8Array> {
    yield head
    if (isIdle) yield new Uint8Array(0)
    for (let next = await iterator.next(); next.done !== true; next = await iterator.next()) yield next.value
  }
  return { head, chunks: chunks() }
}

/** Chunks whose `slice` copies the bytes. That of Node's buffers does not, and the next chunk can be in the same memory. */
async function* plain(input: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for await (const { buffer, byteOffset, length } of input) yield new Uint8Array(buffer, byteOffset, length)
}
