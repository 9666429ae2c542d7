/** Starts the page's server for `tap` or `serve`, prints its URL and opens the browser. */
import type { Io } from '../../io.ts'
import { UsageError } from '../../usage-error.ts'
import { describeSocketError } from '../forward/remarks.ts'
import { servePage, type Page, type PageOptions } from '../../server/page-server.ts'

interface OpenPageOptions extends Omit<PageOptions, 'site' | 'port'> {
  /** The port that the user chose. It is an error if it is in use. */
  readonly port: number | undefined
  /** Tried first if the user chose none; then any free port. */
  readonly defaultPort: number
  readonly opensBrowser: boolean
}

export async function openPage(
  io: Io,
  { port, defaultPort, opensBrowser, ...options }: OpenPageOptions,
): Promise<Page> {
  const listen = (on: number): Promise<Page> => servePage({ ...options, site: io.site, port: on })
  const page = await listen(port ?? defaultPort).catch((error: unknown) => {
    if (port === undefined) return listen(0)
    throw new UsageError(`port ${port} cannot be used for the page: ${describeSocketError(error)}`)
  })
  io.note(`Page:    ${page.url}`)
  if (opensBrowser && !(await io.openUrl(page.createOneTimeUrl())))
    io.note('The browser could not be opened: open the URL yourself.')
  return page
}
