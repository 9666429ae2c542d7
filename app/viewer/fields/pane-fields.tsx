/** The Fields view of a whole frame, with the page's selection. */
import { useEffect, useMemo, type ComponentProps } from 'react'
import type { Layout } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { selectionStore, useSelection } from '../../document/selection.ts'
import { layoutWith, shownLayouts, useDocument, useShownBytes } from '../../document/shown-bytes.ts'
import { useView } from '../../ui/view-store.ts'
import { frameLines, isEditedWhole } from './field-lines.ts'
import { FieldsView } from './fields-view.tsx'

type FrameFields = Pick<ComponentProps<typeof FieldsView>, 'document' | 'lines' | 'selected' | 'onSelect'>

export function useFrameFields(document: ByteDocument, meant?: Layout): FrameFields {
  const layout = useDocument(document, (state) => shownLayouts(state, meant).layout)
  const opened = useDocument(document, (state) => state.opened)
  const selected = useSelection(({ selected }) => (selected?.document === document.id ? selected.path : undefined))
  // The lines depend on the selection only if it collapses a key or value into one cell.
  const whole = useDocument(document, (state) => {
    const inner = layoutWith(shownLayouts(state, meant), selected ?? '')
    return selected !== undefined && isEditedWhole(inner, inner.row(selected)) ? selected : undefined
  })
  const lines = useMemo(() => frameLines({ layout, opened }, whole), [layout, opened, whole])
  useEffect(() => void document.openSmall(), [document, layout])
  const onSelect = (path: string | undefined): void => {
    const { select, clear } = selectionStore.getState()
    if (path === undefined) clear()
    else select(document.id, path, 'fields')
  }
  return { document, lines, selected, onSelect }
}

export function PaneFields() {
  const { document, title, meant } = useShownBytes()
  const showsSecrets = useView((view) => view.secretsShown)
  return (
    <FieldsView
      {...useFrameFields(document, meant)}
      label={`${title} fields`}
      scrolls
      hasPageUndo
      isReadOnly={meant !== undefined}
      showsSecrets={showsSecrets}
    />
  )
}
