/** A picture of a frame or a part of it, as SVG or PNG. */
import { useMemo, useState } from 'react'
import {
  frameParts,
  framePicture,
  MIN_PICTURE_WIDTH,
  MAX_PICTURE_WIDTH,
  type PictureLook,
  type Range,
} from '../../../codec/index.ts'
import { documentSecrets } from '../../document/secret-content.ts'
import { Segmented } from '../../ui/segmented.tsx'
import { useView } from '../../ui/view-store.ts'
import { fileNameOf } from '../../viewer/copy/copy-forms.ts'
import { PICTURE_THEMES, PictureActions, Preview, shownTheme } from './picture-parts.tsx'
import type { SharedFrame } from './shared-frame.ts'

const LOOKS = [
  { value: 'fields', label: 'Fields' },
  { value: 'diagram', label: '32 bits per row' },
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

/** The index of the field with the last byte of a value, or -1. An empty value has none, and its length stands for it. */
const findField = (fields: readonly Range[], value: Range | undefined): number =>
  value ? fields.findIndex(({ start, end }) => start < value.end && value.end <= end) : -1

/** A record and its headers have fields of the same names. */
const nameWithHeader = (name: string, path: string): string =>
  (/\.headers\[\d+\]/.exec(path)?.[0].slice(1).concat('.') ?? '') + name

export function PicturePanel({ subject }: { readonly subject: SharedFrame }) {
  const { layout, part, state } = subject
  const [look, setLook] = useState<PictureLook>('fields')
  const [theme, setTheme] = useState(shownTheme)
  const [caption, setCaption] = useState(subject.caption)
  const showSecrets = useView((view) => view.secretsShown)
  const [flags, setFlags] = useState({ slide: false, legend: false, brackets: true, transparent: false })
  const [width, setWidth] = useState('')
  const fields = useMemo(() => frameParts(layout, part), [layout, part])
  const selectedField = findField(fields, subject.highlight)
  const [highlighted, setHighlighted] = useState(selectedField)
  // Caption and highlight belong to one frame. The other settings stay for the next slide.
  const [previous, setPrevious] = useState(subject)
  if (previous !== subject) {
    setPrevious(subject)
    setCaption(subject.caption)
    setHighlighted(selectedField)
  }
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
  return (
    <>
      <div className="share-choices">
        <Segmented label="Size" options={SIZES} value={flags.slide ? 'slide' : 'fit'} onChange={chooseSize} />
        <Segmented label="Look" options={LOOKS} value={look} onChange={setLook} />
        <Segmented label="Picture theme" options={PICTURE_THEMES} value={theme} onChange={setTheme} />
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
            min={MIN_PICTURE_WIDTH}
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
            {fields.map(({ name, path, start }, i) => (
              <option key={i} translate="no" value={i}>{`${nameWithHeader(name, path)} (byte ${start})`}</option>
            ))}
          </select>
        </label>
      </div>
      <div
        className={`share-preview${flags.slide ? ' is-slide' : ''}${flags.transparent ? ' is-transparent' : ''}`}
        translate="no"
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
      <PictureActions picture={picture} nameAs={nameAs} />
    </>
  )
}
