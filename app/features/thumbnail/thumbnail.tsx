/**
 * Draws a few arrows, fields, cells or lines of text. It is HTML that CSS lays out for any width, without a script and
 * without `style` attributes, which the content security policy forbids.
 */
import { Fragment } from 'react'
import type { ArrowsDrawing, Drawing, DrawnArrow, FieldsDrawing, StripDrawing, TextDrawing } from './drawing.ts'
import './thumbnail.css'
import './arrows.css'

/** Screen readers skip it: the text beside it says the same. Its height is `--thumbnail-height`. */
export const Thumbnail = ({ drawings = [] }: { readonly drawings: readonly Drawing[] | undefined }) => (
  <div className="thumbnail" translate="no" aria-hidden="true">
    {drawings.map((drawing, i) => (
      <DrawingView key={i} drawing={drawing} />
    ))}
  </div>
)

export function DrawingView({ drawing }: { readonly drawing: Drawing }) {
  switch (drawing.kind) {
    case 'arrows':
      return <Arrows {...drawing} />
    case 'fields':
      return <Fields {...drawing} />
    case 'strip':
      return <Strip {...drawing} />
    case 'text':
      return <Text {...drawing} />
  }
}

const Arrows = ({ lanes, arrows }: ArrowsDrawing) => (
  <div className="mini-arrows" data-lanes={lanes.length}>
    <div className="mini-lanes">
      {lanes.map((name, i) => (
        <b key={i}>
          <span>{name}</span>
        </b>
      ))}
    </div>
    {arrows.map((arrow, i) => (
      <Arrow key={i} {...arrow} />
    ))}
  </div>
)

const Arrow = ({ kind, from, to, title, label, essential, isFailed, bar, step }: DrawnArrow) => (
  <div
    className="mini-arrow"
    data-region={kind === 'response' ? 'response' : 'request'}
    data-left={Math.min(from, to)}
    data-right={Math.max(from, to)}
    data-look={[kind, to < from && 'back', isFailed && 'failed'].filter(Boolean).join(' ')}
  >
    {step !== undefined && <small>{step}</small>}
    <div data-essential={essential}>
      {title !== '' && <b>{title}</b>}{' '}
      <span>
        {label.map(({ kind: look, text }, i) => (
          <Fragment key={i}>{look === 'text' ? text : <samp data-look={look}>{text}</samp>}</Fragment>
        ))}
      </span>
    </div>
    <i />
    {bar && <u data-region="request" data-left={bar.lane} data-look={bar.part} />}
  </div>
)

const Fields = ({ lines }: FieldsDrawing) => (
  <div className="mini-fields" translate="no">
    {lines.map(({ label, fields }, line) => (
      <div key={line}>
        {label !== undefined && <small>{label}</small>}
        {fields.map(({ name, region, prefix, hex, value, look, isAfterGap }, i) => (
          <div key={i} data-region={region} data-look={look}>
            {isAfterGap && <i>…</i>}
            {label === undefined && <b>{name}</b>}
            <samp>
              {prefix !== '' && <span data-look="prefix">{prefix}</span>}
              {hex !== '' && <span>{hex}</span>}
            </samp>
            {label === undefined && <span>{value}</span>}
          </div>
        ))}
      </div>
    ))}
  </div>
)

const BATCH_CELLS = new Set(['header', 'commit', 'abort', 'control'])

const Strip = ({ lines }: StripDrawing) => (
  <div className="mini-strip">
    {lines.map(({ label: name, cells }, line) => (
      <div key={line}>
        {name !== undefined && <b>{name}</b>}
        {cells.map(({ kind, label, above, pin }, i) => (
          <span key={i} data-region={BATCH_CELLS.has(kind) ? 'batch' : 'record'} data-look={kind}>
            {above !== undefined && <small>{above}</small>}
            {label}
            {pin && <i data-look={pin.edge}>{pin.label}</i>}
          </span>
        ))}
      </div>
    ))}
  </div>
)

const Text = ({ lines }: TextDrawing) => (
  <div className="mini-text">
    {lines.map((spans, line) => (
      <div key={line}>
        {spans.map(({ text, region, look }, i) => (
          <span key={i} data-region={region} data-look={look}>
            {text}
          </span>
        ))}
      </div>
    ))}
  </div>
)
