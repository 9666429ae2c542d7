/** The inspector while nothing is selected. */
import { useMemo } from 'react'
import { flushSync } from 'react-dom'
import type { Layout } from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import { useDocument, type ShownBytes } from '../../document/shown-bytes.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { editSelectedField } from '../editors/type-to-edit.ts'
import { Column, TextColumn } from './column.tsx'
import { describeEncoding, suggestEdit } from './frame-summary.ts'

/** What a page is for. Only an editor suggests an edit, and a list of frames leaves out their encoding too. */
export type PagePurpose = 'editing' | 'decoding' | 'listing'

interface IdleInspectorProps {
  readonly bytes: ShownBytes
  /** Whether there is a selection that these bytes do not have. */
  readonly isMissing: boolean
  readonly purpose: PagePurpose
}

export function IdleInspector({ bytes: { document, meant }, isMissing, purpose }: IdleInspectorProps) {
  const layout = useDocument(document, (state) => meant ?? state.layout)
  const encoding = purpose === 'listing' ? undefined : describeEncoding(layout)
  // The values of a frame as it was meant have no editors.
  const isEditor = purpose === 'editing' && !meant
  return (
    <div className="inspector-brief inspector-idle">
      {encoding !== undefined && (
        <TextColumn title={layout.subject.schema ? 'Encoding of this version' : 'Encoding'} text={encoding} />
      )}
      <Column title={isEditor ? 'Try it' : 'Inspector'}>
        <p>
          <Phrase>{isMissing && 'The selected field is not in these bytes. '}</Phrase>
          {isEditor ? (
            <Invitation documentId={document.id} layout={layout} isShort={isMissing} />
          ) : (
            <Phrase>Select a byte or a field to see its description.</Phrase>
          )}
        </p>
      </Column>
    </div>
  )
}

interface InvitationProps {
  readonly documentId: string
  readonly layout: Layout
  readonly isShort: boolean
}

function Invitation({ documentId, layout, isShort }: InvitationProps) {
  const suggestion = useMemo(() => suggestEdit(layout), [layout])
  if (!suggestion)
    return <Phrase>Select any byte or field to see how it is encoded. You can type over the bytes.</Phrase>
  const select = (): void => {
    flushSync(() => selectionStore.getState().select(documentId, layout.path(suggestion.row), 'inspector', true))
    editSelectedField()
  }
  return (
    <>
      <Phrase>{suggestion.before} </Phrase>
      <button translate="no" type="button" onClick={select}>
        {layout.name(suggestion.row)}
      </button>
      <Phrase>
        {suggestion.after} {!isShort && 'Edit any boxed value, or type over the bytes.'}
      </Phrase>
    </>
  )
}
