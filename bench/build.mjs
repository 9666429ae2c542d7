/** The build that is measured: this checkout's, or that of `--against` while `run.mjs` measures the other side. */
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

export const BUILD = process.env.BENCH_BUILD ?? fileURLToPath(new URL('..', import.meta.url))
export const CLI = join(BUILD, 'lib/cli/wirescope.js')

/** @param {string} entry */
const load = (entry) => import(pathToFileURL(join(BUILD, 'lib', entry)).href)

/** @type {typeof import('../lib/index.js')} */
export const {
  crc32c,
  decodeMessage,
  decodeRecords,
  diagnose,
  encodeFrame,
  encodeMessage,
  encodeRecords,
  FrameList,
  getApi,
  getMessage,
  messageValue,
  openCompressed,
  readConversation,
  recordsIn,
  valueOf,
} = { ...(await load('codec.js')), ...(await load('conversation.js')) }
