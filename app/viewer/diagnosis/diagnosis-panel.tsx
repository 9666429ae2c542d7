/** What is wrong with bytes: where a read breaks, where the mistake is, and the explanations that fit, each with its fix. */
import { useId, useRef, useState, type ReactNode } from 'react'
import {
  formatProblem,
  formatRemark,
  formatRootCause,
  isBroken,
  isValueProblem,
  specWords,
  type FrameSpec,
  type Layout,
} from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import { useShownBytes } from '../../document/shown-bytes.ts'
import { KipText } from '../../text/kip-text.tsx'
import { Button } from '../../ui/button.tsx'
import { say } from '../../ui/messages.ts'
import { NARROW } from '../../ui/use-media.ts'
import { offsetText } from './fix-preview.tsx'
import type { ToldDiagnosis } from '../../workers/paste-types.ts'
import { afterFix, ExplanationItem } from './explanation-item.tsx'
import type { DiagnosisState } from './use-diagnosis.ts'
import './diagnosis-panel.css'

/** What an explanation or its fix makes of the bytes. */
export interface NextStep {
  readonly bytes: Uint8Array
  readonly spec: FrameSpec
}

interface BytePlace {
  readonly offset: number
  readonly path: string
}

interface DiagnosisPanelProps extends DiagnosisState {
  readonly layout: Layout
  readonly onStep: (next: NextStep) => void
  /** What else there is to say, below the explanations. */
  readonly children?: ReactNode
}

/** The root cause with its fix; it opens to the places, the explanations and their fixes. */
export function DiagnosisPanel({ layout, diagnosis, failure, onStep, children }: DiagnosisPanelProps) {
  const { document } = useShownBytes()
  const title = useRef<HTMLHeadingElement>(null)
  const [wanted, setWanted] = useState(false)
  const id = useId()
  if (failure !== null) return <p className="bad-news">The diagnosis failed: {failure}</p>
  const bad = isBroken(diagnosis?.severity)
  // What is open stays so while changed bytes are diagnosed.
  const hasMore = children !== undefined || (diagnosis === null ? wanted : hasFindings(diagnosis))
  const open = wanted && hasMore
  const best = diagnosis?.explanations[0]
  const fixable = best?.fix && best.code === diagnosis?.rootCause?.code ? best : undefined
  /** Shows the bytes again where they are covered. */
  const uncover = (): void => {
    // There the opened part covers the bytes.
    if (!matchMedia(`${NARROW}, (max-height: 499px)`).matches) return
    setWanted(false)
    title.current?.focus()
  }
  const step = (next: NextStep): void => {
    onStep(next)
    say(next.bytes === layout.bytes ? `Decoded as ${specWords(next.spec)}.` : 'Fix applied. Undo restores the bytes.')
    title.current?.focus()
    uncover()
  }
  const goTo = ({ offset, path }: BytePlace): void => {
    const named = path === '' ? -1 : layout.row(path)
    const row = named >= 0 ? named : layout.at(Math.min(offset, layout.bytes.length - 1))
    if (row >= 0) selectionStore.getState().select(document.id, layout.path(row), 'readout')
    uncover()
  }
  return (
    <section
      className={`diagnosis ${bad ? 'is-bad' : ''} ${open ? 'is-open' : ''}`}
      aria-label="Diagnosis"
      aria-busy={diagnosis === null}
    >
      <div className="diagnosis-line">
        {/* It stays in the page while the bytes change, and so does the focus that is on it. */}
        <h3
          ref={title}
          tabIndex={-1}
          className={open || !hasMore ? 'is-whole' : undefined}
          onClick={() => setWanted(hasMore)}
        >
          {diagnosis ? <KipText text={headline(diagnosis, layout)} /> : 'Diagnosing…'}
        </h3>
        {diagnosis && !bad && !fixable && <Verdict diagnosis={diagnosis} layout={layout} />}
        <div className="diagnosis-actions">
          {fixable && !open && (
            <Button look="solid" onClick={() => step(afterFix(layout.bytes, fixable))}>
              Apply fix
            </Button>
          )}
          {hasMore && (
            <Button look="line" aria-expanded={open} aria-controls={id} onClick={() => setWanted(!open)}>
              {open ? 'Close' : children !== undefined && !bad ? 'Alternatives' : 'Details'}
            </Button>
          )}
        </div>
      </div>
      <div id={id} className="diagnosis-more" hidden={!open}>
        {diagnosis && open && (
          <>
            {bad && <Verdict diagnosis={diagnosis} layout={layout} />}
            <Findings diagnosis={diagnosis} layout={layout} onStep={step} onPlace={goTo} />
          </>
        )}
        {open && children}
      </div>
    </section>
  )
}

const hasFindings = ({ problems, remarks, explanations, rootCause }: ToldDiagnosis): boolean =>
  problems.length + remarks.length + explanations.length > 0 || rootCause !== undefined

