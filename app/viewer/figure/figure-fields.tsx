/** The fields of a frame like a text with its translation between the lines: name, bytes and value of each. */
import { useMemo } from 'react'
import { hexPairs, secretsIn, type FramePart, type Layout } from '../../../codec/index.ts'
import { NodeDetails } from '../readout/node-details.tsx'
import '../readout/readout.css'
import './figure-fields.css'

/** Bytes that are shown of a field. */
const MOST_BYTES = 32

/** The fields of a page that have an address, and the one that it names. */
export interface FieldPlaces {
  readonly hrefOf: (path: string) => string
  /** The path of the field that is explained. */
  readonly chosen: string | undefined
  readonly choose: (path: string | undefined) => void
}

interface FigureFieldsProps extends FieldPlaces {
  readonly layout: Layout
  readonly parts: readonly FramePart[]
}

/** A click on a field explains it. Passwords and tokens are asterisks. */
export function FigureFields({ layout, parts, hrefOf, chosen, choose }: FigureFieldsProps) {
  // An address can also name an element that is not shown.
  const isHere = parts.some(({ path }) => chosen === path || chosen?.startsWith(`${path}[`))
  const row = chosen !== undefined && isHere ? layout.row(chosen) : -1
  const secrets = useMemo(() => secretsIn(layout), [layout])
  const shownHex = (start: number, end: number): string =>
    hexPairs(layout.bytes, secrets, start, Math.min(end, start + MOST_BYTES)).join(' ') +
    (end > start + MOST_BYTES ? ' …' : '')
  return (
    <>
      <ul className="fields">
        {parts.map(({ row, path, name, region, start, content, end, value }) => (
          <li key={row} data-region={region}>
            <a
              href={hrefOf(path)}
              aria-expanded={path === chosen}
              onClick={(event) => {
                if (event.ctrlKey || event.metaKey || event.shiftKey) return
                event.preventDefault()
                choose(path === chosen ? undefined : path)
              }}
            >
              <span className="field-name">{name}</span>
              <code>
                {content > start && <u>{shownHex(start, content)}</u>}
                {end > content && <span>{shownHex(content, end)}</span>}
              </code>
              <span className="field-value">{value}</span>
            </a>
          </li>
        ))}
      </ul>
      {row >= 0 && <FieldDetails layout={layout} row={row} />}
    </>
  )
}

/** How the bytes of a field become its value, since when it exists, and what it is for. */
function FieldDetails({ layout, row }: { readonly layout: Layout; readonly row: number }) {
  return (
    <div className="field-details" data-region={layout.shape(row).region} role="region" aria-label="About this field">
      <p className="mono">
        {layout.path(row)} <span>{layout.shape(row).type}</span>
      </p>
      <div className="readout-columns">
        <NodeDetails layout={layout} row={row} />
      </div>
    </div>
  )
}
