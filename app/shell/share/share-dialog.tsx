/** The dialog that shares what a page shows: as a link, inside another page, or as a picture. */
import { useState } from 'react'
import { captionFor } from '../../../codec/index.ts'
import { documentHasSecrets, SECRET_CHOICES } from '../../document/secret-content.ts'
import type { ShownBytes } from '../../document/shown-bytes.ts'
import { Dialog } from '../../ui/dialog.tsx'
import { Segmented } from '../../ui/segmented.tsx'
import { EmbedPanel } from './embed-panel.tsx'
import { LinkPanel, type SharedLink } from './link-panel.tsx'
import { PicturePanel } from './picture-panel.tsx'
import { Presentation } from './presentation.tsx'
import { sharedIn } from './shared-frame.ts'
import './share-dialog.css'

interface ShareDialogProps {
  readonly shown: readonly ShownBytes[]
  readonly link: (showSecrets: boolean) => SharedLink
  readonly onClose: () => void
}

const WAYS = [
  { value: 'link', label: 'Link' },
  { value: 'embed', label: 'Embed' },
  { value: 'picture', label: 'Picture' },
  { value: 'present', label: 'Present' },
] as const

/** Open as long as it is mounted. */
export function ShareDialog({ shown, link, onClose }: ShareDialogProps) {
  const [subjects] = useState(() => sharedIn(shown))
  const [way, setWay] = useState<(typeof WAYS)[number]['value']>('link')
  const [chosen, setChosen] = useState(0)
  const [secrets, setSecrets] = useState<(typeof SECRET_CHOICES)[number]['value']>('mask')
  const showSecrets = secrets === 'include'
  const subject = subjects[chosen]!
  return (
    <Dialog
      title={way === 'present' ? captionFor(subject.state.spec, subject.layout) : 'Share'}
      shape={way === 'present' ? 'wide' : 'box'}
      onClose={onClose}
    >
      <div className="share-choices">
        <Segmented label="How to share" options={WAYS} value={way} onChange={setWay} />
        {way !== 'link' && subjects.length > 1 && (
          <Segmented
            label="What to share"
            options={subjects.map(({ label }, i) => ({ value: String(i), label }))}
            value={String(chosen)}
            onChange={(value) => setChosen(Number(value))}
          />
        )}
        {(way === 'link' || way === 'embed') && subjects.some(({ state }) => documentHasSecrets(state)) && (
          <Segmented label="Secrets" options={SECRET_CHOICES} value={secrets} onChange={setSecrets} />
        )}
      </div>
      {way === 'link' && (
        <LinkPanel link={link(showSecrets)} showSecrets={showSecrets} frames={subjects.filter(({ part }) => !part)} />
      )}
      {way === 'embed' && <EmbedPanel key={chosen} subject={subject} showSecrets={showSecrets} />}
      {way === 'picture' && <PicturePanel subject={subject} />}
      {way === 'present' && <Presentation key={chosen} subject={subject} />}
    </Dialog>
  )
}
