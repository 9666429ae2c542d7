/** The panel of a frame's diagnosis: its causes, what else a decoder finds, and the other explanations. */
import type { SyntheticEvent } from 'react'
import { withFieldNames } from '../../text/row-labels.ts'
import {
  bareSpec,
  type DescribedDiagnosis,
  type Diagnostic,
  type Explanation,
  explanationTitle,
  findPath,
  findSameRewrite,
  findStop,
  formatExplanation,
  formatNumber,
  formatQuantity,
  formatRewrite,
  type FrameSpec,
  isFixTold,
  type Layout,
  listRepairs,
  type OfferedRepair,
  specLabel,
} from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { KipText } from '../../text/kip-text.tsx'
import { Button } from '../../ui/button.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import { useFocusAfter } from '../../ui/use-focus-after.ts'
import { NARROW, useMedia } from '../../ui/use-media.ts'
import { afterRepair, type Headline, needsCard, type NextStep } from './verdict.ts'
import { Causes } from './causes.tsx'
import { FixPreview, offsetText } from './fix-preview.tsx'
import { nameDecoding } from './name-decoding.ts'
import { type FrameRemark, listOtherExplanations, listRemarks } from './remarks.ts'
import { type JudgedFrame, nameReader } from './use-verdicts.ts'
import { applyFix } from './apply-fix.ts'
import './diagnosis-panel.css'

interface ExplanationItemProps {
  readonly explanation: Explanation
  /** All explanations of the frame. */
  readonly all: readonly Explanation[]
  readonly layout: Layout
  /** How the bytes are decoded now. */
  readonly spec: FrameSpec
  readonly onStep: (next: NextStep) => void
}

/** In a pair, the fix takes the place of another version: the response would not match its request. */
const offersAsIs = ({ asIs, rewrite }: Explanation): boolean => asIs && !rewrite

/** One explanation of broken bytes: what it means, and the ways to follow it. */
function ExplanationItem({ explanation, all, layout, spec, onStep }: ExplanationItemProps) {
  const { asIs, problems } = explanation
  const [repair, second] = listRepairs(explanation)
  const isNewRewrite = second?.rewrite && all[findSameRewrite(all, second.rewrite)] === explanation
  const sentence = withFieldNames(formatExplanation(explanation), layout)
  const { bytes } = layout
  return (
    <li>
      <div className="explanation-text">
        <b>{explanationTitle(explanation)}</b>
        <p>{sentence}</p>
        <Phrase as="small">
          {specLabel(explanation)}
          {problems.length === 0 ? ', decodes to the last byte' : `, ${String(problems.length)} problems remain`}
          {!asIs && repair ? ' after the fix' : ''}
        </Phrase>
      </div>
      <div className="explanation-actions">
        {offersAsIs(explanation) && (
          <Button variant="line" onClick={() => onStep({ bytes, spec: bareSpec(explanation) })}>
            {nameDecoding(explanation, spec)}
          </Button>
        )}
        {repair && (
          <Button variant="line" onClick={() => onStep(afterRepair(bytes, repair))}>
            Apply fix
          </Button>
        )}
      </div>
      <div className="explanation-fix">
        {repair && !isFixTold(explanation) && <FixPreview layout={layout} repair={repair} />}
      </div>
      {isNewRewrite && <RewriteOffer repair={second} layout={layout} onStep={onStep} />}
    </li>
  )
}

/** A request's body in its stated version, as the alternative to the fix of its header. */
function RewriteOffer({
  repair,
  layout,
  onStep,
}: Pick<ExplanationItemProps, 'layout' | 'onStep'> & { readonly repair: OfferedRepair }) {
  return (
    <div className="rewrite-offer">
      <p>{formatRewrite(repair.rewrite!)}</p>
      <Button variant="line" onClick={() => onStep(afterRepair(layout.bytes, repair))}>
        {`Rewrite as v${repair.spec.version!}`}
      </Button>
      <details onToggle={revealIfOpen}>
        <summary>What the rewrite changes</summary>
        <FixPreview layout={layout} repair={repair} />
      </details>
    </div>
  )
}

