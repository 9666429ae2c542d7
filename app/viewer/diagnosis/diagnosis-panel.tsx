/** The panel of a frame's diagnosis: its causes, what else a decoder finds, and the other explanations. */
import { type SyntheticEvent, useMemo } from 'react'
import { withRowLabels } from '../../text/row-labels.ts'
import {
  bareSpec,
  decodeAs,
  type Explanation,
  explanationTitle,
  findStop,
  formatExplanation,
  formatNumber,
  plural,
  hexDigits,
  hexText,
  type Layout,
  listRepairs,
  type OfferedRepair,
  type PlacedSplice,
  placeSplices,
  type Range,
  secretsIn,
  specLabel,
} from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import { type Mistake, useDocument } from '../../document/shown-bytes.ts'
import { KipText } from '../../text/kip-text.tsx'
import { Button } from '../../ui/button.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import { useFocusAfter } from '../../ui/use-focus-after.ts'
import { NARROW, useMedia } from '../../ui/use-media.ts'
import type { WorkerDiagnosis } from '../../workers/paste-types.ts'
import { afterRepair, type FrameVerdict, needsCard, type NextStep } from './verdict.ts'
import { Causes } from './causes.tsx'
import { findPath } from './mistakes.ts'
import { type FrameRemark, listOtherExplanations, listRemarks } from './remarks.ts'
import { useView } from '../../ui/view-store.ts'
import { type JudgedFrame, nameReader } from './use-verdicts.ts'
import { applyFix } from './verdict-slot.tsx'
import './diagnosis-panel.css'

/** Bytes shown on each side of a change. */
const CONTEXT_BYTES = 3
const MAX_CHANGES = 12
const MAX_CHANGE_BYTES = 16

interface FixPreviewProps {
  readonly layout: Layout
  readonly repair: OfferedRepair
}

/** The bytes that a fix would change, old and new, with their offsets and the bytes around them. */
function FixPreview({ layout, repair: { fix, rewrite } }: FixPreviewProps) {
  const { bytes } = layout
  const secretsShown = useView((view) => view.secretsShown)
  const secrets = secretsShown ? [] : secretsIn(layout)
  const old = (start: number, end: number): string => hiddenHex(bytes.subarray(start, end), secrets, start)
  const changes = placeSplices(fix.changes)
  // The fields of a response in another version are misread, so its changes are named after the result.
  const rewritten = useMemo(() => rewrite && decodeAs(rewrite.bytes, rewrite.spec), [rewrite])
  const nameChange = ({ change, after }: PlacedSplice): string => {
    if (!rewritten) return nameAt(layout, change.start)
    return change.bytes.length > 0 ? nameAt(rewritten, after.start) : ''
  }
  return (
    <div className="fix">
      <ol>
        {changes.slice(0, MAX_CHANGES).map((placed, i) => {
          const { start, end, bytes: now, secrets: hidden = [] } = placed.change
          const before = old(start, end)
          const after = hiddenHex(now, secretsShown ? [] : hidden)
          return (
            <li key={i}>
              <code className="fix-at">{offsetText(start)}</code>
              <code className="fix-bytes">
                {start > 0 && <span>{old(Math.max(0, start - CONTEXT_BYTES), start)}</span>}
                {end > start && <del aria-label={`old ${before}`}>{before}</del>}
                {now.length > 0 && <ins aria-label={`new ${after}`}>{after}</ins>}
                <span>{old(end, Math.min(bytes.length, end + CONTEXT_BYTES))}</span>
              </code>
              <span className="fix-name" translate="no">
                {nameChange(placed)}
              </span>
            </li>
          )
        })}
        {changes.length > MAX_CHANGES && <li>{`and ${changes.length - MAX_CHANGES} more changes`}</li>}
      </ol>
    </div>
  )
}

/** `07 ** 72`: bytes in hexadecimal, without those of secrets. `from` is the offset of the first one. */
const hiddenHex = (bytes: Uint8Array, secrets: readonly Range[], from = 0): string =>
  hexText(bytes, MAX_CHANGE_BYTES)
    .split(' ')
    .map((pair, i) => (secrets.some(({ start, end }) => from + i >= start && from + i < end) ? '**' : pair))
    .join(' ')

/** `0x0068`. */
const offsetText = (offset: number): string => `0x${hexDigits(offset)}`

function nameAt(layout: Layout, offset: number): string {
  const row = layout.at(Math.min(offset, layout.bytes.length - 1))
  return row < 0 || layout.shape(row).role === 'undecoded' ? '' : layout.name(row)
}

interface ExplanationItemProps {
  readonly explanation: Explanation
  readonly layout: Layout
  readonly onStep: (next: NextStep) => void
}

/** In a pair, the fix takes the place of another version: the response would not match its request. */
const offersAsIs = ({ asIs, rewrite }: Explanation): boolean => asIs && !rewrite

/** One explanation of broken bytes: what it means, and the ways to follow it. */
function ExplanationItem({ explanation, layout, onStep }: ExplanationItemProps) {
  const { asIs, problems } = explanation
  const [repair] = listRepairs(explanation)
  const sentence = withRowLabels(formatExplanation(explanation))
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
            Decode this way
          </Button>
        )}
        {repair && (
          <Button variant="line" onClick={() => onStep(afterRepair(bytes, repair))}>
            Apply fix
          </Button>
        )}
      </div>
      <div className="explanation-fix">{repair && <FixPreview layout={layout} repair={repair} />}</div>
    </li>
  )
}

/** In a low window, a fold opens below the end of the panel's own scroll box. */
function revealIfOpen({ currentTarget }: SyntheticEvent<HTMLDetailsElement>): void {
  if (currentTarget.open) currentTarget.scrollIntoView({ block: 'nearest' })
}

const MAX_REMARKS = 30

/** A warning in the form of a cause. The text of a broken rule begins with the title. */
const asCause = ({ title, fault }: FrameVerdict): Mistake => ({
  title: title.replace(/\.$/, ''),
  text: fault?.cause.replace(title, '') ?? '',
  remedy: fault?.fix,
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
  const { explanation, mistakes = [] } = frame.verdict
  const layout = useDocument(frame.shown.document, (state) => state.layout)
  if (!explanation) return null
  const [repair] = listRepairs(explanation)
  // The causes give the new size in words.
  const isTold = ({ start, end }: Range): boolean =>
    (start === 0 && end === 4) || mistakes.some(({ range, replacement }) => replacement && range?.start === start)
  return (
    <>
      {offersAsIs(explanation) && !frame.keepsSpec && (
        <button
          type="button"
          className="diagnosis-as-is"
          onClick={() => onStep({ bytes: layout.bytes, spec: bareSpec(explanation) })}
        >
          Decode this way, without a fix
        </button>
      )}
      {repair && !repair.fix.changes.every(isTold) && (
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
          layout={layout}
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
        <summary>{plural(others.length, 'other explanation')}</summary>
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
  diagnosis: WorkerDiagnosis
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
  const { id, store } = frame.shown.document
  const select = (): void =>
    selectionStore
      .getState()
      .select(id, offset === undefined ? path : findPath(store.getState().layout, path, offset), 'inspector')
  return (
    <button type="button" className="diagnosis-location" translate="no" onClick={select}>
      <code>{offset === undefined ? 'Decompressed:' : offsetText(offset)}</code> {withRowLabels(path)}
    </button>
  )
}
