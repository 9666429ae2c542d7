/** One frame or one field in the page of somebody else, with a link back. */
import { useLayoutEffect, type ComponentType, type ReactNode } from 'react'
import { captionFor } from '../../../codec/index.ts'
import { siteHrefOfEmbed } from '../../features/share/shared-frame.ts'
import { LoadFailure } from '../../ui/load-code.ts'
import { EmbedFigure, EmbedFooter } from '../../viewer/fields/embed-figure.tsx'
import { embeddedFrame, type EmbeddedFrame } from './embedded-frame.ts'

interface EmbedProps {
  /** Called when the page takes input. */
  readonly onDrawn: () => void
}

/** Resolves to a component that shows what the address of the page names. Rejects with a LoadFailure. */
export async function loadEmbed(): Promise<ComponentType<EmbedProps>> {
  // Only pages of the site are kept for a time without a network.
  document.querySelector('link[rel="manifest"]')?.remove()
  addEventListener('hashchange', () => window.location.reload())
  try {
    const frame = await embeddedFrame(window.location)
    return ({ onDrawn }) => <Embed {...frame} onDrawn={onDrawn} />
  } catch (error) {
    if (error instanceof LoadFailure || !(error instanceof Error)) throw error
    const { message } = error
    return ({ onDrawn }) => <Frame title={message} onDrawn={onDrawn} />
  }
}

function Embed({ document, layout, row, bytes, onDrawn }: EmbeddedFrame & EmbedProps) {
  const range = bytes ?? { start: layout.start(row), end: layout.end(row) }
  const isPart = row > 0 || bytes !== undefined
  const name = bytes ? '' : layout.name(row)
  return (
    <Frame
      title={captionFor(document.original.spec, layout, isPart ? { ...range, name } : undefined)}
      onDrawn={onDrawn}
    >
      <EmbedFigure document={document} path={layout.path(row)} bytes={bytes} />
    </Frame>
  )
}

interface FrameProps extends EmbedProps {
  /** What is shown, or why nothing is. */
  readonly title: string
  readonly children?: ReactNode
}

function Frame({ title, children, onDrawn }: FrameProps) {
  useLayoutEffect(() => {
    document.title = `${title} · Wirescope`
    document.documentElement.removeAttribute('data-other')
    onDrawn()
  }, [title, onDrawn])
  return (
    <main className="embed">
      {children}
      <EmbedFooter href={siteHrefOfEmbed(window.location.href)}>
        <h1>{title}</h1>
      </EmbedFooter>
    </main>
  )
}
