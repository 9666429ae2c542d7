/** Fetches the files of `wirescope serve`. */
import { givenTopicNames } from '../../features/conversation/given-topic-names.ts'
import { fetchFromCli, GONE } from '../../features/conversation/tap-token.ts'
import { createStandIn } from '../../workers/unreadable-file.ts'

const NO_TRANSFER =
  'The transfer stopped, or the browser has no room for the file. Reload, or drop the file on this page.'
const SERVE_AGAIN = 'For newer files, start wirescope serve again'
/** A browser opens so many connections to a host. */
const FILES_AT_ONCE = 6

const readBody = (response: Response): Promise<Blob> =>
  response.blob().catch(() => Promise.reject(new Error(NO_TRANSFER)))

/** Rejects with a message for the user. */
export async function fetchFiles(signal: AbortSignal): Promise<File[]> {
  const getJson = async (path: string): Promise<unknown> =>
    JSON.parse(await (await readBody(await fetchFromCli(path, { signal }))).text())
  const names = (await getJson('files')) as string[]
  const topicNames = new Map((await getJson('topic-names')) as [string, string][])
  // An index comes without the zeros at its end. Most have the same number, and share them.
  const zeros = new Map<number, Blob>()
  async function fetchFile(name: string, index: number): Promise<File> {
    const response = await fetchFromCli(`files/${index}`, { signal })
    const body = await readBody(response)
    if (response.status === GONE) return createStandIn(name, `${await body.text()}. ${SERVE_AGAIN}`)
    const count = Number(response.headers.get('x-wirescope-zeros'))
    if (!zeros.has(count)) zeros.set(count, new Blob([new Uint8Array(count)]))
    return new File([body, zeros.get(count)!], name)
  }
  const files: File[] = []
  for (let at = 0; at < names.length; at += FILES_AT_ONCE)
    files.push(...(await Promise.all(names.slice(at, at + FILES_AT_ONCE).map((name, i) => fetchFile(name, at + i)))))
  for (const file of files) givenTopicNames.set(file, topicNames)
  return files
}
