/** Lists and copies folders for the CLI, the build and the tests. */
import { readdirSync, statSync } from 'node:fs'
import { cp } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const METADATA_NAMES = ['.DS_Store', '__MACOSX', 'Thumbs.db', 'desktop.ini']

/**
 * Whether macOS or Windows has put this into a folder. The AppleDouble file `._a.pcap` has the attributes of `a.pcap`.
 * Other hidden names are the user's: a topic, and so its folder, can begin with a dot.
 */
const isMetadata = (name: string, entry: { isFile(): boolean }): boolean =>
  METADATA_NAMES.includes(name) || (name.startsWith('._') && entry.isFile())

/**
 * The sorted names of a folder's files and subfolders, without the system's metadata.
 * `recursive` adds the paths below, with slashes on every system. It follows no link.
 */
export function listFolder(folder: string | URL, { recursive = false } = {}): string[] {
  const path = typeof folder === 'string' ? folder : fileURLToPath(folder)
  return readdirSync(path, { withFileTypes: true })
    .filter((entry) => !isMetadata(entry.name, entry))
    .flatMap((entry) => {
      const below = recursive && entry.isDirectory() ? listFolder(join(path, entry.name), { recursive }) : []
      return [entry.name, ...below.map((name) => `${entry.name}/${name}`)]
    })
    .sort()
}

/** Copies a file, or a folder without the system's metadata. */
export const copyTree = (from: string, to: string): Promise<void> =>
  cp(from, to, { recursive: true, filter: (path) => !isMetadata(basename(path), statSync(path)) })
