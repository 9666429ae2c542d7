/** Shares a step of a story: as a link or an embed, and its frames as an embed or a picture. */
import { useState } from 'react'
import { createByteDocument } from '../../document/byte-document.ts'
import { ShareDialog } from '../../features/share/share-dialog.tsx'
import { closeShare } from '../../features/share/use-share.ts'
import { currentUrl } from '../../routing/browser-history.ts'
import { sourceOf } from './panels.tsx'
import type { ResolvedStep } from './resolved.ts'

/** `step` is undefined in the introduction and the summary. */
export function ShareStep({ title, step }: { readonly title: string; readonly step: ResolvedStep | undefined }) {
  const [shown] = useState(() =>
    (step?.frames ?? []).map((frame, i) => ({
      document: createByteDocument({ id: `shared-${i}`, ...sourceOf(frame) }),
      title: `${frame.title} ${frame.party}`,
    })),
  )
  const what = step ? `It opens this story at the step “${step.title}”.` : 'It opens this story.'
  const embedUrl = Object.assign(new URL(currentUrl().href), { search: 'embed' })
  return (
    <ShareDialog
      shown={shown}
      link={() => ({ href: currentUrl().href, what })}
      onClose={closeShare}
      story={{ title, what, href: embedUrl.href }}
      canPresent={false}
    />
  )
}
