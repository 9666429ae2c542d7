/** A picture of a frame, a part of it or a comparison, as SVG or PNG. With blanks it is a worksheet. */
import { useMemo, useState } from 'react'
import { useStore } from 'zustand'
import {
  type Blank,
  BLANKS,
  capitalise,
  MIN_PICTURE_WIDTH,
  MAX_PICTURE_WIDTH,
  type PictureOptions,
  type Range,
} from '../../../codec/index.ts'
import { Segmented } from '../../ui/segmented.tsx'
import { useView } from '../../ui/view-store.ts'
import { pictureStore, updateCaption } from './picture-choices.ts'
import { PICTURE_THEMES, PictureActions, Preview, shownTheme } from './picture-parts.tsx'
import { type PictureSubject, toFileStem } from './picture-subject.ts'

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

export function PicturePanel({ subject }: { readonly subject: PictureSubject }) {
  const { fields } = subject
  const [pageTheme] = useState(shownTheme)
  const { look, theme = pageTheme, blank, flags, width, captions } = useStore(pictureStore)
  const choose = pictureStore.setState
  const ownCaption = useMemo(() => subject.caption(blank), [subject, blank])
  const caption = updateCaption(captions.get(subject.source), ownCaption)
  const typeCaption = (text: string): void =>
    choose({ captions: new Map(captions).set(subject.source, { text, replaced: ownCaption }) })
  const showSecrets = useView((view) => view.secretsShown)
  const selectedField = findField(fields, subject.highlight)
  const [highlighted, setHighlighted] = useState(selectedField)
  // The highlight belongs to one subject. The other settings stay for the next slide.
  const [previous, setPrevious] = useState(subject)
  if (previous !== subject) {
    setPrevious(subject)
    setHighlighted(selectedField)
  }
  const highlight = fields[highlighted]
  const chooseSize = (size: string): void => {
    const slide = size === 'slide'
    choose({ flags: { ...flags, slide, ...(slide && { legend: true, brackets: true }) } })
  }
  const toggleBlank = (toggled: Blank): void => {
    const next = BLANKS.filter((kind) => blank.includes(kind) !== (kind === toggled))
    // A worksheet is for paper, and its key then stays light too.
    choose({ blank: next, ...(blank.length === 0 && { theme: 'light' }) })
  }
  const { picture, warning } = useMemo(() => {
    const options: PictureOptions = {
      look,
      ...flags,
      ...(highlight && { highlight }),
      ...(width !== '' && { width: Math.min(Math.round(Number(width)), MAX_PICTURE_WIDTH) }),
      theme,
      caption,
      showSecrets,
      blank,
    }
    const drawn = subject.draw(options)
    const { fitsPage = true, givenAway } = drawn.sheet ?? {}
    const advise = (): string => (flags.slide ? 'To print it, choose Fit content.' : subject.adviseSmaller(options))
    const warnings = [
      fitsPage ? '' : `The worksheet does not fit on one A4 page. ${advise()}`,
      givenAway === undefined ? '' : `The caption gives away an answer: ${givenAway}.`,
    ]
    return { picture: drawn, warning: warnings.join(' ').trim() }
  }, [subject, look, theme, caption, showSecrets, flags, highlight, width, blank])
  const stem = blank.length > 0 ? toFileStem(ownCaption) : subject.fileStem
  return (
    <>
      <div className="share-choices">
        <Segmented label="Size" options={SIZES} value={flags.slide ? 'slide' : 'fit'} onChange={chooseSize} />
        <Segmented label="Look" options={LOOKS} value={look} onChange={(next) => choose({ look: next })} />
        <Segmented
          label="Picture theme"
          options={PICTURE_THEMES}
          value={theme}
          onChange={(next) => choose({ theme: next })}
        />
      </div>
      <div className="share-choices share-options">
        {SWITCHES.map(([flag, label]) => (
          <label key={flag}>
            <input
              type="checkbox"
              checked={flags[flag]}
              onChange={({ target }) => choose({ flags: { ...flags, [flag]: target.checked } })}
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
            onChange={({ target }) => choose({ width: target.value })}
          />
        </label>
        {fields.length > 0 && (
          <label>
            Highlight{' '}
            <select value={highlighted} onChange={({ target }) => setHighlighted(Number(target.value))}>
              <option value={-1}>None</option>
              {fields.map(({ name, path, start }, i) => (
                <option key={i} translate="no" value={i}>{`${nameWithHeader(name, path)} (byte ${start})`}</option>
              ))}
            </select>
          </label>
        )}
        <div className="share-blanks" role="group" aria-label="Leave blank">
          <span>Leave blank</span>
          {BLANKS.map((kind) => (
            <label key={kind}>
              <input type="checkbox" checked={blank.includes(kind)} onChange={() => toggleBlank(kind)} />
              {capitalise(kind)}
            </label>
          ))}
        </div>
      </div>
      <p className="share-sheet-warning" role="status">
        {warning}
      </p>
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
        Caption <input value={caption} onChange={(event) => typeCaption(event.target.value)} />
      </label>
      <PictureActions picture={picture} nameAs={(ending) => `${stem}.${ending}`} />
    </>
  )
}
