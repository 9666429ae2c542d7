/** The bar at the top of every page: the home link, the site's sections, search, Share and the theme. */
import { Button, IconButton } from '../ui/button.tsx'
import { useView } from '../ui/view-store.ts'
import { FRONT_HREF } from '../routing/router.ts'
import { SearchBox } from '../features/search/search-box.tsx'
import { SiteLinks, ThemeButton } from './site-links.tsx'
import './top-bar.css'

interface TopBarProps {
  /** Whether the page always has something to share, so that its prerendered HTML has the button. */
  readonly hasShare: boolean
}

/** The bar. On a phone, the sections and the theme are in the drawer. */
export function TopBar({ hasShare }: TopBarProps) {
  const openDialog = useView((view) => view.openDialog)
  const canShare = useView((view) => view.sharers > 0)
  return (
    <header className="topbar">
      <a className="wordmark" translate="no" href={FRONT_HREF} aria-label="Wirescope, front page">
        <span data-region="header">Wi</span>
        <span data-region="request">re</span>
        <span data-region="batch">sc</span>
        <span data-region="record">ope</span>
      </a>
      <SiteLinks />
      <SearchBox id="search" />
      {(hasShare || canShare) && (
        <Button
          icon="link"
          className="topbar-share"
          aria-label="Share"
          aria-haspopup="dialog"
          onClick={() => openDialog('share')}
        >
          Share
        </Button>
      )}
      <ThemeButton />
      <IconButton
        className="topbar-menu"
        icon="menu"
        label="Show all APIs and pages"
        aria-haspopup="dialog"
        onClick={() => openDialog('apis')}
      />
    </header>
  )
}
