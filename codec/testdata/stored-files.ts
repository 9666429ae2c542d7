/** Reads the files that a real broker stored; README.md beside this file says how they were made. For tests only. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { bytesOf } from './fixtures.ts'

export interface StoredFile {
  /** The folder of the partition and the name: `orders-0/00000000000000000000.log`. */
  readonly name: string
  /** What Kafka's own DumpLogSegments prints about it; nothing for text. */
  readonly dump: string
  /** Without most of the zeros at the end of an index. */
  readonly bytes: Uint8Array
}

export const storedFiles = (): StoredFile[] =>
  gunzipSync(readFileSync(new URL('files/stored-files.jsonl.gz', import.meta.url)))
    .toString('utf8')
    .trimEnd()
    .split('\n')
    .map((line) => {
      const { name, dump, hex } = JSON.parse(line) as { name: string; dump: string; hex: string }
      return { name, dump, bytes: bytesOf(hex) }
    })