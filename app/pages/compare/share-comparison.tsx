/** The Share dialog of the compare page, whose picture can have both frames. */
import { useState } from 'react'
import { comparisonCaption, comparisonPicture } from '../../../codec/index.ts'
import { type PictureSubject, toFileStem } from '../../features/share/picture-subject.ts'
import { ShareDialog, type ShareDialogProps } from '../../features/share/share-dialog.tsx'

export function ShareComparison(props: Pick<ShareDialogProps, 'shown' | 'link' | 'onClose'>) {
  const [both] = useState(() => describeBoth(props.shown))
  return <ShareDialog {...props} both={both} />
}

function describeBoth(shown: ShareDialogProps['shown']): PictureSubject | undefined {
  const [a, b] = shown.map(({ document }) => {
    const { spec, layout, opened } = document.store.getState()
    return { spec, layouts: [layout, ...opened.flatMap((row) => row.layout ?? [])] }
  })
  if (!a || !b) return undefined
  return {
    // The document itself is the source of A's own picture.
    source: shown[0]!.document.store,
    fields: [],
    fileStem: toFileStem(comparisonCaption(a, b, [])),
    caption: (blank) => comparisonCaption(a, b, blank),
    draw: (options) => comparisonPicture(a, b, options),
    adviseSmaller: () => 'Choose A or B, or select a part before you share.',
  }
}
