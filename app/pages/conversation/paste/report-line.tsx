/** The line that says what a pasted frame reports. Each value selects its field. It loads after the first paste. */
import { useMemo } from 'react'
import {
  describeErrors,
  labelFrame,
  type LabelPart,
  type Layout,
  type ReportedError,
  reportErrors,
  specLabel,
} from '../../../../codec/index.ts'
import type { ByteDocument } from '../../../document/byte-document.ts'
import { selectionStore } from '../../../document/selection.ts'
import { Phrase } from '../../../ui/phrase.tsx'
import { useAnnouncement } from './use-announcement.ts'

export interface ReportLineProps {
  readonly document: ByteDocument
  readonly layout: Layout
  /** Without any, the line is the frame's label. */
  readonly errors: readonly ReportedError[]
  readonly place: 'heading' | 'verdict'
  readonly lacksRecords: boolean
}

const joinParts = (parts: readonly LabelPart[]): string => parts.map(({ text }) => text).join('')

export function ReportLine({ document, layout, errors, place, lacksRecords }: ReportLineProps) {
  const hasErrors = errors.length > 0
  const isSentence = hasErrors && place === 'verdict'
  const parts = useMemo(() => {
    if (!hasErrors) return labelFrame(layout, lacksRecords)
    return isSentence ? reportErrors(layout, errors) : describeErrors(layout, errors)
  }, [layout, errors, hasErrors, isSentence, lacksRecords])
  const name = specLabel(document.store.getState().spec)
  useAnnouncement(document, hasErrors ? joinParts(reportErrors(layout, errors, name)) : undefined)
  if (parts.length === 0) return null
  return (
    <span
      className={isSentence ? 'frame-report' : 'frame-report is-set-apart'}
      translate={isSentence ? undefined : 'no'}
      title={joinParts(parts)}
    >
      {parts.map((part, i) => (
        <Part key={i} {...part} document={document} />
      ))}
    </span>
  )
}

/**
 * Only an error is a tab stop: a label can have a dozen values, and the tree has them all. Those are inline text, so that
 * the line's ellipsis can fall inside one.
 */
function Part({ kind, text, path, document }: LabelPart & Pick<ReportLineProps, 'document'>) {
  if (path === undefined) return <Phrase>{text}</Phrase>
  const word = text.trimEnd()
  const select = (): void => selectionStore.getState().select(document.id, path, 'inspector')
  return (
    <>
      {kind === 'error' || kind === 'routine' ? (
        <button type="button" className={kind === 'error' ? 'is-failure' : undefined} translate="no" onClick={select}>
          {word}
        </button>
      ) : (
        <span translate="no" role="button" tabIndex={-1} onClick={select}>
          {word}
        </span>
      )}
      <Phrase>{text.slice(word.length)}</Phrase>
    </>
  )
}
