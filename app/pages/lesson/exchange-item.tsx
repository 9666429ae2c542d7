/** One exchange of the illustrated connection: a line that expands into the bytes of its request and response. */
import type { ReactNode } from 'react'
import { capitalise, type Side } from '../../../codec/index.ts'
import { OpenLink } from '../../features/share/open-link.tsx'
import { Icon } from '../../ui/icons.tsx'
import { useFigure } from '../../viewer/fields/figure.tsx'
import { StripPicture, useStretches } from '../../viewer/grid/strip-picture.tsx'
import { fillText } from '../../text/fill-text.ts'
import { FrameText, recordedLayout } from './frame-text.tsx'
import type { RecordedExchange, RecordedFrame } from './recording.ts'
import type { ExchangeText } from './connection-text.ts'
import { type LessonAnchor } from './use-anchor.ts'

interface ExchangeItemProps extends ExchangeText {
  readonly number: number
  readonly recorded: RecordedExchange
  readonly isOpen: boolean
  readonly onToggle: () => void
  /** The URL's anchor, if it is in this exchange. */
  readonly anchor: LessonAnchor | null
  readonly setAnchor: (anchor: LessonAnchor) => void
  /** The button that opens the next exchange. */
  readonly next: ReactNode
}

export function ExchangeItem({
  id,
  number,
  recorded,
  isOpen,
  onToggle,
  anchor,
  setAnchor,
  next,
  ...text
}: ExchangeItemProps) {
  const { request, response } = recorded
  const edited = {
    request: useFigure(request).document.source(),
    response: useFigure(response).document.source(),
  }
  const client = fillText('{header.clientId}', recordedLayout(request)) === 'writer' ? 'producer' : 'consumer'
  const frameText = (side: Side) => (
    <FrameText
      frame={recorded[side]}
      title={side === 'request' ? `${capitalise(client)} to broker` : `Broker to ${client}`}
      passages={text[side]}
      selected={anchor?.side === side ? anchor.path : undefined}
      onSelect={(path) => setAnchor(path === undefined ? { id } : { id, side, path })}
    />
  )
  return (
    <li id={id} data-client={client} data-open={isOpen || undefined}>
      <div className="exchange-line">
        <Arrow from={client} />
        <span className="exchange-number">{number}</span>
        <h2>
          <button type="button" aria-expanded={isOpen} onClick={onToggle}>
            <Icon name={isOpen ? 'down' : 'right'} size={12} />
            <b>{fillText(text.requestSummary, recordedLayout(request))}</b>{' '}
            <span>{fillText(text.responseSummary, recordedLayout(response))}</span>
          </button>
        </h2>
        <span className="lesson-api" translate="no">
          {request.api} <span>v{request.spec.version}</span>
        </span>
        <span className="exchange-strips">
          <SizedStrip frame={request} />
          <SizedStrip frame={response} />
        </span>
      </div>
      <div className="exchange-text">
        <p className="exchange-actions">
          <span>Click a boxed value to edit it.</span>
          <OpenLink {...edited} />
        </p>
        {frameText('request')}
        {frameText('response')}
        <p className="exchange-actions">
          {next}
          <span className="lesson-keys">
            <kbd translate="no">J</kbd> opens the next exchange, and <kbd translate="no">K</kbd> the previous one.
          </span>
        </p>
      </div>
    </li>
  )
}

/** A frame's region strip. Its width grows with the logarithm of the frame's size, so that every strip fits. */
function SizedStrip({ frame }: { readonly frame: RecordedFrame }) {
  const strip = useStretches(recordedLayout(frame), 20)
  const size = Math.min(4, Math.max(1, Math.round(Math.log2(frame.bytes.length / 16))))
  return (
    <span className="region-strip" data-size={size}>
      <StripPicture {...strip} />
    </span>
  )
}

/** Draws the request and response arrows between the lanes of the client and the broker. */
function Arrow({ from }: { readonly from: string }) {
  return (
    <svg className="lanes" viewBox="0 0 103 44" width="103" height="44" aria-hidden="true" data-from={from}>
      <g data-region="request">
        <circle className="tip" cx="0.500" cy="17" r="2.500" />
        <path className="arrow" d="M1 17H46" />
        <path className="tip" d="M45 13.500l6 3.500-6 3.500z" />
      </g>
      <g data-region="response">
        <path className="arrow" d="M51 28H6" />
        <path className="tip" d="M7 24.500l-6 3.500 6 3.500z" />
      </g>
    </svg>
  )
}
