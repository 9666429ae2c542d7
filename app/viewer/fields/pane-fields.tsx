/** The Fields view of a pane. */
import { frameParts } from '../../../codec/index.ts'
import { useSelection } from '../../document/selection.ts'
import { useDocument, useShownBytes } from '../../document/shown-bytes.ts'
import { FigureFields } from '../figure/figure-fields.tsx'

export function PaneFields() {
  const { document } = useShownBytes()
  const layout = useDocument(document, (state) => state.layout)
  const select = useSelection((state) => state.select)
  const chosen = useSelection(({ selected }) => (selected?.document === document.id ? selected.path : undefined))
  return (
    <FigureFields
      {...{ layout, document, chosen }}
      parts={frameParts(layout)}
      hrefOf={() => '#'}
      choose={(path) => path !== undefined && select(document.id, path, 'tree')}
    />
  )
}
