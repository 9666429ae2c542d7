/** The inspector while nothing is selected. */
import { useMemo } from 'react'
import { flushSync } from 'react-dom'
import { selectionStore } from '../../document/selection.ts'
import { useDocument, type ShownBytes } from '../../document/shown-bytes.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { editSelectedField } from '../editors/type-to-edit.ts'
import { Column, TextColumn } from './column.tsx'
import { describeEncoding, suggestEdit } from './frame-summary.ts'

interface IdleInspectorProps {
  readonly bytes: ShownBytes
  /** Whether there is a selection that these bytes do not have. */
  readonly isMissing: boolean
}

export function IdleInspector({ bytes: { document, meant }, isMissing }: IdleInspectorProps) {
  const layout = useDocument(document, (state) => meant ?? state.layout)
  const [encoding, suggestion] = useMemo(() => [describeEncoding(layout), suggestEdit(layout)] as const, [layout])
  const select = (row: number): void => {
    flushSync(() => selectionStore.getState().select(document.id, layout.path(row), 'inspector', true))
    editSelectedField()
  }
  return (
    <div className="inspector-brief inspector-idle">
      {encoding !== undefined && (
        <TextColumn title={layout.subject.schema ? 'Encoding of this version' : 'Encoding'} text={encoding} />
      )}
      <Column title="Try it">
        <p>
          <Phrase>{isMissing && 'The selected field is not in these bytes. '}</Phrase>
          {meant ? (
            <Phrase>Apply the fix, then copy the corrected bytes.</Phrase>
          ) : suggestion ? (
            <>
              <Phrase>{suggestion.before} </Phrase>
              <button translate="no" type="button" onClick={() => select(suggestion.row)}>
                {layout.name(suggestion.row)}
              </button>
              <Phrase>
                {suggestion.after} {!isMissing && 'Edit any boxed value, or type over the bytes.'}
              </Phrase>
            </>
          ) : (
            <Phrase>Select any byte or field to see how it is encoded. You can type over the bytes.</Phrase>
          )}
        </p>
      </Column>
    </div>
  )
}
