/** Prepends the list of files to cache to the service worker (public/offline.js). */
import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { listFolder } from '../../cli/process/folders.ts'

/** The page that is shown for every URL without a network. */
export const OFFLINE_PAGE = 'offline.html'

/** Files outside `assets/` that a page loads. */
const OTHERS = [OFFLINE_PAGE, 'before-paint.js', 'favicon.svg', 'manifest.webmanifest']

/** The service worker for the built site in `folder`. Any other content of any file gives another worker, and so a new release. */
export async function offlineWorker(folder: string): Promise<string> {
  const assets = listFolder(join(folder, 'assets')).map((file) => `assets/${file}`)
  // The lessons' recordings, and the samples of the front page.
  const captures = listFolder(join(folder, 'captures'), { recursive: true }).filter((file) => file.includes('.'))
  const files = [...assets, ...captures.map((file) => `captures/${file}`), ...OTHERS]
  const hash = createHash('sha256')
  for (const file of files) hash.update(file).update(await readFile(join(folder, file)))
  const release = { id: hash.digest('hex').slice(0, 12), files, page: OFFLINE_PAGE }
  return `self.RELEASE = ${JSON.stringify(release)}\n${await readFile(join(folder, 'offline.js'), 'utf8')}`
}
