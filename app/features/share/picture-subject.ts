/** What the picture panel draws: a frame, a part of one, or a comparison. */
import {
  type Blank,
  type FramePart,
  frameParts,
  framePicture,
  type Picture,
  type PictureOptions,
  type Range,
  sheetCaption,
  suggestPart,
} from '../../../codec/index.ts'
import { documentSecrets } from '../../document/secret-content.ts'
import { fileNameOf } from '../../viewer/copy/file-name.ts'
import type { SharedFrame } from './shared-frame.ts'

export interface PictureSubject {
  /** The same for a frame and its parts, each time that the dialog opens. */
  readonly source: unknown
  /** Those that can be highlighted. */
  readonly fields: readonly FramePart[]
  readonly highlight?: Range | undefined
  /** The file's name without its extension. A worksheet is named after its default caption, which has no answers. */
  readonly fileStem: string
  readonly caption: (blank: readonly Blank[]) => string
  readonly draw: (options: PictureOptions) => Picture
  /** A sentence for a worksheet that does not fit on a page. */
  readonly adviseSmaller: (options: PictureOptions) => string
}

export const toFileStem = (caption: string): string => caption.match(/\w+/g)?.join('-') ?? 'picture'

export function toPictureSubject({ document, state, layout, part, highlight }: SharedFrame): PictureSubject {
  const own = { secrets: documentSecrets(state, layout), ...(part && { range: part }) }
  return {
    source: document,
    fields: frameParts(layout, part),
    highlight,
    fileStem: fileNameOf(state.spec, part?.name ?? '').replace(/\.bin$/, ''),
    caption: (blank) => sheetCaption(blank, state.spec, layout, part),
    draw: (options) => framePicture(layout, { ...options, ...own }),
    adviseSmaller: (options) => {
      const smaller = suggestPart(layout, { ...options, ...own })
      return smaller
        ? `Select a part before you share, such as ${smaller.name}.`
        : 'Choose a smaller width, or a shorter caption.'
    },
  }
}
