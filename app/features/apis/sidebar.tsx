/** The sidebar with all APIs. It is pinned from 1680 px, unless the user has chosen otherwise with "Keep open". */
import { useLayoutEffect, useRef } from 'react'
import { Icon } from '../../ui/icons.tsx'
import { useIsHydrated } from '../../ui/use-is-hydrated.ts'
import { useMedia } from '../../ui/use-media.ts'
import { useView } from '../../ui/view-store.ts'
import { ApiGroups } from './api-groups.tsx'
import './sidebar.css'

/** The same query as in sidebar.css, which decides before the scripts have run. */
const PINNED_BY_DEFAULT = '(min-width: 1680px)'

function useIsPinned(): boolean {
  const isWide = useMedia(PINNED_BY_DEFAULT)
  return useView((view) => view.sidebarOpen) ?? isWide
}

/** `current` is the name of the API on the page. */
export function Sidebar({ current }: { readonly current: string }) {
  const isPinned = useIsPinned()
  const isHydrated = useIsHydrated()
  const list = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const item = isPinned && list.current?.querySelector<HTMLElement>('[aria-current]')
    if (!item || !list.current) return
    // Not scrollIntoView: that would scroll the page as well.
    const above = item.offsetTop - 64
    const below = item.offsetTop + item.offsetHeight + 64 - list.current.clientHeight
    if (list.current.scrollTop > above) list.current.scrollTop = above
    else if (list.current.scrollTop < below) list.current.scrollTop = below
  }, [current, isPinned])
  if (isHydrated && !isPinned) return <div className="sidebar" />
  return (
    <nav className="sidebar" aria-label="All APIs">
      <div ref={list} className="sidebar-list">
        <ApiGroups current={current} />
      </div>
      <KeepOpen onChange={() => document.getElementById('main')?.focus({ preventScroll: true })} />
    </nav>
  )
}

/** Pins the list beside the pages of APIs, or unpins it. */
export function KeepOpen({ onChange }: { readonly onChange: () => void }) {
  const isPinned = useIsPinned()
  const setSidebarOpen = useView((view) => view.setSidebarOpen)
  const toggle = (): void => {
    setSidebarOpen(!isPinned)
    onChange()
  }
  return (
    <button type="button" className="sidebar-pin" aria-pressed={isPinned} onClick={toggle}>
      Keep open {isPinned && <Icon name="check" />}
    </button>
  )
}
