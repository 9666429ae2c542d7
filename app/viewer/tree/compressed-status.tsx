/** In a compressed row: its size on the wire and uncompressed, or the way to decompress it. */
import type { ReactElement } from 'react'
import type { Layout } from '../../../codec/index.ts'
import { isOverLimit } from '../../document/opened-rows.ts'
import { FIX_TO_OPEN, useDocument } from '../../document/shown-bytes.ts'
import { describeSizes } from '../../text/compressed-sizes.ts'
import { useTreeCommands } from './tree-commands.ts'

/** The limit that the user can choose if the codec's default is too low. */
const MAX_CONTENT_BYTES = 256 << 20

interface CompressedStatusProps {
  readonly layout: Layout
  readonly row: number
}

export function CompressedStatus({ layout, row }: CompressedStatusProps) {
  const {
    bytes: { document },
    keepFocus,
  } = useTreeCommands()
  const path = layout.path(row)
  const opened = useDocument(document, (state) => state.opened.find((one) => one.path === path))
  // The records of a very large batch are opened in the same way.
  const isPlain = layout.shape(row).type === 'uncompressed'
  const button = (label: string, run: () => unknown): ReactElement => (
    <button
      type="button"
      className="editor-button"
      onClick={(event) => {
        keepFocus(event)
        run()
      }}
    >
      {label}
    </button>
  )
  const describe = (): ReactElement | false => {
    if (!opened && layout.subject.fixed) return <span>{FIX_TO_OPEN}</span>
    if (!opened) return button(isPlain ? 'Show records' : 'Decompress', () => document.open(path))
    if (opened.failed !== null)
      return (
        <>
          {button('Retry', () => document.open(path))}
          <span className="row-problem" role="alert" title={opened.failed}>
            {opened.failed}
          </span>
        </>
      )
    if (opened.layout === null || (opened.opening && opened.limit === MAX_CONTENT_BYTES))
      return (
        <>
          <progress aria-label="Decompressing" />
          {button('Cancel', () => document.close(path))}
        </>
      )
    if (opened.limit === undefined && isOverLimit(opened.layout))
      return button('Read up to 256 MiB', () => document.open(path, MAX_CONTENT_BYTES))
    return !isPlain && <span className="row-sizes">{` ${describeSizes(layout, row, opened.layout)}`}</span>
  }
  return <span className="row-status">{describe()}</span>
}
