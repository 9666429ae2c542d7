/** A picture of a sequence diagram or of a partition, as SVG or PNG. */
import { useMemo, useState } from 'react'
import {
  type Diagram,
  type DrawingOptions,
  type OffsetStrip,
  type Picture,
  sequencePicture,
  stripPicture,
} from '../../../codec/index.ts'
import { Segmented } from '../../ui/segmented.tsx'
import { PICTURE_THEMES, PictureActions, Preview, shownTheme } from './picture-parts.tsx'

/** File systems allow 255 bytes, and a letter takes up to four. */
const MAX_NAME_LETTERS = 60

interface NamedPicture {
  /** The name of a saved picture, without its extension. It can be any text. */
  readonly name: string
  readonly caption?: string
}

export interface DiagramPictureProps extends NamedPicture {
  /** While there is none, nothing is shown, and the chosen theme and caption are kept. */
  readonly diagram: Diagram | undefined
}

export const DiagramPicture = ({ diagram, ...named }: DiagramPictureProps) => (
  <Drawing {...named} subject={diagram} draw={sequencePicture} />
)

export const StripPicture = ({ strip, ...named }: NamedPicture & { readonly strip: OffsetStrip }) => (
  <Drawing {...named} subject={strip} draw={stripPicture} />
)

/** Keeps the letters and digits of any script, and nothing that a path or a shell reads. */
const toFileName = (text: string): string =>
  Array.from(text.replaceAll(/[^\p{L}\p{M}\p{N}_.]+/gu, '-'))
    .slice(0, MAX_NAME_LETTERS)
    .join('')
    .replace(/[.-]+$/, '')

interface DrawingProps<Subject> extends NamedPicture {
  readonly subject: Subject | undefined
  readonly draw: (subject: Subject, options: DrawingOptions) => Picture
}

function Drawing<Subject>({ name, subject, draw, caption: firstCaption = '' }: DrawingProps<Subject>) {
  const [theme, setTheme] = useState(shownTheme)
  const [typedCaption, setCaption] = useState<string>()
  const caption = typedCaption ?? firstCaption
  const picture = useMemo(() => subject && draw(subject, { theme, caption }), [subject, draw, theme, caption])
  if (!picture) return null
  return (
    <>
      <div className="share-choices">
        <Segmented label="Picture theme" options={PICTURE_THEMES} value={theme} onChange={setTheme} />
      </div>
      <div
        className="share-preview"
        translate="no"
        data-picture-theme={theme}
        tabIndex={0}
        role="region"
        aria-label="Preview"
      >
        <Preview {...picture} />
      </div>
      <label className="share-caption">
        Caption <input value={caption} onChange={({ target }) => setCaption(target.value)} />
      </label>
      <PictureActions picture={picture} nameAs={(ending) => `${toFileName(name)}.${ending}`} />
    </>
  )
}
