/** Keeps the lanes and folds of the Sequence tab in the URL, so that a reload and a link have them. */
import { useLayoutEffect } from 'react'
import { shallow } from 'zustand/shallow'
import { DEFAULT_FOLDS, type FoldKind } from '../../../../codec/index.ts'
import { currentUrl } from '../../../routing/browser-history.ts'
import { replacePageUrl, useVisit } from '../../../routing/router.ts'
import { formatSearch } from '../capture/capture-url.ts'
import type { SequenceControl } from './sequence-store.ts'

export function useChoicesInUrl({ store }: SequenceControl): void {
  const visit = useVisit()
  useLayoutEffect(() => {
    const search = new URLSearchParams(currentUrl().search)
    const folds = (search.get('folds')?.split(',').filter(Boolean) as FoldKind[] | undefined) ?? DEFAULT_FOLDS
    const linked = { folds, hidden: search.getAll('hide'), expanded: search.getAll('expand') }
    // An equal choice must stay the same array, or the diagram is laid out again.
    const isOther = (key: keyof typeof linked): boolean => !shallow(linked[key], store.getState()[key])
    if (isOther('folds') || isOther('hidden') || isOther('expanded')) store.setState(linked)
    return store.subscribe((now, before) => {
      if (now.folds === before.folds && now.hidden === before.hidden && now.expanded === before.expanded) return
      const next = new URLSearchParams(currentUrl().search)
      for (const name of ['folds', 'hide', 'expand']) next.delete(name)
      if (!shallow(new Set(now.folds), new Set(DEFAULT_FOLDS))) next.set('folds', now.folds.join())
      for (const lane of now.hidden) next.append('hide', lane)
      for (const section of now.expanded) next.append('expand', section)
      replacePageUrl(visit, formatSearch(next), currentUrl().hash)
    })
  }, [store, visit])
}
