/** Makes the pictures of the site: the one that is shown with a link, and the icons of the installed site. */
import { readFile } from 'node:fs/promises'
import { Resvg } from '@resvg/resvg-js'
import { SOCIAL_SIZE, socialPicture } from './social-picture.ts'

/** The PNG files by name. The same sources give the same bytes. */
export async function sitePictures(): Promise<ReadonlyMap<string, Uint8Array>> {
  const favicon = await readFile(new URL('../../public/favicon.svg', import.meta.url), 'utf8')
  const icon = icons(favicon)
  return new Map([
    ['social.png', png(await socialPicture(), SOCIAL_SIZE.width)],
    ['icon-192.png', png(icon('round', 0.92), 192)],
    ['icon-512.png', png(icon('round', 0.92), 512)],
    // Android cuts any shape out of this one; only a circle of 80 % of the width is safe.
    ['icon-maskable-512.png', png(icon('square', 0.74), 512)],
    // iOS rounds the corners itself, and shows transparent ones black.
    ['apple-touch-icon.png', png(icon('square', 0.88), 180)],
  ])
}

/**
 * Returns a function that draws the favicon scaled and centred. In the favicon itself the drawing sits lower, which
 * only shows at these sizes.
 */
function icons(favicon: string): (corners: 'round' | 'square', scale: number) => string {
  const parts = /^(<svg [^>]*viewBox="0 0 (\d+) \2">)\s*(<rect [^>]*>)(.*)<\/svg>\s*$/s.exec(favicon)
  if (!parts) throw new Error('favicon.svg is not a square background with a drawing on it')
  const [, start = '', size, background = '', drawing = ''] = parts
  const box = new Resvg(`${start}${drawing}</svg>`).getBBox()
  if (!box) throw new Error('The drawing in favicon.svg is empty')
  const middle = Number(size) / 2
  const toOrigin = `translate(${-box.x - box.width / 2} ${-box.y - box.height / 2})`
  return (corners, scale) => {
    const behind = corners === 'round' ? background : background.replace(/ rx="[^"]*"/, '')
    const transform = `translate(${middle} ${middle}) scale(${scale}) ${toOrigin}`
    return `${start}${behind}<g transform="${transform}">${drawing}</g></svg>`
  }
}

const png = (svg: string, width: number): Uint8Array =>
  new Resvg(svg, { fitTo: { mode: 'width', value: width }, font: { loadSystemFonts: false } }).render().asPng()