/** The second repair of the verdict's own explanation. The first is Apply fix. */
function TakenRewrite({ frame, onStep }: Pick<ExplanationItemProps, 'onStep'> & { readonly frame: JudgedFrame }) {
  const explanation = frame.verdict.fault?.explanation
  const layout = useDocument(frame.shown.document, (state) => state.layout)
  const [, second] = explanation ? listRepairs(explanation) : []
  return second && <RewriteOffer repair={second} layout={layout} onStep={onStep} />
}

/** In a low window, a fold opens below the end of the pane. */
function revealIfOpen({ currentTarget }: SyntheticEvent<HTMLDetailsElement>): void {
  if (currentTarget.open) currentTarget.scrollIntoView({ block: 'nearest' })
}

const MAX_REMARKS = 30

/** A warning in the form of a cause. The text of a broken rule begins with the title. */
const asCause = ({ title, fault }: Headline): Diagnostic => ({
  title,
  text: fault?.text.replace(title, '') ?? '',
  remedy: fault?.remedy,
  path: fault?.path ?? '',
})

export function DiagnosisPanel({ frame }: { readonly frame: JudgedFrame }) {
  const { shown, verdict, failure, isPending } = frame
  const { level, note, fix } = verdict
  const isPhone = useMedia(NARROW)
  // On a wider screen, the verdict and the inspector tell a warning.
  const causes = shown.mistakes ?? (isPhone && needsCard(verdict) ? [asCause(verdict)] : undefined)
  useFocusAfter('.verdict p')
  const step = (next: NonNullable<typeof fix>): void => applyFix(frame, next)
  return (
    <section className="diagnosis" aria-label="Diagnosis" aria-busy={isPending} data-level={level} tabIndex={0}>
      {causes && (
        <div className="causes-card">
          <Causes shown={shown} mistakes={causes} />
          {isPhone && shown.mistakes && note && <p className="causes-reaction">{note}</p>}
          {isPhone && fix && (
            <Button variant="solid" className="diagnosis-fix" onClick={() => step(fix)}>
              Apply fix
            </Button>
          )}
        </div>
      )}
      <TakenRewrite frame={frame} onStep={step} />
      {failure !== null && <p className="error-note">{`The diagnosis failed: ${failure}`}</p>}
      {!shown.mistakes && <RemarkList frame={frame} />}
      <div className="diagnosis-folds">
        <TakenExplanation frame={frame} onStep={step} />
        {!frame.keepsSpec && <OtherExplanations frame={frame} onStep={step} />}
        {shown.mistakes && !shown.meant && frame.foreign === undefined && (
          <details open={frame.toggleMeant !== undefined}>
            <summary>{`${frame.toggleMeant ? 'How' : 'Show how'} ${nameReader(frame)} reads it`}</summary>
            <Stop frame={frame} />
            <RemarkList frame={frame} />
          </details>
        )}
      </div>
    </section>
  )
}

/** What the verdict's own explanation offers besides Apply fix: the rest of its changes, and reading the bytes as they are. */
function TakenExplanation({ frame, onStep }: Pick<ExplanationItemProps, 'onStep'> & { readonly frame: JudgedFrame }) {
  const explanation = frame.verdict.fault?.explanation
  const { layout, spec } = useDocument(frame.shown.document, (state) => state)
  if (!explanation) return null
  const [repair] = listRepairs(explanation)
  return (
    <>
      {offersAsIs(explanation) && !frame.keepsSpec && (
        <button
          type="button"
          className="diagnosis-as-is"
          onClick={() => onStep({ bytes: layout.bytes, spec: bareSpec(explanation) })}
        >
          {nameDecoding(explanation, spec)}
        </button>
      )}
      {repair && !(frame.verdict.mistakes && isFixTold(explanation)) && (
        <details onToggle={revealIfOpen}>
          <summary>What the fix changes</summary>
          <FixPreview layout={layout} repair={repair} />
        </details>
      )}
    </>
  )
}

