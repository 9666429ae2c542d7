/** A frame explained in passages: each has a few sentences, the bytes that they describe, and perhaps a calculation. */
import { type ComponentProps, useMemo, useState } from 'react'
import { decodeAs, formatQuantity, type FramePart, frameParts, type Layout } from '../../../codec/index.ts'
import { Prose } from '../../features/article/prose.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import { save } from '../../ui/save-bytes.ts'
import type { FieldSelection } from '../../viewer/fields/fields-view.tsx'
import { Excerpt, useFigure } from '../../viewer/fields/figure.tsx'
import { StripPicture, useStretches } from '../../viewer/grid/strip-picture.tsx'
import { fillText } from '../../text/fill-text.ts'
import { foldParts } from '../../viewer/fields/field-lines.ts'
import type { Calculation, Passage } from './connection-text.ts'
import type { RecordedFrame } from './recording.ts'
import './frame-text.css'

/** Groups a frame's parts by passage. A passage reaches from its first field to the first field of the next one. */
export function splitIntoPassages(layout: Layout, passages: readonly Passage[]): FramePart[][] {
  const starts = passages.map(({ from }) => {
    const row = layout.row(from)
    // An edit can remove the field, as compression does with records.
    return row < 0 ? Infinity : layout.start(row)
  })
  const groups: FramePart[][] = passages.map(() => [])
  for (const part of frameParts(layout)) groups[starts.findLastIndex((start) => start <= part.start)]?.push(part)
  return groups
}

const layouts = new WeakMap<RecordedFrame, Layout>()

/** Decodes a recorded frame, once. */
export function recordedLayout(frame: RecordedFrame): Layout {
  const layout = layouts.get(frame) ?? decodeAs(frame.bytes, frame.spec)
  layouts.set(frame, layout)
  return layout
}

interface FrameTextProps extends FieldSelection {
  readonly frame: RecordedFrame
  /** Such as `Producer to broker`. */
  readonly title: string
  readonly passages: readonly Passage[]
}

export function FrameText({ frame, title, passages, ...selection }: FrameTextProps) {
  const recorded = recordedLayout(frame)
  const { document, layout, isEdited, reset } = useFigure(frame)
  const groups = useMemo(() => splitIntoPassages(layout, passages), [layout, passages])
  const strip = useStretches(layout, 40)
  return (
    <section className="frame-text" aria-label={title.startsWith(`${frame.api} `) ? title : `${title}: ${frame.api}`}>
      <h3 className="frame-title">
        <span>{title}</span>
        <span className="region-strip">
          <StripPicture {...strip} />
        </span>
        <button type="button" title="Save these bytes" onClick={() => save(layout.bytes, savedFileName(frame))}>
          {formatQuantity(layout.bytes.length, 'byte')}
        </button>
      </h3>
      {passages.map(({ from, text, calculation, foldAs }, i) => (
        <div key={from} className="passage">
          <div>
            <p>
              <Prose text={fillText(text, recorded)} />
            </p>
            <PassageBytes
              foldAs={foldAs}
              document={document}
              layout={layout}
              parts={groups[i] ?? []}
              label={`${title}, part ${i + 1}`}
              {...selection}
            />
          </div>
          {calculation && <CalculationNote {...calculation} file={savedFileName(frame)} layout={recorded} />}
        </div>
      ))}
      <p className="frame-edited" data-edited={isEdited || undefined}>
        <Phrase>
          {isEdited &&
            `Edited: ${formatQuantity(layout.bytes.length, 'byte')}. The text describes the original ${frame.bytes.length} bytes.`}
        </Phrase>
        <button type="button" className="figure-reset" aria-disabled={!isEdited} onClick={reset}>
          Reset
        </button>
      </p>
    </section>
  )
}

/** A folded passage unfolds once one of its fields is selected, by a click, a key or the URL. */
function PassageBytes({ foldAs, parts, ...excerpt }: ComponentProps<typeof Excerpt> & Pick<Passage, 'foldAs'>) {
  const { layout, selected } = excerpt
  const [isUnfolded, setUnfolded] = useState(false)
  const folded = foldAs === undefined || isUnfolded || parts.length === 0 ? undefined : foldParts(parts, foldAs)
  const row = selected === undefined ? -1 : layout.row(selected)
  if (folded && row >= 0 && folded.start <= layout.start(row) && layout.start(row) < folded.end) setUnfolded(true)
  return <Excerpt {...excerpt} parts={folded ? [folded] : parts} />
}

/** The file name of a saved frame. Each frame has its own, because a reader saves them all in one folder. */
const savedFileName = ({ exchange, api, spec }: RecordedFrame): string => `${exchange}-${api}-${spec.side}.bin`

interface CalculationNoteProps extends Calculation {
  readonly file: string
  readonly layout: Layout
}

function CalculationNote({ title, text, command, result, file, layout }: CalculationNoteProps) {
  const [before, after] = fillText(command, layout).split('FILE')
  return (
    <div className="calculation" role="note">
      <p>
        <b>{title}</b>
      </p>
      <p>{text}</p>
      <pre tabIndex={0}>
        <code>
          {before}
          {after !== undefined && <span className="file-name">{file}</span>}
          {after}
        </code>
      </pre>
      <p className="mono" translate="no">
        = {fillText(result, layout)}
      </p>
    </div>
  )
}
