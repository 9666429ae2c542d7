/** The "Read as" selector for nested formats. It is a native select, because the list is long. */
import { useState } from 'react'
import type { Layout } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { translateMode } from '../../text/translate-mode.ts'
import { chooseFormat, type FormatGroup, formatGroups, labelOf, readableKind } from './formats.ts'
import './read-as.css'

interface ReadAsProps {
  readonly layout: Layout
  readonly document: ByteDocument
  readonly row: number
  /** Whether the select is a stop of the tab key; those in a tree are not. */
  readonly stop?: boolean
}

/** The choice for one row. `Automatic` resets it, and `Bytes` keeps the row undecoded. */
export function ReadAs({ layout, document, row, stop = false }: ReadAsProps) {
  const path = layout.path(row)
  const formats = useDocument(document, (state) => state.formats)
  const chosen = formats.get(path) ?? ''
  const kind = readableKind(layout, row)
  const [groups, setGroups] = useState<readonly FormatGroup[]>([])
  if (kind === null) return null
  // Formats are tried when the user opens the list, not for every row that is selected.
  const fill = (): void => setGroups(formatGroups(layout, row))
  const known = groups.some(({ formats }) => formats.some(({ name }) => name === chosen))
  return (
    <span className="read-as">
      <select
        aria-label={`Read ${layout.name(row)} as`}
        tabIndex={stop ? 0 : -1}
        value={chosen}
        onFocus={fill}
        onPointerDown={fill}
        onClick={(event) => event.stopPropagation()}
        onChange={(event) => chooseFormat(document, path, event.target.value)}
      >
        <option value="">{chosen === '' ? 'Read as' : 'Automatic'}</option>
        {kind === 'bytes' && <option value="bytes">Bytes</option>}
        {!known && chosen !== '' && chosen !== 'bytes' && <option value={chosen}>{labelOf(chosen)}</option>}
        {groups.map((group) => (
          <optgroup key={group.name} label={group.name}>
            {group.formats.map(({ name, label }) => (
              <option key={name} value={name} translate={translateMode(label)}>
                {label}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
    </span>
  )
}
