/** Tells a page where the index of the site's text is. It is written after the scripts, so they cannot name it. */
import { existsSync } from 'node:fs'
import type { Plugin } from 'vite'
import { TEXT_INDEX_META } from '../../app/features/search/text-index-meta.ts'
import { listFolder } from '../../cli/process/folders.ts'

const BUILT_ASSETS = 'dist/assets'

/** `file` is the index's path from the root of the site. */
export const withTextIndex = (html: string, file: string): string =>
  html.replace('</title>', `</title><meta name="${TEXT_INDEX_META}" content="${file}" />`)

/** The development server prerenders nothing, so its pages get the index of the last build, if there is one. */
export const lastTextIndex: Plugin = {
  name: 'wirescope:last-text-index',
  apply: 'serve',
  transformIndexHtml(html) {
    const assets = existsSync(BUILT_ASSETS) ? listFolder(BUILT_ASSETS) : []
    const file = assets.find((name) => /^search-text-\w+\.json$/.test(name))
    return file === undefined ? html : withTextIndex(html, `${BUILT_ASSETS}/${file}`)
  },
}
