/** The frames of a paste: requests on the left, the response of each beside it, in the order in which they were sent. */
import { useMemo, type KeyboardEvent } from 'react'
import { usePaste } from '../../shell/paste/paste-store.ts'
import type { FoundFrame } from '../../workers/paste-types.ts'
import { formatNumber, isBroken, isFramed, specTitle, worstOf } from '../../../codec/index.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { documentOf, knownDocument } from './frame-documents.ts'
import { foreignWords } from '../../text/spec-words.ts'

export interface ExchangeListProps {
  readonly frames: readonly FoundFrame[]
  /** The index of the partner of each frame that has one. */
  readonly pairs: ReadonlyMap<number, number>
  /** The frames that pass a filter, by index; undefined shows all. */
  readonly matching?: ReadonlyMap<number, unknown> | undefined
}

interface Exchange {
  /** Index of the frame on the left, and of the one on the right. */
  readonly left: number | null
  readonly right: number | null
}

/** All frames as pairs. A frame without a partner is alone on its side. */
function exchangesOf({ frames, pairs, matching }: ExchangeListProps): Exchange[] {
  return frames.flatMap((frame, index): Exchange[] => {
    if (matching?.has(index) === false) return []
    const partner = pairs.get(index)
    const onRight = isFramed(frame.spec) && frame.spec.side === 'response'
    if (onRight) return partner === undefined ? [{ left: null, right: index }] : []
    return [{ left: index, right: partner ?? null }]
  })
}

/** The list; arrow keys go from frame to frame. */
export function ExchangeList({ frames, pairs, matching }: ExchangeListProps) {
  const exchanges = useMemo(() => exchangesOf({ frames, pairs, matching }), [frames, pairs, matching])
  const selected = usePaste((state) => state.selected)
  const select = usePaste((state) => state.select)
  /** Frames that nobody has looked at have no document, so that they are not decoded for the list. */
  const button = (index: number | null) => {
    const frame = index === null ? undefined : frames[index]
    if (index === null || frame === undefined) return <span className="exchange-none" />
    const isOpen = index === selected || pairs.get(index) === selected
    const document = isOpen ? documentOf(frame) : knownDocument(frame)
    const props = { frame, index, shown: index === selected }
    return document ? <OpenFrameButton {...props} document={document} /> : <FrameButton {...props} {...frame} />
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const by = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key]
    if (by === undefined) return
    const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>('button')]
    const next = buttons[buttons.indexOf(event.target as HTMLElement) + by]
    if (!next) return
    event.preventDefault()
    next.focus()
    select(Number(next.dataset['frame']))
  }
  return (
    <section className="exchanges" aria-label="Frames">
      <ol onKeyDown={onKeyDown}>
        {exchanges.map(({ left, right }) => {
          const id = frames[left ?? right ?? 0]?.correlationId
          return (
            <li key={left ?? right}>
              <span className="exchange-id" title="Correlation id">
                {id}
              </span>
              {button(left)}
              {button(right)}
            </li>
          )
        })}
      </ol>
    </section>
  )
}

const DIRECTIONS: Readonly<Record<string, string>> = { client: '→', server: '←', 0: '→', 1: '←' }
const DIRECTION_WORDS: Readonly<Record<string, string>> = {
  client: 'from the client',
  server: 'from the server',
  0: 'from the side that sent first',
  1: 'from the other side',
}

interface OpenFrameButtonProps {
  readonly frame: FoundFrame
  readonly index: number
  readonly shown: boolean
}

/** A frame as its document is now. */
function OpenFrameButton({ document, ...props }: OpenFrameButtonProps & { readonly document: ByteDocument }) {
  const { spec, bytes, layout } = useDocument(document, (state) => state)
  return <FrameButton {...props} spec={spec} bytes={bytes} worst={worstOf(layout.problems)} />
}

/** `spec`, `bytes` and `worst` are what is shown, which may differ from the frame as it was found. */
function FrameButton(props: OpenFrameButtonProps & Pick<FoundFrame, 'spec' | 'bytes' | 'worst'>) {
  const { frame, index, shown, spec, bytes, worst } = props
  const select = usePaste((state) => state.select)
  const foreign = spec === frame.spec ? frame.foreign : undefined
  const broken = isBroken(worst)
  const { direction } = frame
  return (
    <button
      type="button"
      className="exchange"
      data-frame={index}
      data-region={isFramed(spec) ? spec.side : 'batch'}
      aria-current={shown ? 'true' : undefined}
      onClick={() => select(index)}
    >
      {direction !== undefined && (
        <span className="exchange-way" title={DIRECTION_WORDS[direction]}>
          <span aria-hidden="true">{DIRECTIONS[direction]}</span>
          <span className="visually-hidden">{DIRECTION_WORDS[direction]}</span>
        </span>
      )}
      <b>{foreign ? foreignWords(foreign) : specTitle(spec)}</b>
      {isFramed(spec) && !foreign && <span className="exchange-side">{spec.side}</span>}
      {(broken || foreign) && <span className="exchange-bad">{foreign ? 'not Kafka' : 'broken'}</span>}
      {!frame.sure && !broken && !foreign && spec === frame.spec && <span className="exchange-guess">best guess</span>}
      <span className="exchange-size">{formatNumber(bytes.length)} bytes</span>
    </button>
  )
}
