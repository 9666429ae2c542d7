/** A frame explained in passages: each has a few sentences, the bytes that they describe, and perhaps a calculation. */
import { useMemo } from 'react'
import { decodeAs, type FramePart, frameParts, type Layout, plural } from '../../../codec/index.ts'
import { Prose } from '../../features/article/prose.tsx'
import { save } from '../../ui/save-bytes.ts'
import type { FieldSelection } from '../../viewer/fields/fields-view.tsx'
import { Excerpt, useFigure } from '../../viewer/fields/figure.tsx'
import { StripPicture, useStretches } from '../../viewer/grid/strip-picture.tsx'
import { fillText } from '../../text/fill-text.ts'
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
  return groups.map((parts, i) =>
    passages[i]!.isRepeated === true && parts.length > 0 ? [mergeRepeated(parts[0]!, parts.at(-1)!.end)] : parts,
  )
}

/** Merges the bytes from the start of `first` to `end` into one part. */
const mergeRepeated = (first: FramePart, end: number): FramePart => ({
  ...first,
  name: 'as before',
  content: first.start,
  end,
  value: plural(end - first.start, 'byte'),
})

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
  /** The element of the title: one level below the preceding heading of the page. */
  readonly heading: 'h2' | 'h3'
}

export function FrameText({ frame, title, passages, heading: Heading, ...selection }: FrameTextProps) {
  const recorded = recordedLayout(frame)
  const { document, layout, isEdited, reset } = useFigure(frame)
  const groups = useMemo(() => splitIntoPassages(layout, passages), [layout, passages])
  const strip = useStretches(layout, 40)
  return (
    <section className="frame-text" aria-label={title.startsWith(`${frame.api} `) ? title : `${title}: ${frame.api}`}>
      <Heading className="frame-title">
        <span>{title}</span>
        <span className="region-strip">
          <StripPicture {...strip} />
        </span>
        <button type="button" title="Save these bytes" onClick={() => save(layout.bytes, savedFileName(frame))}>
          {plural(layout.bytes.length, 'byte')}
        </button>
      </Heading>
      {passages.map(({ from, text, calculation }, i) => (
        <div key={from} className="passage">
          <div>
            <p>
              <Prose text={fillText(text, recorded)} />
            </p>
            <Excerpt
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
        {isEdited &&
          `Edited: ${plural(layout.bytes.length, 'byte')}. The text describes the original ${frame.bytes.length}.`}
        <button type="button" className="figure-reset" aria-disabled={!isEdited} onClick={reset}>
          Reset
        </button>
      </p>
    </section>
  )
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
      <p className="mono">= {fillText(result, layout)}</p>
    </div>
  )
}