/** The root cause, else a warning, or a sentence that there is no problem. */
function headline({ rootCause, explanations, remarks, severity, spec, sure }: ToldDiagnosis, layout: Layout): string {
  if (rootCause) return formatRootCause(rootCause, explanations[0])
  if (isBroken(severity)) return 'The bytes do not decode, and no fix was found.'
  if (!sure) return `Could be ${specWords(spec)}.`
  const warning = layout.problems.find((problem) => problem.severity === 'warning' && !isValueProblem(problem))
  const remark = remarks.find((one) => one.severity === 'warning')
  return warning ? formatProblem(warning) : remark ? formatRemark(remark) : `${specWords(spec)}: no problems.`
}

interface FindingsProps extends Pick<DiagnosisPanelProps, 'layout' | 'onStep'> {
  readonly diagnosis: ToldDiagnosis
  readonly onPlace: (place: BytePlace) => void
}

/** Places, remarks and explanations. */
function Findings({ diagnosis, layout, onStep, onPlace }: FindingsProps) {
  const { remarks, explanations, problems, consequences = [] } = diagnosis
  const said = headline(diagnosis, layout)
  const independent = problems
    .filter((_, i) => !consequences.includes(i))
    .map(formatProblem)
    .filter((sentence) => !said.endsWith(sentence))
  return (
    <>
      <Places diagnosis={diagnosis} onPlace={onPlace} />
      {consequences.length > 0 && (
        <details className="diagnosis-remark">
          <summary>
            {consequences.length === 1 ? '1 problem follows' : `${consequences.length} problems follow`} from this
          </summary>
          {consequences.map((i) => (
            <p key={i}>{formatProblem(problems[i]!)}</p>
          ))}
        </details>
      )}
      {independent.map((sentence) => (
        <p key={sentence} className="diagnosis-remark">
          {sentence}
        </p>
      ))}
      {remarks.map((remark) => (
        <p key={`${remark.code} ${String(remark.offset)}`} className="diagnosis-remark">
          <Place place={remark} onPlace={onPlace} />
          {formatRemark(remark)}
        </p>
      ))}
      {explanations.length > 0 && (
        <>
          <h4>{explanations.length === 1 ? 'Explanation' : 'Explanations, most likely first'}</h4>
          <ol className="explanation-list">
            {explanations.map((explanation, i) => (
              <ExplanationItem
                key={`${explanation.code} ${String(i)}`}
                explanation={explanation}
                layout={layout}
                said={said}
                onStep={onStep}
              />
            ))}
          </ol>
        </>
      )}
    </>
  )
}

/** How far the bytes decode. */
function Verdict({ diagnosis: { breaksAt, severity, foreign }, layout }: { diagnosis: ToldDiagnosis; layout: Layout }) {
  const total = layout.bytes.length.toLocaleString('en')
  if (foreign) return <p className="diagnosis-verdict">Not Kafka</p>
  if (breaksAt?.offset === 0) return <p className="diagnosis-verdict">Nothing decodes</p>
  if (breaksAt)
    return (
      <p className="diagnosis-verdict">
        Stops at {offsetText(breaksAt.offset)}: the {breaksAt.offset.toLocaleString('en')} of {total} bytes before it
        decode
      </p>
    )
  const words: Partial<Record<typeof severity, string>> = {
    error: 'The bytes have an error',
    incomplete: 'Truncated',
    warning: `All ${total} bytes decode, with a warning`,
  }
  return <p className="diagnosis-verdict">{words[severity] ?? `All ${total} bytes decode`}</p>
}

/** Where decoding fails, and the place of the mistake if it is elsewhere. */
function Places({ diagnosis, onPlace }: Pick<FindingsProps, 'diagnosis' | 'onPlace'>) {
  const { breaksAt, breaksInRecords, rootCause, foreign } = diagnosis
  const stop = breaksAt ?? breaksInRecords
  if (foreign || (!stop && !rootCause)) return null
  const apart = rootCause && rootCause.offset !== stop?.offset
  return (
    <dl className="diagnosis-places">
      {apart && (
        <div>
          <dt>Likely cause</dt>
          <dd>
            <Place place={rootCause} onPlace={onPlace} />
          </dd>
        </div>
      )}
      {stop && (
        <div>
          <dt>Fails at</dt>
          <dd>
            <Place place={stop} onPlace={onPlace} />
          </dd>
        </div>
      )}
    </dl>
  )
}

interface PlaceProps extends Pick<FindingsProps, 'onPlace'> {
  readonly place: BytePlace
}

/** A place in the bytes; following it selects the field there. */
function Place({ place, onPlace }: PlaceProps) {
  return (
    <button type="button" className="diagnosis-place" onClick={() => onPlace(place)}>
      <code>{offsetText(place.offset)}</code> {place.path}
    </button>
  )
}
