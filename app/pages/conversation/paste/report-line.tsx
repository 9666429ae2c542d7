/** The line that says what a frame reports. Each value selects its field. It loads on first use. */
import { useMemo } from 'react'
import {
  describeReport,
  type FrameReport,
  labelFrame,
  type LabelPart,
  specLabel,
  stateReport,
} from '../../../../codec/index.ts'
import type { ByteDocument } from '../../../document/byte-document.ts'
import { selectionStore, useSelection } from '../../../document/selection.ts'
import { Phrase } from '../../../ui/phrase.tsx'
import { useAnnouncement } from './use-announcement.ts'

export interface ReportLineProps {
  readonly document: ByteDocument
  /** If it is empty, the line is the frame's label. */
  readonly report: FrameReport
  readonly place: 'heading' | 'verdict'
  readonly lacksRecords: boolean
}

type PartProps = LabelPart & Pick<ReportLineProps, 'document' | 'report'>

const select = ({ id }: ByteDocument, path: string): void => selectionStore.getState().select(id, path, 'inspector')

const joinParts = (parts: readonly LabelPart[]): string => parts.map(({ text }) => text).join('')

/** -1 if none of the rows is selected. */
const useSelectedIndex = ({ id }: ByteDocument, { layout }: FrameReport, rows: readonly number[]): number =>
  useSelection(({ selected }) => (selected?.document === id ? rows.indexOf(layout.row(selected.path)) : -1))

/** The line names one error and its subject. Beside a position, that must be the selected one. */
const beginAtError = (report: FrameReport, index: number): FrameReport => ({
  ...report,
  errors: [...report.errors.slice(index), ...report.errors.slice(0, index)],
})

export function ReportLine({ document, report, place, lacksRecords }: ReportLineProps) {
  const current = useSelectedIndex(
    document,
    report,
    report.errors.map(({ row }) => row),
  )
  const shown = useMemo(() => beginAtError(report, Math.max(current, 0)), [report, current])
  const unusual = useMemo(() => describeReport(shown), [shown])
  const isUnusual = unusual.length > 0
  const isSentence = isUnusual && place === 'verdict'
  const parts = useMemo(() => {
    if (!isUnusual) return labelFrame(shown.layout, lacksRecords)
    return isSentence ? stateReport(shown) : unusual
  }, [shown, unusual, isUnusual, isSentence, lacksRecords])
  const name = specLabel(document.store.getState().spec)
  useAnnouncement(document, isUnusual ? joinParts(stateReport(report, name)) : undefined)
  if (parts.length === 0) return null
  return (
    <span
      className={isSentence ? 'frame-report' : 'frame-report is-set-apart'}
      translate={isSentence ? undefined : 'no'}
      title={joinParts(parts)}
    >
      {parts.map((part, i) => (
        <Part key={i} {...part} document={document} report={report} />
      ))}
    </span>
  )
}

/**
 * Only what is unusual is a tab stop: a label can have a dozen values, and the tree has them all. Those are inline text, so that
 * the line's ellipsis can fall inside one.
 */
function Part({ kind, text, path, document, report }: PartProps) {
  if (path === undefined) return <Phrase>{text}</Phrase>
  const word = text.trimEnd()
  const isButton = kind === 'error' || kind === 'routine'
  return (
    <>
      {isButton ? (
        <Stepper document={document} report={report} path={path} text={word} kind={kind} />
      ) : (
        <span translate="no" role="button" tabIndex={-1} onClick={() => select(document, path)}>
          {word}
        </span>
      )}
      <Phrase>{text.slice(word.length)}</Phrase>
    </>
  )
}

/** An error, or the count of under-replicated partitions, leads to the first, and from each of them to the next. */
function Stepper({ kind, text, path, document, report }: PartProps & { readonly path: string }) {
  const { layout, errors, underReplicated } = report
  const own = layout.row(path)
  const rows = [errors.map(({ row }) => row), underReplicated].find((all) => all.includes(own)) ?? [own]
  const current = useSelectedIndex(document, report, rows)
  const step = (): void => select(document, layout.path(rows[(current + 1) % rows.length]!))
  return (
    <button type="button" className={kind === 'error' ? 'is-failure' : undefined} translate="no" onClick={step}>
      {text}
      {rows.length > 1 && current >= 0 && <span aria-hidden data-position={`${current + 1}/${rows.length}`} />}
    </button>
  )
}