/** The explanations and ways to decode that the verdict has not taken. They are folded under the causes. */
function OtherExplanations({ frame, onStep }: Pick<ExplanationItemProps, 'onStep'> & { readonly frame: JudgedFrame }) {
  const { shown, isGuess } = frame
  const state = useDocument(shown.document, (now) => now)
  const { layout } = state
  const others = listOtherExplanations(frame, state)
  const list = others.length > 0 && (
    <ol className="explanation-list">
      {others.map((explanation, i) => (
        <ExplanationItem
          key={`${explanation.code} ${String(i)}`}
          explanation={explanation}
          all={frame.diagnosis?.explanations ?? others}
          layout={layout}
          spec={state.spec}
          onStep={onStep}
        />
      ))}
    </ol>
  )
  if (!shown.mistakes)
    return (
      <div>
        {list}
        {isGuess === true && frame.alternatives}
      </div>
    )
  return (
    list && (
      <details onToggle={revealIfOpen}>
        <summary>{formatQuantity(others.length, 'other explanation')}</summary>
        {list}
        {frame.alternatives}
      </details>
    )
  )
}

/** How far a decoder gets, and its first error. */
function Stop({ frame }: { readonly frame: JudgedFrame }) {
  const { diagnosis, shown } = frame
  const layout = useDocument(shown.document, (state) => state.layout)
  if (!diagnosis) return null
  const stop = diagnosis.breaksAt ?? diagnosis.breaksInRecords
  return (
    <>
      <Progress diagnosis={diagnosis} layout={layout} />
      {stop && (
        <p className="diagnosis-remark">
          First error: <LocationButton frame={frame} path={stop.path} offset={stop.offset} />
        </p>
      )}
    </>
  )
}

function RemarkList({ frame }: { readonly frame: JudgedFrame }) {
  const remarks = listRemarks(
    frame,
    useDocument(frame.shown.document, (state) => state),
  )
  return (
    <>
      {remarks.slice(0, MAX_REMARKS).map(({ text, path, offset }) => (
        <p key={`${path} ${text}`} className="diagnosis-remark">
          <LocationButton frame={frame} path={path} offset={offset} />
          <KipText text={text} />
        </p>
      ))}
      {remarks.length > MAX_REMARKS && <p className="diagnosis-remark">{`and ${remarks.length - MAX_REMARKS} more`}</p>}
    </>
  )
}

/** Says how much of the input decodes. */
function Progress({
  diagnosis: { breaksAt, severity, foreign },
  layout,
}: {
  diagnosis: DescribedDiagnosis
  layout: Layout
}) {
  const total = formatNumber(layout.bytes.length)
  if (foreign) return <p className="diagnosis-verdict">Not Kafka</p>
  // This is the offset at which the grid draws its stop mark.
  const stop = breaksAt ? findStop(layout) : -1
  if (stop === 0) return <p className="diagnosis-verdict">Nothing decodes</p>
  if (stop > 0)
    return (
      <p className="diagnosis-verdict">{`Stops at ${offsetText(stop)}: the first ${formatNumber(stop)} of ${total} bytes decode`}</p>
    )
  const labels: Partial<Record<typeof severity, string>> = {
    error: 'The bytes have an error',
    incomplete: 'Truncated',
    warning: `All ${total} bytes decode, with a warning`,
  }
  return <p className="diagnosis-verdict">{labels[severity] ?? `All ${total} bytes decode`}</p>
}

interface LocationButtonProps extends Omit<FrameRemark, 'text'> {
  readonly frame: JudgedFrame
}

/** An offset and a path, as a button that selects the field there. */
function LocationButton({ frame, path, offset }: LocationButtonProps) {
  const { document } = frame.shown
  const layout = useDocument(document, (state) => state.layout)
  const select = (): void =>
    selectionStore
      .getState()
      .select(document.id, offset === undefined ? path : findPath(layout, path, offset), 'inspector')
  return (
    <button type="button" className="diagnosis-location" translate="no" onClick={select}>
      <code>{offset === undefined ? 'Decompressed:' : offsetText(offset)}</code> {withFieldNames(path, layout)}
    </button>
  )
}
