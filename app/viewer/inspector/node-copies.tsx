/** Buttons that copy a row's path, its value, or its bytes as hexadecimal. */
import type { Layout } from '../../../codec/index.ts'
import { useView } from '../../ui/view-store.ts'
import { rowCopies } from '../copy/copy-row.ts'

export function NodeCopies({ layout, row }: { readonly layout: Layout; readonly row: number }) {
  const secretsShown = useView((view) => view.secretsShown)
  return (
    <p className="node-copies">
      Copy{' '}
      {rowCopies(layout, row, secretsShown).map(({ name, copy }) => (
        <button key={name} type="button" aria-label={`Copy the ${name}`} onClick={copy}>
          {name}
        </button>
      ))}
    </p>
  )
}
