/** The child of `CliProcess`: runs the CLI's entry with each array of arguments that it receives, and sends the result. */
// @ts-check
import { on } from 'node:events'
import { pathToFileURL } from 'node:url'

const [node = '', , cli = ''] = process.argv

/** @type {Buffer[]} */
let written = []
process.stdout.write = (/** @type {string | Uint8Array} */ chunk) => written.push(Buffer.from(chunk)) > 0

let runCount = 0
for await (const [args] of on(process, 'message')) {
  process.argv = [node, cli, ...args]
  process.exitCode = undefined
  written = []
  // A new URL evaluates the entry again, and keeps what it imports. The names of those files differ between builds.
  await import(`${pathToFileURL(cli).href}?${++runCount}`)
  process.send?.({ status: process.exitCode ?? 0, stdout: Buffer.concat(written).toString() })
}
