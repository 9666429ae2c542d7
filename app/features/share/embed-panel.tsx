/** The code that shows a story, a frame or a field inside another page. */
import { type ReactNode, useRef } from 'react'
import { framePicture } from '../../../codec/index.ts'
import { linkSchemas, withSchemas } from '../../document/schema-link.ts'
import { hasManifest } from '../../routing/root-url.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { EmbedFigure, EmbedFooter } from '../../viewer/fields/embed-figure.tsx'
import { useFittedType } from '../../viewer/fields/use-fitted-type.ts'
import { CopyField, MAX_SAFE_URL_LENGTH } from './copy-field.tsx'
import { describeSchemas } from './link-panel.tsx'
import { embedHref, siteHrefOfEmbed } from './embed-link.ts'
import type { SharedFrame } from './shared-frame.ts'

/** A picture of this width has at least as many rows as an embed of 640 pixels, the width that most texts leave. */
const PICTURE_WIDTH_PX = 780
/** The rows of an embed are higher than those of a picture. */
const ROW_HEIGHT_RATIO = 1.25
/** Room for the lines below the fields, and for the explanation of a single field. */
const FOOTER_HEIGHT_PX = 80
const EXPLANATION_HEIGHT_PX = 255
const MAX_HEIGHT_PX = 600

/** Room for a step's text and its arrows, also in one column. */
const STORY_HEIGHT_PX = 720

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('"', '&quot;')

const iframeCode = (href: string, title: string, height: number): string =>
  `<iframe src="${escaped(href)}" title="${escaped(title)}" width="100%" height="${String(height)}" frameborder="0" loading="lazy"></iframe>`

/** The CLI's pages can reach files and brokers, so its server forbids iframes. */
function ServerNote() {
  if (import.meta.env.DEV || hasManifest()) return null
  return (
    <p className="share-note">
      Other pages cannot embed what the <code>wirescope</code> command serves. Replace {window.location.origin} in the
      code with the URL of a hosted copy.
    </p>
  )
}

export interface EmbeddedStory {
  readonly href: string
  readonly title: string
  /** A sentence that says where it opens. */
  readonly what: string
}

export const StoryEmbedPanel = ({ href, title, what }: EmbeddedStory) => (
  <>
    <p className="share-what">
      <Phrase>{what} Readers step through its diagram, text and bytes inside your page. </Phrase>
      <a href={href} target="_blank" rel="noopener">
        Preview in a new tab
      </a>
    </p>
    <CopyField label="Code" frames={[]} showSecrets={false} text={iframeCode(href, title, STORY_HEIGHT_PX)} />
    <ServerNote />
  </>
)

const findParent = (embed: HTMLElement): HTMLElement | null => embed.parentElement

function EmbedPreview({ height, children }: { readonly height: number; readonly children: ReactNode }) {
  const embed = useRef<HTMLDivElement>(null)
  useFittedType(embed, findParent)
  return (
    <div className="share-preview share-embed" style={{ height }} role="region" aria-label="Preview">
      <div ref={embed} className="embed">
        {children}
      </div>
    </div>
  )
}

export function EmbedPanel({ subject, showSecrets }: { readonly subject: SharedFrame; readonly showSecrets: boolean }) {
  const { layout, part, highlight, caption } = subject
  const plain = embedHref(subject, showSecrets)
  const schemas = linkSchemas([subject.state])
  const href = plain && withSchemas(plain, schemas)
  if (href === undefined)
    return <p>This frame is too large for a URL (1 MiB). A picture can show its beginning, or a part of it.</p>
  const { height } = framePicture(layout, { width: PICTURE_WIDTH_PX, ...(part && { range: part }) })
  const isExplained = highlight !== undefined || (part !== undefined && part.row >= 0 && layout.isLeaf(part.row))
  const size = Math.min(
    MAX_HEIGHT_PX,
    Math.ceil(height * ROW_HEIGHT_RATIO) + FOOTER_HEIGHT_PX + (isExplained ? EXPLANATION_HEIGHT_PX : 0),
  )
  const siteHref = siteHrefOfEmbed(href)
  return (
    <>
      <p className="share-what">
        <Phrase>
          {caption} is shown without the site around it, in the reader’s theme.{describeSchemas(schemas)}{' '}
        </Phrase>
        <a href={href} target="_blank" rel="noopener">
          {' '}
          Preview in a new tab{' '}
        </a>
      </p>
      <CopyField label="Code" frames={[subject]} showSecrets={showSecrets} text={iframeCode(href, caption, size)} />
      <ServerNote />
      {href.length > MAX_SAFE_URL_LENGTH && (
        <p className="share-note">Some programs truncate URLs of more than 8,000 characters. Use a picture there.</p>
      )}
      <EmbedPreview height={size}>
        <EmbedFigure
          document={subject.document}
          path={part ? layout.path(part.row >= 0 ? part.row : layout.at(part.start)) : ''}
          bytes={part && part.row < 0 ? part : undefined}
          isContent={part && part.row >= 0 && part.start > layout.start(part.row)}
          highlight={highlight && layout.path(highlight.row)}
          isReadOnly
        />
        <EmbedFooter href={siteHref}>
          <p>{caption}</p>
        </EmbedFooter>
      </EmbedPreview>
    </>
  )
}
