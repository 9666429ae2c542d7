/** Where the site is served from: its root on any host and in any folder, and whether the CLI serves it. */

// The built entry is one folder below the root (assets/); in development this file is two folders below it.
const up = import.meta.env.DEV ? '../../' : '../'

/** The site's root, ending in a slash. */
export const rootUrl: URL = new URL(up, import.meta.url)

/** The CLI's copy of the site has no manifest. Embeds remove theirs too. */
export const hasManifest = (): boolean => document.querySelector('link[rel="manifest"]') !== null
