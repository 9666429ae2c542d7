/** What the benchmarks of the editor share. */
// @ts-check
import { deflateRawSync } from 'node:zlib'

/** A frame as the end of a URL, which holds up to 1 MiB. @param {'request' | 'response'} side @param {Uint8Array} frame */
export function linkTo(side, frame) {
  const head = Buffer.alloc(5)
  head[0] = side === 'request' ? 0 : 1
  head.writeInt32BE(frame.length, 1)
  return `#1.${deflateRawSync(Buffer.concat([head, frame])).toString('base64url')}`
}

/** Milliseconds that the main thread has worked so far. @param {import('@playwright/test').CDPSession} session */
export async function taskTime(session) {
  const { metrics } = await session.send('Performance.getMetrics')
  return (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? NaN) * 1000
}
