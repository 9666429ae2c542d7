/** A picture of a sequence diagram, as SVG or PNG. */
import { useMemo, useState } from 'react'
import { type Diagram, sequencePicture } from '../../../codec/index.ts'
import { Segmented } from '../../ui/segmented.tsx'
import { PICTURE_THEMES, PictureActions, Preview, shownTheme } from './picture-parts.tsx'

export interface DiagramPictureProps {
  /** The name of a saved picture, without its extension. */
  readonly name: string
  /** While there is none, nothing is shown, and the chosen theme and caption are kept. */
  readonly diagram: Diagram | undefined
  readonly caption?: string
}

export function DiagramPicture({ name, diagram, caption: firstCaption = '' }: DiagramPictureProps) {
  const [theme, setTheme] = useState(shownTheme)
  const [caption, setCaption] = useState(firstCaption)
  const picture = useMemo(() => diagram && sequencePicture(diagram, { theme, caption }), [diagram, theme, caption])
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
      <PictureActions picture={picture} nameAs={(ending) => `${name}.${ending}`} />
    </>
  )
}
