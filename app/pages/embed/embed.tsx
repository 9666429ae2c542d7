/** The `?embed` page: one frame or one field inside another site's page, with a link back. */
import { type ComponentType, type ReactNode, useLayoutEffect, useRef } from 'react'
import { captionFor, getApi, type Layout, sameBytes, visibleText } from '../../../codec/index.ts'
import { embedHref, siteHrefOfEmbed } from '../../features/share/embed-link.ts'
import { LoadFailure, tryToLoad } from '../../ui/load-code.ts'
import {
  type EmbedExcerpt,
  EmbedFigure,
  EmbedFooter,
  EmbedReset,
  findEmbeddedPart,
} from '../../viewer/fields/embed-figure.tsx'
import { useFittedType } from '../../viewer/fields/use-fitted-type.ts'
import { contains, partOfRow } from '../../viewer/copy/frame-part.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { createByteDocument } from '../../document/create-document.ts'
import { frameOf } from '../../document/examples.ts'
import { linkSchemas, withSchemas } from '../../document/schema-link.ts'
import { layoutWith, useDocument } from '../../document/shown-bytes.ts'
import type { DocumentSource } from '../../document/source.ts'
import { findBytesInUrl } from '../../routing/bytes-in-url.ts'
import { decodeLink } from '../../features/share/link.ts'
import { pageTitle } from '../../text/page-title.ts'

interface EmbeddedFrame extends EmbedExcerpt {
  readonly document: ByteDocument
}

type UrlParts = Pick<Location, 'pathname' | 'search' | 'hash'>

/** Loads the frame that a URL names. Rejects with an Error whose message is for the user. */
async function loadEmbeddedFrame(url: UrlParts): Promise<EmbeddedFrame> {
  const query = new URLSearchParams(url.search)
  const pasted = findBytesInUrl(url.hash)
  const source = pasted
    ? await (await tryToLoad(() => import('./found-frame.ts'))).findEmbeddedFrame(pasted, query)
    : linkedFrame(url)
  const document = createByteDocument({ id: 'embedded', ...source })
  await Promise.all(query.getAll('open').map((path) => document.open(path.replace(/^response~/, ''))))
  const { layout, opened } = document.store.getState()
  const at = query.get('at') ?? ''
  for (const one of [layout, ...opened.flatMap((inside) => inside.layout ?? [])]) {
    const row = at === '' ? 0 : one.row(at)
    if (row < 0) continue
    const excerpt = { path: one.path(row), isContent: query.has('content'), ...bytesIn(query, one) }
    return { document, ...excerpt, highlight: highlightIn(query, one, excerpt) }
  }
  throw new Error(`This frame has no ${nameOfPath(at)}.`)
}

const nameOfPath = (path: string): string => visibleText(path.replace(/^body\./, ''))

/** The path of the field that `highlight` names. It must be in the excerpt. */
function highlightIn(query: URLSearchParams, layout: Layout, excerpt: EmbedExcerpt): string | undefined {
  const requested = query.get('highlight')
  if (requested === null) return undefined
  const row = layout.row(requested)
  const part = findEmbeddedPart(layout, excerpt)
  const isShown = row >= 0 && (!part || contains(part, partOfRow(layout, row)))
  if (!isShown) throw new Error(`This ${part ? 'part' : 'frame'} has no ${nameOfPath(requested)} to highlight.`)
  return layout.path(row)
}

/** The bytes that `bytes=12-19` names: from an offset up to another. */
function bytesIn(query: URLSearchParams, layout: Layout): Pick<EmbeddedFrame, 'bytes'> {
  const requested = query.get('bytes')
  if (requested === null) return {}
  const [start = 0, end = 0] = /^\d+-\d+$/.test(requested) ? requested.split('-').map(Number) : []
  if (start >= end || end > layout.bytes.length) throw new Error(`This frame has no bytes ${visibleText(requested)}.`)
  return { bytes: { start, end } }
}

function linkedFrame(url: UrlParts): DocumentSource {
  const link = decodeLink(url)
  if ('broken' in link) throw new Error(link.broken)
  const { side = 'request', version, filling = 'smallest', formats = [] } = link
  const api = getApi(link.api)!
  return {
    bytes: link[side] ?? frameOf(filling, api, side, version, link.at),
    spec: { format: 'size+header+body', side, apiKey: api.apiKey, version },
    formats: new Map(formats.filter((one) => one.side === side).map(({ path, format }) => [path, format])),
  }
}

interface EmbedProps {
  /** Called once the page is interactive. */
  readonly onInteractive: () => void
}

/** Resolves to a component that shows what the URL of the page names. Rejects with a LoadFailure. */
export async function loadEmbed(): Promise<ComponentType<EmbedProps>> {
  try {
    const frame = await loadEmbeddedFrame(window.location)
    return ({ onInteractive }) => <Embed {...frame} onInteractive={onInteractive} />
  } catch (error) {
    if (error instanceof LoadFailure || !(error instanceof Error)) throw error
    const { message } = error
    return ({ onInteractive }) => <Frame title={message} onInteractive={onInteractive} />
  }
}

/** `scrollIntoView` would also scroll the page around the iframe. */
function revealHighlight(): void {
  const box = document.querySelector('.field.is-active')?.getBoundingClientRect()
  // The explanation and the footer can cover the lower half.
  if (box && box.bottom > innerHeight / 2) scrollTo(0, box.bottom - innerHeight / 2)
}

function Embed({ document, onInteractive, ...excerpt }: EmbeddedFrame & EmbedProps) {
  const state = useDocument(document, (whole) => whole)
  const layout = layoutWith(state, excerpt.path)
  const part = findEmbeddedPart(layout, excerpt)
  useLayoutEffect(revealHighlight, [])
  const isEdited = !sameBytes(state.bytes, document.original.bytes)
  const editedHref = isEdited ? embedHref({ state, layout, ...(part && { part }) }, false) : undefined
  return (
    <Frame
      status={isEdited && <EmbedReset document={document} />}
      title={captionFor(state.spec, layout, part)}
      href={withSchemas(editedHref ?? window.location.href, linkSchemas([state]))}
      onInteractive={onInteractive}
    >
      <EmbedFigure document={document} {...excerpt} />
    </Frame>
  )
}

interface FrameProps extends EmbedProps {
  /** The caption, or the error message if nothing can be shown. */
  readonly title: string
  /** The URL of an embed with the reader's edits and the frame's schemas. */
  readonly href?: string | undefined
  readonly status?: ReactNode
  readonly children?: ReactNode
}

/** A tab of its own can be scrolled like any page. */
const findIframeViewport = (): HTMLElement | null => (window.parent === window ? null : document.documentElement)

function Frame({ title, href = window.location.href, status, children, onInteractive }: FrameProps) {
  const main = useRef<HTMLElement>(null)
  useFittedType(main, findIframeViewport)
  useLayoutEffect(() => {
    document.title = pageTitle({ page: 'embed', caption: title })
  }, [title])
  useLayoutEffect(() => {
    document.documentElement.removeAttribute('data-other')
    onInteractive()
  }, [onInteractive])
  return (
    <main ref={main} className="embed">
      {children}
      <EmbedFooter href={siteHrefOfEmbed(href)}>
        <h1 translate={children ? 'no' : undefined}>{title}</h1>
        {status}
      </EmbedFooter>
    </main>
  )
}
