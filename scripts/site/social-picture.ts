/**
 * Draws the picture that is shown with a link to the site: one real request, its bytes in the colours of the page's dark
 * theme.
 */
import { readFile } from 'node:fs/promises'
// Not from index.ts: Vite bundles its configuration at every start, and the whole codec would delay that by seconds.
import { hexEncode } from '../../codec/bytes/hex.ts'
import { getApi } from '../../codec/catalog/apis.ts'
import { decodePlainFrame } from '../../codec/frame/decode-frame.ts'
import { encodeFrame } from '../../codec/frame/encode-frame.ts'
import type { Layout } from '../../codec/layout/layout.ts'
import { drawText, type TextStyle } from './text-as-paths.ts'

/** What link previews expect. */
export const SOCIAL_SIZE = { width: 1200, height: 630 }

const API = 'FindCoordinator'
const VERSION = 3
const LINE = 'Every byte Kafka sends, and why it is there'

/** The name and meaning of each field, by path. The API key's meaning runs on under the version, so that has none. */
const LABELS: Readonly<Record<string, readonly [name: string, meaning: (value: unknown) => string]>> = {
  size: ['size', (value) => `${String(value)} bytes follow`],
  'header.apiKey': ['api key', () => `${API} v${VERSION}`],
  'header.apiVersion': ['version', () => ''],
  'header.correlationId': ['correlation id', () => 'echoed in the response'],
  'header.clientId': ['client id', (value) => `“${String(value)}”`],
  'header._tags': ['tags', () => 'none'],
  'body.Key': ['key', (value) => `“${String(value)}”`],
  'body.KeyType': ['type', () => 'group'],
  'body._tags': ['tags', () => 'none'],
}

// With this margin every byte is 90 pixels wide, so that all edges are sharp.
const MARGIN = 62
const GAP = 4
const BYTES_IN_LINE = 12
const PITCH = (SOCIAL_SIZE.width - 2 * MARGIN + GAP) / BYTES_IN_LINE
const BLOCK = 84
const FIRST_LINE = 258
const LINE_PITCH = 188

// Each letter is 25 pixels wide, for the same reason.
const WORDMARK: TextStyle = { font: 'mono', weight: 700, size: 25 / 0.58, spacing: -0.02 }
// As wide as a line of bytes, without the space that the font has in front of the first letter.
const HEADLINE: TextStyle = { font: 'sans', weight: 650, size: 60, spacing: -0.0107 }
const SPACE_IN_FRONT = 4
const BYTE: TextStyle = { font: 'mono', weight: 650, size: 56 }
const NAME: TextStyle = { font: 'sans', weight: 600, size: 30 }
const MEANING: TextStyle = { font: 'sans', weight: 425, size: 30 }

/** The picture as SVG without text elements. */
export async function socialPicture(): Promise<string> {
  const colour = await darkColours()
  const { width, height } = SOCIAL_SIZE
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}">
    ${block(0, 0, width, height, colour('bg'))}
    ${wordmark(colour)}
    ${text(MARGIN - SPACE_IN_FRONT, 182, LINE, HEADLINE, colour('ink'))}
    ${fields(request(), colour)}
  </svg>`
}

function request(): Layout {
  const apiKey = getApi(API)!.apiKey
  const header = { correlationId: 1, clientId: 'web' }
  const frame = encodeFrame({ side: 'request', apiKey, version: VERSION, header, body: { key: 'pay', keyType: 0 } })
  return decodePlainFrame(frame, { side: 'request', apiKey })
}

function fields(layout: Layout, colour: Colours): string {
  let drawn = ''
  for (let row = 0; row < layout.rowCount; row++) {
    if (!layout.isLeaf(row)) continue
    const label = LABELS[layout.path(row)]
    if (!label) throw new Error(`The picture has no words for ${layout.path(row)}`)
    const [name, meaning] = label
    const start = layout.start(row)
    const { region } = layout.shape(row)
    const x = MARGIN + (start % BYTES_IN_LINE) * PITCH
    const y = FIRST_LINE + Math.floor(start / BYTES_IN_LINE) * LINE_PITCH
    const bytes = layout.bytes.subarray(start, layout.end(row))
    drawn += text(x, y - 13, name, NAME, colour('rx', region))
    drawn += block(x, y, bytes.length * PITCH - GAP, BLOCK, colour('rs', region))
    for (const [index, byte] of bytes.entries()) {
      const hex = hexEncode(Uint8Array.of(byte))
      const left = x + index * PITCH + (PITCH - GAP - drawText(hex, BYTE).width) / 2
      drawn += text(left, y + 62.5, hex, BYTE, colour('bg'), byte === 0 ? 0.62 : 1)
    }
    drawn += text(x, y + BLOCK + 32, meaning(layout.value(row)), MEANING, colour('dim'))
  }
  return drawn
}

/** As in the page's top bar. */
function wordmark(colour: Colours): string {
  let x = MARGIN
  let drawn = ''
  for (const [letters, region] of [
    ['Wi', 'header'],
    ['re', 'request'],
    ['sc', 'batch'],
    ['ope', 'record'],
  ] as const) {
    const { width } = drawText(letters, WORDMARK)
    drawn += text(x, 92, letters, WORDMARK, colour('ink')) + block(x, 104, width - 2, 7, colour('rs', region))
    x += width
  }
  return drawn
}

const block = (x: number, y: number, width: number, height: number, fill: string): string =>
  `<rect x="${x}" y="${y}" width="${width}" height="${height}" fill="${fill}"/>`

const text = (x: number, y: number, label: string, style: TextStyle, fill: string, opacity = 1): string =>
  `<path transform="translate(${x} ${y})" d="${drawText(label, style).path}" fill="${fill}" fill-opacity="${opacity}"/>`

/** The colour of a custom property, which for a region's own properties needs the region. */
export type Colours = (property: string, region?: string) => string

/** Reads colours of the dark theme from the style sheet that the page uses. */
export async function darkColours(): Promise<Colours> {
  const css = await readFile(new URL('../../app/theme/tokens.css', import.meta.url), 'utf8')
  return (property, region) => {
    const rules = region === undefined ? css : css.slice(css.indexOf(`[data-region='${region}']`))
    const found = new RegExp(`--${property}: light-dark\\([^,]*, (#\\w+)\\)`).exec(rules)?.[1]
    if (found === undefined) throw new Error(`tokens.css has no --${property} for ${region ?? 'the page'}`)
    return found
  }
}
