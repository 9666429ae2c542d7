/** Bundles `#sources`. Playwright would pass each file of the codec and the CLI through Babel, and load them one by one in every worker. */
// @ts-check
import { pathToFileURL } from 'node:url'
import { build } from 'vite'

/**
 * Fixtures are found relative to their module.
 * @type {import('vite').Plugin}
 */
const keepUrls = {
  name: 'keep-urls',
  transform: {
    filter: { code: 'import.meta.url' },
    handler: (code, id) => code.replaceAll('import.meta.url', JSON.stringify(pathToFileURL(id).href)),
  },
}

await build({
  configFile: false,
  publicDir: false,
  logLevel: 'error',
  plugins: [keepUrls],
  build: { ssr: 'e2e/support/sources.ts', outDir: 'e2e/.cache', rolldownOptions: { output: { codeSplitting: false } } },
})
