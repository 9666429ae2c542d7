/** Finds what an address with `?embed` shows: one frame, or a part of it. */
import { getApi, visibleText, type Layout, type Range } from '../../../codec/index.ts'
import { createByteDocument, type ByteDocument } from '../../document/byte-document.ts'
import { frameOf } from '../../document/examples.ts'
import { type Source } from '../../document/source.ts'
import { bytesInAddress } from '../../routing/bytes-in-url.ts'
import { decodeLink } from '../../features/share/link.ts'
import { tryToLoad } from '../../ui/load-code.ts'

export interface EmbeddedFrame {
  readonly document: ByteDocument
  readonly layout: Layout
  /** The row that is shown; 0 is the whole frame. */
  readonly row: number
  /** Only these bytes, which need not be those of a row. */
  readonly bytes?: Range
}

type Address = Pick<Location, 'pathname' | 'search' | 'hash'>

/** Rejects with an Error whose message is a sentence for the reader. */
export async function embeddedFrame(address: Address): Promise<EmbeddedFrame> {
  const query = new URLSearchParams(address.search)
  const pasted = bytesInAddress(address.hash)
  const source = pasted
    ? await (await tryToLoad(() => import('./found-frame.ts'))).foundFrame(pasted, query)
    : linkedFrame(address)
  const document = createByteDocument({ id: 'embedded', ...source })
  await Promise.all(query.getAll('open').map((path) => document.open(path.replace(/^response~/, ''))))
  const { layout, opened } = document.store.getState()
  const at = query.get('at') ?? ''
  for (const one of [layout, ...opened.flatMap((inside) => inside.layout ?? [])]) {
    const row = at === '' ? 0 : one.row(at)
    if (row >= 0) return { document, layout: one, row, ...bytesIn(query, one) }
  }
  throw new Error(`This frame has no ${visibleText(at.replace(/^body\./, ''))}.`)
}

/** The bytes that `bytes=12-19` names: from an offset up to another. */
function bytesIn(query: URLSearchParams, layout: Layout): Pick<EmbeddedFrame, 'bytes'> {
  const asked = query.get('bytes')
  if (asked === null) return {}
  const [start = 0, end = 0] = /^\d+-\d+$/.test(asked) ? asked.split('-').map(Number) : []
  if (start >= end || end > layout.bytes.length) throw new Error(`This frame has no bytes ${visibleText(asked)}.`)
  return { bytes: { start, end } }
}

function linkedFrame(address: Address): Source {
  const link = decodeLink(address)
  if ('broken' in link) throw new Error(link.broken)
  const { side = 'request', version, filling = 'smallest', formats = [] } = link
  const api = getApi(link.api)!
  return {
    bytes: link[side] ?? frameOf(filling, api, side, version, link.at),
    spec: { format: 'size+header+body', side, apiKey: api.apiKey, version },
    formats: new Map(formats.filter((one) => one.side === side).map(({ path, format }) => [path, format])),
  }
}
