/** Finds the recordings of the project, for laws that hold for all of them. */
import { listFolder } from '../../cli/process/folders.ts'

/** The paths of all captures and log segments. */
export const listRecordings = (): string[] =>
  ['codec/testdata', 'public/captures']
    .flatMap((folder) => listFolder(folder, { recursive: true }).map((name) => `${folder}/${name}`))
    .filter((path) => /\.pcap(?:ng)?(?:\.gz)?$|\d{20}\.log$/.test(path))
    .sort()