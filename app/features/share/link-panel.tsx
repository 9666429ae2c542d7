/** A link to what the page shows, how long it is, and a file in its place if it is too long. */
import { visibleText } from '../../../codec/index.ts'
import { Button } from '../../ui/button.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import { save } from '../../ui/save-bytes.ts'
import { linkSchemas, withSchemas, type LinkedSchemas } from '../../document/schema-link.ts'
import { CopyField, MAX_SAFE_URL_LENGTH } from './copy-field.tsx'
import { toSharedFile, type SharedFrame } from './shared-frame.ts'

export interface SharedLink {
  /** The URL; undefined if there is nothing that a link could show. */
  readonly href: string | undefined
  /** A sentence that says what the link shows. */
  readonly what: string
  /** A sentence that says what was too large for the link. */
  readonly omitted?: string
}

interface LinkPanelProps {
  readonly link: SharedLink
  /** All frames of the page. */
  readonly frames: readonly SharedFrame[]
  readonly showSecrets: boolean
}

export function describeSchemas({ files, fragment }: LinkedSchemas): string {
  if (fragment === null) return ' Its schemas are too large for a link (1 MiB); send their files too.'
  return files.length === 0
    ? ''
    : ` It includes the ${files.length === 1 ? 'schema' : 'schemas'} ${visibleText(files.join(', '))}.`
}

export function LinkPanel({ link: { href: plain, what, omitted }, frames, showSecrets }: LinkPanelProps) {
  const schemas = linkSchemas(frames.map(({ state }) => state))
  const href = plain && withSchemas(plain, schemas)
  const isLong = omitted !== undefined || (href ?? '').length > MAX_SAFE_URL_LENGTH
  return (
    <>
      {href !== undefined && (
        <>
          <p className="share-what">{`${what}${describeSchemas(schemas)}`}</p>
          <CopyField label="Link" text={href} frames={frames} showSecrets={showSecrets} />
        </>
      )}
      {omitted !== undefined && <p className="share-warning">{omitted}</p>}
      {isLong && (
        <div className="share-file">
          <Phrase as="p">
            {omitted === undefined && 'Many programs truncate links of more than 8,000 characters. '}A file has all
            bytes: drop it on any page of Wirescope to open it again.
          </Phrase>
          <Button
            variant="line"
            onClick={() => {
              const { bytes, name } = toSharedFile(frames, showSecrets)
              save(bytes, name)
            }}
          >
            Save as a file
          </Button>
        </div>
      )}
      {href !== undefined && (
        <p className="share-note">Nothing is uploaded: whatever you edited is in the link itself.</p>
      )}
    </>
  )
}
