/** The Share dialog of a sequence diagram: as a picture, or as Mermaid text. */
import { type ReactNode, useState } from 'react'
import { formatMermaid } from '../../../../codec/index.ts'
import { CopyField } from '../../../features/share/copy-field.tsx'
import { DiagramPicture, type DiagramPictureProps } from '../../../features/share/diagram-picture.tsx'
import { Dialog } from '../../../ui/dialog.tsx'
import { Segmented } from '../../../ui/segmented.tsx'
import '../../../features/share/share-dialog.css'

const MODES = [
  { value: 'picture', label: 'Picture' },
  { value: 'mermaid', label: 'Mermaid' },
] as const

interface ShareDiagramProps extends DiagramPictureProps {
  readonly title: string
  readonly children: ReactNode
  readonly onClose: () => void
}

export function ShareDiagram({ title, diagram, children, onClose, ...picture }: ShareDiagramProps) {
  const [mode, setMode] = useState<(typeof MODES)[number]['value']>('picture')
  return (
    <Dialog title={title} onClose={onClose}>
      <div className="share-choices">
        <Segmented label="How to share" options={MODES} value={mode} onChange={setMode} />
      </div>
      {children}
      {diagram && mode === 'mermaid' && (
        <CopyField label="Text" text={formatMermaid(diagram)} rows={14} frames={[]} showSecrets={false} />
      )}
      <DiagramPicture {...picture} diagram={mode === 'picture' ? diagram : undefined} />
    </Dialog>
  )
}
