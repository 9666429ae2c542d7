/** The fields of a frame like a text with its translation between the lines: name, bytes and value of each. */
import { useMemo, useState } from 'react'
import { hexPairs, labelValue, secretsIn, type FramePart, type Layout, type Range } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { editKind } from '../editors/edit-kind.ts'
import { NodeDetails } from '../readout/node-details.tsx'
import { FigureEditor } from './figure-editor.tsx'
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
  /** The secret bytes, if the layout does not know them all. */
  readonly secrets?: readonly Range[]
  /** Makes the fields editable; `layout` is its current one. */
  readonly document?: ByteDocument
}

/** A value has no part while it is empty or shown as nested fields, but must keep its editor. */
function restoreParts(layout: Layout, parts: readonly FramePart[], initial: readonly FramePart[]): FramePart[] {
  const missing = initial.flatMap((part) => {
    const row = layout.row(part.path)
    if (row < 0 || parts.some(({ path }) => path === part.path) || editKind(layout.shape(row), part.path) === null)
      return []
    const start = layout.start(row)
    return [{ ...part, row, start, content: start, end: layout.end(row), value: labelValue(layout, row).text }]
  })
  return [...missing, ...parts].sort((a, b) => a.start - b.start)
}

/** A part can also stand for several fields. */
const isEditable = (layout: Layout, { row, path, end }: FramePart): boolean =>
  end === layout.end(row) && editKind(layout.shape(row), path) !== null

export function FieldBytes({
  layout,
  part,
  secrets,
}: Required<Pick<FigureFieldsProps, 'layout' | 'secrets'>> & { readonly part: FramePart }) {
  const shownHex = (start: number, end: number): string =>
    hexPairs(layout.bytes, secrets, start, Math.min(end, start + MOST_BYTES)).join(' ') +
    (end > start + MOST_BYTES ? ' …' : '')
  const { start, content, end } = part
  return (
    <code>
      {content > start && <u>{shownHex(start, content)}</u>}
      {end > content && <span>{shownHex(content, end)}</span>}
    </code>
  )
}

/** A click on a field explains it. Passwords and tokens are asterisks. */
export function FigureFields({ layout, document, hrefOf, chosen, choose, ...given }: FigureFieldsProps) {
  const [initial] = useState(given.parts)
  const parts = document ? restoreParts(layout, given.parts, initial) : given.parts
  // An address can also name an element that is not shown.
  const isHere = parts.some(({ path }) => chosen === path || chosen?.startsWith(`${path}[`))
  const row = chosen !== undefined && isHere ? layout.row(chosen) : -1
  const secrets = useMemo(() => given.secrets ?? secretsIn(layout), [given.secrets, layout])
  return (
    <>
      <ul className="fields">
        {parts.map((part) => {
          const { path, name, region, value } = part
          const hasEditor = document !== undefined && isEditable(layout, part)
          return (
            <li key={`${path} ${name}`} data-region={region} data-editable={hasEditor || undefined}>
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
                <FieldBytes {...{ layout, part, secrets }} />
                <span className="field-value">{value}</span>
              </a>
              {hasEditor && path === chosen && <FigureEditor document={document} path={path} label={name} />}
            </li>
          )
        })}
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
