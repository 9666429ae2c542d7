/** Shares a finding: its diagram with the text of each step, and its link. */
import { useMemo } from 'react'
import { type Finding, type FindingDiagram, visibleText, withStepTexts } from '../../../../codec/index.ts'
import { CopyField } from '../../../features/share/copy-field.tsx'
import { ShareUrl } from '../../../features/share/share-dialog.tsx'
import { currentUrl } from '../../../routing/browser-history.ts'
import { ShareDiagram } from '../sequence/share-diagram.tsx'

const WHAT =
  'The link opens this step of the finding. It does not contain the file, so the recipient is asked for the file unless it is a sample. For a link that needs no file, open the whole frame and share that.'

interface ShareFindingProps {
  readonly finding: Finding
  readonly diagram: FindingDiagram
  /** Whether others can open the URL. */
  readonly hasLink: boolean
  readonly onClose: () => void
}

export function ShareFinding({ finding, diagram, hasLink, onClose }: ShareFindingProps) {
  const shared = useMemo(() => withStepTexts(diagram, finding.evidence), [diagram, finding])
  if (shared.rows.length === 0) return <ShareUrl what={WHAT} onClose={onClose} />
  return (
    <ShareDiagram
      title="Share the finding"
      name={finding.code}
      diagram={shared}
      caption={visibleText(finding.what)}
      onClose={onClose}
    >
      {hasLink && (
        <div className="finding-share">
          <p className="share-what">{WHAT}</p>
          <CopyField label="Link" text={currentUrl().href} rows={1} frames={[]} showSecrets={false} />
        </div>
      )}
    </ShareDiagram>
  )
}
