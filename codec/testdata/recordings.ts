/** Finds the recordings of the project, for laws that hold for all of them. */
import { readdirSync } from 'node:fs'

/** The paths of all captures and log segments. */
export const listRecordings = (): string[] =>
  ['codec/testdata', 'public/captures']
    .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => `${folder}/${name}`))
    .filter((path) => /\.pcap(?:ng)?(?:\.gz)?$|\d{20}\.log$/.test(path))
    .sort()