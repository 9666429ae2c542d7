/** The colours of pictures: those of the page, in both of its themes. */
import type { Region } from '../../layout/shape.ts'

/** With `both`, the viewer's colour scheme chooses, as a README needs it. */
export const THEMES = ['light', 'dark', 'both'] as const
export type Theme = (typeof THEMES)[number]

/** The choices for a drawing of a sequence or of a partition. */
export interface DrawingOptions {
  readonly theme?: Theme
  readonly caption?: string
}

export interface Colours {
  readonly paper: string
  readonly ink: string
  readonly dim: string
  readonly rule: string
  /** For bytes that could not be read. */
  readonly unread: RegionColours
  readonly regions: Readonly<Record<Region, RegionColours>>
}

export interface RegionColours {
  /** Behind content. */
  readonly tint: string
  /** Behind lengths. */
  readonly prefix: string
  readonly line: string
  readonly text: string
}

const region = (tint: string, prefix: string, line: string, text = line): RegionColours => ({
  tint,
  prefix,
  line,
  text,
})

export const COLOURS: Readonly<Record<Exclude<Theme, 'both'>, Colours>> = {
  light: {
    paper: '#fbfaf8',
    ink: '#1a1c1f',
    dim: '#5c5f64',
    rule: '#8c8a84',
    unread: region('#fbe6e9', '#fbe6e9', '#c0143c'),
    regions: {
      frame: region('#e9edf2', '#d4dae0', '#858a90', '#63686d'),
      header: region('#fdf68a', '#eae05d', '#9a8f00', '#776b00'),
      request: region('#b7e3ff', '#99d1ff', '#0d7fc5', '#0061a4'),
      batch: region('#fedca6', '#ffc785', '#b77100', '#945000'),
      record: region('#cec2f9', '#bbb1ef', '#6b56b1', '#5a439d'),
      response: region('#afd7ad', '#94ca9e', '#087e39', '#006521'),
      tags: region('#f5c0dc', '#edadcb', '#aa4a7e', '#94356a'),
    },
  },
  dark: {
    paper: '#16181b',
    ink: '#ecebe6',
    dim: '#a3a8af',
    rule: '#767c85',
    unread: region('#3d1c24', '#3d1c24', '#ff6b81'),
    regions: {
      frame: region('#303236', '#46494e', '#9fa2a8', '#a4a6ac'),
      header: region('#5a5206', '#695f01', '#ddce56', '#d2c565'),
      request: region('#072a48', '#003d66', '#298cd4', '#5facea'),
      batch: region('#4e2b04', '#6e3b00', '#e08e37', '#dc9652'),
      record: region('#48467a', '#57548f', '#b7b2ff', '#b3afff'),
      response: region('#195343', '#176752', '#43ddb4', '#5bd2af'),
      tags: region('#611660', '#781f76', '#d873d4', '#ec9ce8'),
    },
  },
}

/** For each colour of the light theme, the one of the dark theme. */
export function darkColours(): Map<string, string> {
  const [light, dark] = [COLOURS.light, COLOURS.dark].map((colours) => JSON.stringify(colours).match(/#\w+/g) ?? [])
  return new Map(light!.map((colour, i) => [colour, dark![i]!]))
}

/** The colours of a field. */
export function coloursOf(
  colours: Colours,
  part: { readonly region: Region; readonly isUnread?: boolean; readonly isHighlighted?: boolean },
): RegionColours {
  const own = part.isUnread === true ? colours.unread : colours.regions[part.region]
  return part.isHighlighted === false ? region(colours.paper, colours.paper, own.prefix, colours.dim) : own
}
