/** What the builds of site, library and CLI bundle in place of two imports. */
import { fileURLToPath } from 'node:url'

export const LIBRARY_ALIASES = {
  // Its main file is UMD, whose require calls a bundler cannot follow.
  'jsonc-parser': fileURLToPath(new URL('../../node_modules/jsonc-parser/lib/esm/main.js', import.meta.url)),
  long: fileURLToPath(new URL('./without-long.cjs', import.meta.url)),
}
