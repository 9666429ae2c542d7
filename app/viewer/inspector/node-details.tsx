/** The other columns of the inspector: how the bytes become the value, which versions have the field, and what it means. */
import { secretsIn, type Layout } from '../../../codec/index.ts'
import { useView } from '../../ui/view-store.ts'
import { prefixRow } from '../grid/leaves.ts'
import { derivation, type Step } from './derivation.ts'
import { NodeMeaning } from './node-meaning.tsx'
import { NodeVersions } from './node-versions.tsx'

interface NodeProps {
  readonly layout: Layout
  readonly row: number
}

/** The columns; those with nothing to say are left out. */
export function NodeDetails(props: NodeProps) {
  const secretsShown = useView((view) => view.secretsShown)
  const masked = !secretsShown && secretsIn(props.layout, props.row).length > 0
  return (
    <>
      <Derivation {...props} masked={masked} />
      <NodeMeaning {...props} masked={masked} />
      <NodeVersions {...props} />
    </>
  )
}

function Derivation({ layout, row, masked }: NodeProps & { readonly masked: boolean }) {
  const prefix = prefixRow(layout, row)
  const own = derivation(layout, row, masked).steps
  // The steps of the length say the same as the first one of its content.
  const steps =
    prefix < 0 ? own : [...derivation(layout, prefix).steps, ...own.filter(({ about }) => about !== 'Length')]
  if (steps.length === 0) return null
  const whole = ['none', 'struct'].includes(layout.shape(row).code)
  return (
    <section className="node-steps">
      <h3 className="visually-hidden">{whole ? 'Parts' : 'Encoding'}</h3>
      <StepList steps={steps} />
    </section>
  )
}

export function StepList({ steps }: { readonly steps: readonly Step[] }) {
  return (
    <ol>
      {steps.map(({ about, text }, i) => (
        <li key={i}>
          <b>{about}</b> {text}{' '}
        </li>
      ))}
    </ol>
  )
}
