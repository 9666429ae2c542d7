/** Pictures of frames as files of their own and as images of a page, measured with the fonts that this machine has. */
import { writeFile } from 'node:fs/promises'
import { basename } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, type Page } from '@playwright/test'
import {
  type Layout,
  type Side,
  decodeFrame,
  encodeFrame,
  exampleFrame,
  FONTS,
  framePicture,
  getApi,
  MIN_PICTURE_WIDTH,
  PICTURE_LOOKS,
  pictureToSvg,
} from '#sources'
import { sweep } from '../../codec/testdata/levels.ts'
import { test } from '../support/shared-tab.ts'

const decoded = (name: string, side: Side, version: number, length?: number): Layout => {
  const api = getApi(name)!
  return decodeFrame(exampleFrame(api, side, version).slice(0, length), { side, apiKey: api.apiKey, version })
}

/** A JoinGroup request with a field of 5 kB. */
function largeField(): Layout {
  const protocols = [{ name: 'range', metadata: new Uint8Array(5000).fill(0xab) }]
  const body = { groupId: 'shop', memberId: '', protocolType: 'other', protocols }
  return decodeFrame(encodeFrame({ side: 'request', apiKey: 11, version: 5, body }), { side: 'request' })
}

const FRAMES: Readonly<Record<string, () => Layout>> = {
  'a Fetch response': () => decoded('Fetch', 'response', 13),
  'a Metadata response': () => decoded('Metadata', 'response', 12),
  'a JoinGroup request': () => decoded('JoinGroup', 'request', 7),
  'an ApiVersions response': () => decoded('ApiVersions', 'response', 3),
  'a Produce request': () => decoded('Produce', 'request', 9),
  'a Produce request that is cut off': () => decoded('Produce', 'request', 9, 120),
  'a frame with a large field': largeField,
}

/** The texts that are outside the picture, and the pairs of texts that overlap by more than a pixel. */
const misplacedTexts = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const svg = document.documentElement.getBoundingClientRect()
    const texts = [...document.querySelectorAll('text')].map((text) => ({
      words: text.textContent,
      box: text.getBoundingClientRect(),
    }))
    const isOutside = ({ box }: (typeof texts)[number]): boolean =>
      box.left < svg.left || box.right > svg.right || box.top < svg.top || box.bottom > svg.bottom
    const overlap = ({ box: a }: (typeof texts)[number], { box: b }: (typeof texts)[number]): boolean =>
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1
    return [
      ...texts.filter(isOutside).map(({ words }) => `${words} is outside`),
      ...texts.flatMap((text, i) =>
        texts.slice(i + 1).flatMap((other) => (overlap(text, other) ? [`${text.words} is over ${other.words}`] : [])),
      ),
    ]
  })

/** Opens an SVG as a file of its own. */
async function openFile(page: Page, file: string, svg: string): Promise<void> {
  await writeFile(file, svg)
  await page.goto(pathToFileURL(file).href)
}

/** Opens a page beside the SVG that has it as an image, and gives the size that the image has there. */
async function sizeAsImage(page: Page, file: string): Promise<readonly number[]> {
  await writeFile(`${file}.html`, `<!doctype html><img src="${basename(file)}" alt="">`)
  await page.goto(pathToFileURL(`${file}.html`).href)
  return page.locator('img').evaluate(async (image: HTMLImageElement) => {
    await image.decode()
    return [image.width, image.height]
  })
}

const SIZES = [{ theme: 'light' }, { theme: 'dark', width: MIN_PICTURE_WIDTH }, { theme: 'dark', width: 1200 }] as const

for (const [name, layoutOf] of sweep(Object.entries(FRAMES)))
  test(`a picture of ${name} has each text in its place`, async ({ page }, testInfo) => {
    const layout = layoutOf()
    const caption = `This is ${name}, and these words need more than one line in a narrow picture.`
    for (const look of PICTURE_LOOKS)
      for (const size of SIZES) {
        const picture = framePicture(layout, { look, ...size, caption })
        const svg = pictureToSvg(picture)
        const file = testInfo.outputPath(`${look}-${picture.width}.svg`)
        // Some systems have only DejaVu Sans, which is wider than the others.
        await openFile(page, file, svg.replace(FONTS.sans, "'DejaVu Sans', sans-serif"))
        expect(await misplacedTexts(page), file).toEqual([])
        await openFile(page, file, svg)
        expect(await misplacedTexts(page), file).toEqual([])
        expect(await sizeAsImage(page, file)).toEqual([picture.width, picture.height])
      }
  })
