/** Reads what earlier releases wrote. README.md beside this file describes the fixtures. */
import { readFileSync } from 'node:fs'

export const RELEASES = ['0.1.0-a2f8dc3', '0.1.0-fea7e06'] as const
/** The releases with a `names.json` and a `commands.jsonl`. */
export const CLI_RELEASES = [
  ...RELEASES,
  '0.4.0-34350ba6',
  '0.4.0-bd29b11f',
  '1.0.0',
  '1.1.0',
  '1.2.0',
  '1.3.0',
  '1.4.0',
  '1.5.0',
  '1.6.0',
  '1.7.0',
  '2.0.0',
  '3.0.0',
] as const

/** Later releases have only the formats that they added. */
type Folder = (typeof CLI_RELEASES)[number] | '0.3.0-267ac80' | '1.1.0-2d83edda'

/** The content of `names.json`. */
export interface Names {
  /** By command. A flag that takes a value is followed by ` VALUE`. */
  readonly flags: Readonly<Record<string, readonly string[]>>
  readonly forms: readonly string[]
  readonly formats: readonly string[]
  readonly pages: readonly string[]
}

export const readFixture = (release: Folder, name: string): Buffer =>
  readFileSync(new URL(`${release}/${name}`, import.meta.url))

/** Recorded commands name other fixtures by the path that those had at the time. */
export const withCurrentPaths = (recorded: Buffer): string =>
  recorded.toString().replaceAll('scripts/built/compat/', 'e2e/package/compat/')

export const readJson = (release: Folder, name: string): unknown => JSON.parse(readFixture(release, name).toString())

export const parseJsonLines = (text: string | Buffer): unknown[] =>
  text
    .toString()
    .split('\n')
    .filter((line) => line !== '')
    .map((line): unknown => JSON.parse(line))
