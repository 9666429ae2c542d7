/** A link that opens frames where their bytes can be changed. */
import { hexEncode, type Side } from '../../../codec/index.ts'
import { NO_FORMATS, type DocumentSource, toSource } from '../../document/source.ts'
import { isWholeFrame, openExchange } from './open-exchange.ts'

/** With its edits, which stay edits in the editor. */
type ReadFrame = Pick<DocumentSource, 'bytes' | 'spec'> & Partial<DocumentSource>

interface OpenLinkProps {
  readonly request: ReadFrame | undefined
  readonly response?: ReadFrame | undefined
  /** The frame that is shown first, and its selected field. */
  readonly side?: Side | undefined
  readonly path?: string | undefined
  readonly children?: string
}

/** Opens the frames on the page of their API. In another tab, or without scripts, they are opened as pasted bytes. */
export function OpenLink({ request, response, side, path, children = 'Open in editor' }: OpenLinkProps) {
  const frames = [request, response].filter((frame) => frame !== undefined)
  return (
    <a
      className="open-link"
      href={`./?paste#hex=${frames.map(({ bytes }) => hexEncode(bytes)).join('%0A')}`}
      onClick={(event) => {
        const sources = frames.map((one) => toSource({ ...one, formats: one.formats ?? NO_FORMATS }))
        const [frame, partner] = side === 'response' ? sources.toReversed() : sources
        if (event.ctrlKey || event.metaKey || event.shiftKey || !frame || !isWholeFrame(frame)) return
        event.preventDefault()
        openExchange(frame, partner, path)
      }}
    >
      {children}
    </a>
  )
}
