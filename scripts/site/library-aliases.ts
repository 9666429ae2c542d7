/** What the builds of site, library and CLI bundle in place of two imports. */
import { join } from 'node:path'

export const LIBRARY_ALIASES = {
  // Its main file is UMD, whose require calls a bundler cannot follow.
  'jsonc-parser': join(import.meta.dirname, '../../node_modules/jsonc-parser/lib/esm/main.js'),
  long: join(import.meta.dirname, 'without-long.cjs'),
}
