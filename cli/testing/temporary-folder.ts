/** Runs the CLI on real files, in a folder that is removed after the test. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'
import { processIo } from '../process/io.ts'

const { read, chunks, filesIn, isFile, isReadable, realPath, sizeOf } = processIo()

/** For `runWith`. */
export const REAL_FILES = { read, chunks, filesIn, isFile, isReadable, realPath, sizeOf }

/** Returns the path of a new folder with these files. */
export function folderWith(files: Readonly<Record<string, Uint8Array | string>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope_'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
  return folder
}
