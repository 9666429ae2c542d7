/**
 * Keeps a page of `wirescope tap` or `serve` working after the CLI has stopped, when it may have the only copy of its
 * frames. Assets are served as immutable, so once they are in the HTTP cache, the page and its workers need no server.
 */
import { rootUrl } from './root-url.ts'

/** Browsers open six connections to a host. The others stay free for the frames, and for what the user opens. */
const PARALLEL_DOWNLOADS = 3

/** Only the CLI's copy of the site lists its assets. */
const findAssetList = (): HTMLMetaElement | null => document.querySelector('meta[name="cli-assets"]')

export const isServedByCli = (): boolean => findAssetList() !== null

export function cacheCliAssets(): void {
  const queue = findAssetList()?.content.split(' ') ?? []
  async function download(): Promise<void> {
    for (let name = queue.shift(); name !== undefined; name = queue.shift())
      await fetch(new URL(`assets/${name}`, rootUrl))
        .then((response) => response.arrayBuffer())
        // The part that needs the file reports the failure.
        .catch(() => undefined)
  }
  for (let i = 0; i < PARALLEL_DOWNLOADS; i++) void download()
}
