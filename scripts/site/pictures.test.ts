/** Tests that the pictures have the sizes, colours and margins that browsers, phones and link previews need. */
import { Resvg } from '@resvg/resvg-js'
import { describe, expect, it } from 'vitest'
import { sitePictures } from './pictures.ts'
import { darkColours } from './social-picture.ts'

const pictures = await sitePictures()
const colour = await darkColours()

interface Picture {
  readonly width: number
  readonly height: number
  /** The colour of a pixel as `#rrggbb`, or `transparent` if it is not opaque. */
  readonly at: (x: number, y: number) => string
}

function picture(name: string): Picture {
  const file = Buffer.from(pictures.get(name) ?? [])
  const width = file.readUInt32BE(16)
  const height = file.readUInt32BE(20)
  const href = `data:image/png;base64,${file.toString('base64')}`
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}"><image href="${href}"/></svg>`
  const { pixels } = new Resvg(svg).render()
  const at = (x: number, y: number): string => {
    const pixel = pixels.subarray((y * width + x) * 4, (y * width + x + 1) * 4)
    return pixel[3] === 255 ? `#${pixel.toString('hex', 0, 3)}` : 'transparent'
  }
  return { width, height, at }
}

/** How many pixels have each colour, of those that `where` chooses. */
function count({ width, height, at }: Picture, where: (x: number, y: number) => boolean = () => true) {
  const counts = new Map<string, number>()
  for (let y = 0; y < height; y++) {
    for (let x = 0; x < width; x++) if (where(x, y)) counts.set(at(x, y), (counts.get(at(x, y)) ?? 0) + 1)
  }
  return counts
}

describe('sitePictures', () => {
  it('makes PNG files of the promised sizes', () => {
    const sizes = [...pictures.keys()].map((name) => [name, picture(name).width, picture(name).height])
    expect(sizes).toEqual([
      ['social.png', 1200, 630],
      ['icon-192.png', 192, 192],
      ['icon-512.png', 512, 512],
      ['icon-maskable-512.png', 512, 512],
      ['apple-touch-icon.png', 180, 180],
    ])
  })

  it('needs at most 150 kB for all of them', () => {
    const sizes = [...pictures.values()].map(({ length }) => length)
    expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(150_000)
  })

  it('makes the same bytes each time', async () => {
    expect(await sitePictures()).toEqual(pictures)
  })
})

describe('the picture for links', () => {
  const social = picture('social.png')

  it('gives each region of the request an area for its bytes', () => {
    const counts = count(social)
    const areaOf = (region: string): number => counts.get(colour('rs', region)) ?? 0
    const areaOfByte = areaOf('frame') / 4
    expect(areaOfByte).toBeGreaterThan(4000)
    expect(areaOf('header') / areaOfByte).toBeCloseTo(13, 0)
    expect(areaOf('request') / areaOfByte).toBeCloseTo(5, 0)
    expect(areaOf('tags') / areaOfByte).toBeCloseTo(2, 0)
  })

  it('has margins that a preview can crop', () => {
    const inMargin = (x: number, y: number): boolean => x < 60 || x >= 1140 || y < 50 || y >= 580
    expect([...count(social, inMargin).keys()]).toEqual([colour('bg')])
  })
})

describe('the icons', () => {
  it('have round corners only where no system crops them', () => {
    const corners = [...pictures.keys()].slice(1).map((name) => picture(name).at(0, 0))
    expect(corners).toEqual(['transparent', 'transparent', '#16181b', '#16181b'])
  })

  it('have the whole drawing in the part of the maskable icon that is always shown', () => {
    const icon = picture('icon-maskable-512.png')
    const mayBeCropped = (x: number, y: number): boolean => Math.hypot(x - 255.5, y - 255.5) > 0.4 * 512
    expect([...count(icon, mayBeCropped).keys()]).toEqual(['#16181b'])
    expect(count(icon).size).toBeGreaterThan(5)
  })
})
