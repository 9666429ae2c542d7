/** The URL of the site's root, whichever host and folder it is served from. */

// The built entry is one folder below the root (assets/); in development this file is two folders below it.
const up = import.meta.env.DEV ? '../../' : '../'

/** The site's root, ending in a slash. */
export const rootUrl: URL = new URL(up, import.meta.url)
