/** A picture of a frame or a part of it, as SVG or PNG. */
import { useMemo, useState } from 'react'
import {
  FONTS,
  frameParts,
  framePicture,
  LEAST_WIDTH,
  MAX_PICTURE_WIDTH,
  pictureToSvg,
  utf8Encode,
  type Picture,
  type PictureLook,
  type Theme,
} from '../../../codec/index.ts'
import { documentSecrets } from '../../document/secret-content.ts'
import { Button } from '../../ui/button.tsx'
import { say, warn } from '../../ui/messages.ts'
import { save } from '../../ui/save-bytes.ts'
import { Segmented } from '../../ui/segmented.tsx'
import { useView, viewStore } from '../../ui/view-store.ts'
import { fileNameOf } from '../../viewer/copy/copy-forms.ts'
import { measurePng, pictureToPng } from './draw-picture.ts'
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
const SIZES = [
  { value: 'fit', label: 'Fit content' },
  { value: 'slide', label: '16:9 slide' },
] as const
const SWITCHES = [
  ['legend', 'Legend'],
  ['brackets', 'Brackets'],
  ['transparent', 'Transparent'],
] as const

async function copyImage(picture: Picture): Promise<void> {
  try {
    // Safari accepts the write only during the click, so it gets the promise.
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': pictureToPng(picture) })])
    say('The image is copied')
  } catch {
    warn('The browser denied clipboard access. Save the PNG instead.')
  }
}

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
  const [flags, setFlags] = useState({ slide: false, legend: false, brackets: false, transparent: false })
  const [width, setWidth] = useState('')
  const [highlighted, setHighlighted] = useState(-1)
  // Caption and highlight belong to one frame. The other settings stay for the next slide.
  const [previous, setPrevious] = useState(subject)
  if (previous !== subject) {
    setPrevious(subject)
    setCaption(subject.caption)
    setHighlighted(-1)
  }
  const fields = useMemo(() => frameParts(layout, part), [layout, part])
  const highlight = fields[highlighted]
  const chooseSize = (size: string): void => {
    const slide = size === 'slide'
    setFlags({ ...flags, slide, ...(slide && { legend: true, brackets: true }) })
  }
  const picture = useMemo(
    () =>
      framePicture(layout, {
        look,
        ...flags,
        ...(highlight && { highlight }),
        ...(width !== '' && { width: Math.min(Math.round(Number(width)), MAX_PICTURE_WIDTH) }),
        theme,
        caption,
        showSecrets,
        secrets: documentSecrets(state, layout),
        ...(part && { range: part }),
      }),
    [state, layout, part, look, theme, caption, showSecrets, flags, highlight, width],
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
        <Segmented label="Size" options={SIZES} value={flags.slide ? 'slide' : 'fit'} onChange={chooseSize} />
        <Segmented label="Look" options={LOOKS} value={look} onChange={setLook} />
        <Segmented label="Picture theme" options={THEMES} value={theme} onChange={setTheme} />
      </div>
      <div className="share-choices share-options">
        {SWITCHES.map(([flag, label]) => (
          <label key={flag}>
            <input
              type="checkbox"
              checked={flags[flag]}
              onChange={({ target }) => setFlags({ ...flags, [flag]: target.checked })}
            />
            {label}
          </label>
        ))}
        <label>
          Width{' '}
          <input
            type="number"
            min={LEAST_WIDTH}
            max={MAX_PICTURE_WIDTH}
            placeholder="auto"
            value={width}
            onChange={({ target }) => setWidth(target.value)}
          />
        </label>
        <label>
          Highlight{' '}
          <select value={highlighted} onChange={({ target }) => setHighlighted(Number(target.value))}>
            <option value={-1}>None</option>
            {fields.map(({ name, start }, i) => (
              <option key={i} value={i}>{`${name} (byte ${start})`}</option>
            ))}
          </select>
        </label>
      </div>
      <div
        className={`share-preview${flags.slide ? ' is-slide' : ''}${flags.transparent ? ' is-transparent' : ''}`}
        data-picture-theme={theme}
        tabIndex={0}
        role="region"
        aria-label="Preview"
      >
        <Preview {...picture} />
      </div>
      <label className="share-caption">
        Caption <input value={caption} onChange={(event) => setCaption(event.target.value)} />
      </label>
      <div className="share-acts">
        <p>
          SVG {picture.width} × {picture.height}, PNG {measurePng(picture).join(' × ')}
        </p>
        <Button look="line" onClick={() => void copyImage(picture)}>
          Copy image
        </Button>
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
