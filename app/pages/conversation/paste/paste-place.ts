/** The tab of a paste, and the finding that is stepped through, as in its URL. Each is an entry of the history; a step is not. */
import { useCallback, useState } from 'react'
import { readViewFromUrl } from '../../../features/conversation/open-files.ts'
import { currentUrl } from '../../../routing/browser-history.ts'
import { pushPageUrl, replacePageUrl, type Visit } from '../../../routing/router.ts'

export const PASTE_TABS = [
  { id: 'frames', title: 'Frames' },
  { id: 'sequence', title: 'Sequence' },
  { id: 'findings', title: 'Findings' },
] as const

export type PasteTab = (typeof PASTE_TABS)[number]['id']

export interface PastePlace {
  readonly tab: PasteTab
  /** The id of a finding, or empty; and its step, counted from 1. */
  readonly finding: string
  readonly findingStep: number
}

export type GoToPlace = (tab: PasteTab, finding?: string, findingStep?: number) => void

function readPlace(): PastePlace {
  const search = new URLSearchParams(currentUrl().search)
  const { finding, findingStep } = readViewFromUrl(search)
  const tab = PASTE_TABS.find(({ id }) => id === search.get('tab'))?.id ?? 'frames'
  return { tab, finding: tab === 'findings' ? finding : '', findingStep }
}

/** The rest of the query stays as it is written, since it can hold the bytes. */
function searchOf({ tab, finding, findingStep }: PastePlace): string {
  const others = currentUrl()
    .search.split(/^\?|&/)
    .filter((part) => part !== '' && !/^(?:tab|finding|step)=/.test(part))
  const own = [
    tab !== 'frames' && `tab=${tab}`,
    finding !== '' && `finding=${encodeURIComponent(finding)}`,
    finding !== '' && findingStep > 1 && `step=${findingStep}`,
  ]
  return [...others, ...own.filter(Boolean)].join('&')
}

export function usePastePlace(visit: Visit): [PastePlace, GoToPlace] {
  const [place, setPlace] = useState(readPlace)
  const go = useCallback<GoToPlace>(
    (tab, finding = '', findingStep = 1) => {
      const [now, next] = [readPlace(), { tab, finding, findingStep }]
      const write = tab === now.tab && finding === now.finding ? replacePageUrl : pushPageUrl
      write(visit, searchOf(next), currentUrl().hash)
      setPlace(next)
    },
    [visit],
  )
  return [place, go]
}
