/** A picture of a frame or a part of it, as SVG or PNG. */
import { useMemo, useState } from 'react'
import {
  FONTS,
  framePicture,
  pictureToSvg,
  utf8Encode,
  type Picture,
  type PictureLook,
  type Theme,
} from '../../../codec/index.ts'
import { documentSecrets } from '../../document/secret-content.ts'
import { Button } from '../../ui/button.tsx'
import { warn } from '../../ui/messages.ts'
import { save } from '../../ui/save-bytes.ts'
import { Segmented } from '../../ui/segmented.tsx'
import { useView, viewStore } from '../../ui/view-store.ts'
import { fileNameOf } from '../../viewer/copy/copy-forms.ts'
import { pictureToPng } from './draw-picture.ts'
import type { Shared } from './shared-frame.ts'

const LOOKS = [
  { value: 'fields', label: 'Fields' },
  { value: 'diagram', label: '32 bits per row' },
] as const
const THEMES = [
  { value: 'light', label: 'Light' },
  { value: 'dark', label: 'Dark' },
  { value: 'both', label: 'Both' },
] as const

const shownTheme = (): Theme => {
  const { theme } = viewStore.getState()
  return theme === 'dark' || (theme === 'system' && matchMedia('(prefers-color-scheme: dark)').matches)
    ? 'dark'
    : 'light'
}

export function PicturePanel({ subject }: { readonly subject: Shared }) {
  const { layout, part, state } = subject
  const [look, setLook] = useState<PictureLook>('fields')
  const [theme, setTheme] = useState(shownTheme)
  const [caption, setCaption] = useState(subject.caption)
  const showSecrets = useView((view) => view.secretsShown)
  const picture = useMemo(
    () =>
      framePicture(layout, {
        look,
        theme,
        caption,
        showSecrets,
        secrets: documentSecrets(state, layout),
        ...(part && { range: part }),
      }),
    [state, layout, part, look, theme, caption, showSecrets],
  )
  const nameAs = (ending: string): string => fileNameOf(state.spec, part?.name ?? '').replace(/bin$/, ending)
  const savePng = async (): Promise<void> => {
    try {
      const png = await pictureToPng(picture)
      save(new Uint8Array(await png.arrayBuffer()), nameAs('png'))
    } catch (error) {
      warn((error as Error).message)
    }
  }
  return (
    <>
      <div className="share-choices">
        <Segmented label="Look" options={LOOKS} value={look} onChange={setLook} />
        <Segmented label="Picture theme" options={THEMES} value={theme} onChange={setTheme} />
      </div>
      <div className="share-preview" tabIndex={0} role="region" aria-label="Preview">
        <Preview {...picture} />
      </div>
      <label className="share-caption">
        Caption <input value={caption} onChange={(event) => setCaption(event.target.value)} />
      </label>
      <div className="share-acts">
        <p>
          {picture.width} × {picture.height} pixels
        </p>
        <Button look="line" onClick={() => void savePng()}>
          Save PNG
        </Button>
        <Button look="solid" onClick={() => save(utf8Encode(pictureToSvg(picture)), nameAs('svg'))}>
          Save SVG
        </Button>
      </div>
    </>
  )
}

function Preview({ width, height, shapes }: Picture) {
  return (
    <svg width={width} viewBox={`0 0 ${String(width)} ${String(height)}`} xmlSpace="preserve">
      {shapes.map((shape, i) =>
        'text' in shape ? (
          <text
            key={i}
            x={shape.x}
            y={shape.y}
            fontFamily={FONTS[shape.font]}
            fontSize={shape.size}
            fontWeight={shape.isBold === true ? 600 : 400}
            textAnchor={shape.isCentred === true ? 'middle' : 'start'}
            textLength={shape.textLength}
            fill={shape.fill}
          >
            {shape.text}
            {shape.more && (
              <tspan fontWeight={400} fill={shape.more.fill}>
                {` ${shape.more.text}`}
              </tspan>
            )}
          </text>
        ) : (
          <rect key={i} {...shape} />
        ),
      )}
    </svg>
  )
}
