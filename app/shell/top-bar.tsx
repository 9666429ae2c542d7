/** The bar at the head of every page: the way home, the search, sharing, theme and help. */
import { SearchBox } from './search/search-box.tsx'
import { showPasteBox } from './paste/show-paste-box.ts'
import { FRONT_HREF } from './router.ts'
import { SiteLinks } from './site-links.tsx'
import { useView, type Theme } from '../ui/view-store.ts'
import { Button, IconButton } from '../ui/button.tsx'
import { Segmented, type SegmentedOption } from '../ui/segmented.tsx'
import './top-bar.css'

const THEMES: readonly SegmentedOption<Theme>[] = [
  { value: 'light', label: 'Light', icon: 'sun' },
  { value: 'dark', label: 'Dark', icon: 'moon' },
  { value: 'system', label: 'System', icon: 'system' },
]

interface TopBarProps {
  /** Name of the API on the page, or empty. */
  readonly current: string
}

/** The bar. It stays visible while the page scrolls. */
export function TopBar({ current }: TopBarProps) {
  const theme = useView((view) => view.theme)
  const setTheme = useView((view) => view.setTheme)
  const openDialog = useView((view) => view.openDialog)
  const next = THEMES[(THEMES.findIndex(({ value }) => value === theme) + 1) % THEMES.length] ?? THEMES[0]
  return (
    <header className="topbar">
      <IconButton
        className="topbar-menu"
        icon="menu"
        label="Show all APIs and pages"
        aria-haspopup="dialog"
        onClick={() => openDialog('apis')}
      />
      <a className="wordmark" href={FRONT_HREF} aria-label="Wirescope, front page">
        <span data-region="header">Wi</span>
        <span data-region="request">re</span>
        <span data-region="batch">sc</span>
        <span data-region="record">ope</span>
      </a>
      <SearchBox id="search" />
      <SiteLinks />
      <div className="topbar-acts">
        <Button
          icon="paste"
          className="topbar-share"
          aria-label="Paste bytes"
          aria-haspopup="dialog"
          onClick={showPasteBox}
        >
          Paste bytes
        </Button>
        {current !== '' && (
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
        <IconButton
          className="topbar-help"
          icon="keyboard"
          label="Keyboard shortcuts"
          aria-haspopup="dialog"
          onClick={() => openDialog('help')}
        />
        <div className="topbar-themes">
          <Segmented label="Theme" options={THEMES} value={theme} onChange={setTheme} />
        </div>
        {next && (
          <IconButton
            className="topbar-theme"
            icon={THEMES.find(({ value }) => value === theme)?.icon ?? 'system'}
            label={`Theme, now ${THEMES.find(({ value }) => value === theme)?.label.toLowerCase() ?? ''}`}
            onClick={() => setTheme(next.value)}
          />
        )}
      </div>
    </header>
  )
}
