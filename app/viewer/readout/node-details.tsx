/** The other columns of the readout: how the bytes become the value, which versions have the field, and what it means. */
import { secretsIn, type Layout } from '../../../codec/index.ts'
import { useView } from '../../ui/view-store.ts'
import { derivation } from './derivation.ts'
import { NodeMeaning } from './node-meaning.tsx'
import { NodeVersions } from './node-versions.tsx'

interface NodeProps {
  readonly layout: Layout
  readonly row: number
}

/** The columns; those with nothing to say are left out. */
export function NodeDetails({ isExpanded = true, ...props }: NodeProps & { readonly isExpanded?: boolean }) {
  const secretsShown = useView((view) => view.secretsShown)
  const masked = !secretsShown && secretsIn(props.layout, props.row).length > 0
  return (
    <>
      <Derivation {...props} masked={masked} />
      <NodeMeaning {...props} masked={masked} isExpanded={isExpanded} />
      {isExpanded && <NodeVersions {...props} />}
    </>
  )
}

function Derivation({ layout, row, masked }: NodeProps & { readonly masked: boolean }) {
  const { steps } = derivation(layout, row, masked)
  if (steps.length === 0) return null
  const whole = ['none', 'struct'].includes(layout.shape(row).code)
  return (
    <section className="node-steps">
      <h3 className="visually-hidden">{whole ? 'Parts' : 'Encoding'}</h3>
      <ol>
        {steps.map(({ about, text }, i) => (
          <li key={i}>
            <b>{about}</b> {text}{' '}
          </li>
        ))}
      </ol>
    </section>
  )
}
