/** What the user chose for pictures. It outlives the dialog, which must be closed to select a part. */
import { createStore } from 'zustand/vanilla'
import type { Blank, PictureLook, Theme } from '../../../codec/index.ts'

interface TypedCaption {
  readonly text: string
  /** The default caption at the time. */
  readonly replaced: string
}

interface PictureChoices {
  readonly look: PictureLook
  /** Until one is chosen, the page's. */
  readonly theme: Theme | undefined
  readonly blank: readonly Blank[]
  readonly flags: Readonly<Record<'slide' | 'legend' | 'brackets' | 'transparent', boolean>>
  readonly width: string
  /** By a subject's `source`: a caption belongs to one frame and its parts. */
  readonly captions: ReadonlyMap<unknown, TypedCaption>
}

export const pictureStore = createStore<PictureChoices>()(() => ({
  look: 'fields',
  theme: undefined,
  blank: [],
  flags: { slide: false, legend: false, brackets: true, transparent: false },
  width: '',
  captions: new Map(),
}))

/** Words that were added to a default caption stay, while the rest follows the part and the blanks. */
export const updateCaption = (typed: TypedCaption | undefined, ownCaption: string): string =>
  typed?.text.replace(typed.replaced, () => ownCaption) ?? ownCaption
