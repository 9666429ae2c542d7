/** A link that opens frames where their bytes can be changed. */
import { hexEncode, type FrameSpec } from '../../codec/index.ts'
import { NO_FORMATS } from '../document/source.ts'
import { isWhole, openExchange } from './open-exchange.ts'

interface ReadFrame {
  readonly bytes: Uint8Array
  readonly spec: FrameSpec
}

interface OpenLinkProps {
  readonly request: ReadFrame
  readonly response?: ReadFrame
}

/** Opens the frames on the page of their API. In another tab, or without scripts, they are opened as pasted bytes. */
export function OpenLink({ request, response }: OpenLinkProps) {
  const frames = response ? [request, response] : [request]
  return (
    <a
      className="open-link"
      href={`./?paste#hex=${frames.map(({ bytes }) => hexEncode(bytes)).join('%20')}`}
      onClick={(event) => {
        const [frame, partner] = frames.map(({ bytes, spec }) => ({ bytes, spec, formats: NO_FORMATS }))
        if (event.ctrlKey || event.metaKey || event.shiftKey || !frame || !isWhole(frame)) return
        event.preventDefault()
        openExchange(frame, partner)
      }}
    >
      Open in editor
    </a>
  )
}
