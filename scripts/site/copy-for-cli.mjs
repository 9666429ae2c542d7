/**
 * Copies the built site into the package, where the CLI serves it: the assets, and one empty page that renders any URL.
 * The prerendered pages are only for search engines and first visits, and would be most of the package.
 */
// @ts-check
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { copyTree, listFolder } from '../../cli/process/folders.ts'

const FROM = 'dist'
const TO = join('lib', 'site')
const FILES = ['assets', 'captures', 'before-paint.js', 'favicon.svg']

await rm(TO, { recursive: true, force: true })
await mkdir(TO, { recursive: true })
for (const file of FILES) await copyTree(join(FROM, file), join(TO, file))

const assets = listFolder(join(FROM, 'assets'))
const page = await readFile(join(FROM, 'offline.html'), 'utf8')
const served = page
  .replace('<base href="./"', '<base href="/"')
  // With a manifest, the browser would cache the site and show it again when another version of the CLI serves it.
  .replace(/<link rel="manifest"[^>]*>/, '')
  .replace(/<link rel="apple-touch-icon"[^>]*>/, '')
  // For app/routing/cli-assets.ts.
  .replace('</head>', `<meta name="cli-assets" content="${assets.join(' ')}" /></head>`)
await writeFile(join(TO, 'index.html'), served)
