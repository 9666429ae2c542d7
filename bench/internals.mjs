/** The names of `internal-entry.mjs`, from the sources of the build that is measured. They have their own copy of the codec. */
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { build } from 'vite'
import { BUILD } from './build.mjs'

const outDir = join(BUILD, '.cache/bench-internals')
await build({
  configFile: false,
  publicDir: false,
  logLevel: 'error',
  resolve: { alias: { '../codec/index.ts': join(BUILD, 'codec/index.ts') } },
  build: { ssr: fileURLToPath(new URL('internal-entry.mjs', import.meta.url)), outDir },
})

/** @type {typeof import('./internal-entry.mjs')} */
export const {
  decodeFrame,
  decompress,
  loadSchemas,
  parseInput,
  PcapngWriter,
  RecordReader,
  RecordWriter,
  resolveValue,
  withRecords,
} = await import(pathToFileURL(join(outDir, 'internal-entry.js')).href)
