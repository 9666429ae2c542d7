/** The test server under a name other than localhost. There, as on an intranet, a page is not a secure context. */

export const PLAIN_HOST = 'wiki.test'

export const onPlainHost = (baseUrl: string | undefined, path: string): string =>
  new URL(path, baseUrl).href.replace('127.0.0.1', PLAIN_HOST)
