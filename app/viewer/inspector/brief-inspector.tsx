/** The inspector's three columns for a field: its bytes, its encoding, and its meaning or what its edit changed. */
import { labelType, secretsIn } from '../../../codec/index.ts'
import type { Fault } from '../../document/shown-bytes.ts'
import { useView } from '../../ui/view-store.ts'
import { Column, FaultChange, FaultColumns, SideEffectsColumn } from './column.tsx'
import { NodePlace, ShortCrumbs, type InspectedNode } from './crumbs.tsx'
import { derivation } from './derivation.ts'
import { describeLength } from './describe-length.ts'
import { NodeBytes } from './node-bytes.tsx'
import { StepList } from './node-details.tsx'
import { MeaningText, useMeaning } from './node-meaning.tsx'
import type { SideEffect } from './side-effects.ts'

export interface InspectorContent extends InspectedNode {
  /** Whether the node is under the pointer, and not the selected one. */
  readonly isPreview: boolean
  /** Why the node is selected although nobody chose it. */
  readonly note: string | undefined
  readonly fault: Fault | undefined
  readonly effects: readonly SideEffect[]
}

export function BriefInspector({ isPreview, note, fault, effects, ...node }: InspectorContent) {
  const { layout, row } = node
  const secretsShown = useView((view) => view.secretsShown)
  const masked = !secretsShown && secretsIn(layout, row).length > 0
  const place = (
    <>
      <ShortCrumbs {...node} /> <NodePlace layout={layout} row={row} /> {isPreview && <span>Preview</span>}
    </>
  )
  return (
    <div className="inspector inspector-brief" data-open="false" data-region={layout.shape(row).region}>
      <Column title={place} className="inspector-field">
        {fault?.change ? <FaultChange {...fault.change} /> : <NodeBytes layout={layout} row={row} isExpanded={false} />}
      </Column>
      {fault ? <FaultColumns fault={fault} /> : <Encoding {...node} masked={masked} />}
      {!fault && effects.length > 0 && <SideEffectsColumn effects={effects} />}
      {!fault && effects.length === 0 && <Description {...node} masked={masked} note={note} />}
    </div>
  )
}

interface MaskedNode extends InspectedNode {
  readonly masked: boolean
}

function Encoding({ layout, row, masked }: MaskedNode) {
  const shape = layout.shape(row)
  const sentences = describeLength(layout, row, masked)
  const { steps } = sentences === undefined ? derivation(layout, row, masked) : { steps: [] }
  const type = labelType(shape)
  const title = (
    <>
      {['none', 'struct'].includes(shape.code) ? 'Parts' : 'Encoding'}{' '}
      {type !== '' && <code className="node-type">{type}</code>}
    </>
  )
  const length = steps.reduce((sum, { about, text }) => sum + about.length + text.length + 4, sentences?.length ?? 0)
  return (
    <Column title={title} length={length - 10} className="node-steps">
      {sentences === undefined ? (
        <StepList steps={steps} />
      ) : (
        <p>{sentences.split('`').map((part, i) => (i % 2 === 0 ? part : <code key={i}>{part}</code>))}</p>
      )}
    </Column>
  )
}

function Description({ layout, row, masked, note }: MaskedNode & Pick<InspectorContent, 'note'>) {
  const meaning = useMeaning(layout, row, masked)
  const { description, value } = meaning
  if (note !== undefined)
    return (
      <Column title="Note" length={note.length}>
        <p className="inspector-note">{note}</p>
      </Column>
    )
  if (description === undefined && value === undefined) return null
  const length = [description, value?.name, value?.about].join(' ').length
  return (
    <Column title="Description" length={length} className="node-meaning">
      <MeaningText {...meaning} />
    </Column>
  )
}
