/** The site's sections and its theme: in the top bar, or in the drawer where that is narrow. */
import { IconButton } from '../ui/button.tsx'
import type { IconName } from '../ui/icons.tsx'
import type { MenuGroup } from '../ui/menu-content.tsx'
import { Menu, MenuContent, type MenuLabels } from '../ui/menu.tsx'
import { useView, viewStore, type DialogName, type ThemeChoice } from '../ui/view-store.ts'
import { FRONT_HREF, PASTE_HREF, useVisit, type Visit } from '../routing/router.ts'
import { PROJECT_LINKS, ProjectLinks } from '../ui/project-links.tsx'

const SECTIONS: Partial<Record<Visit['route']['page'], string>> = {
  api: 'APIs',
  course: 'Learn',
  lesson: 'Learn',
  story: 'Learn',
  exercises: 'Learn',
  reference: 'Reference',
  releases: 'Reference',
  paste: 'Decode',
  compare: 'Decode',
  manual: 'Docs',
}

const DOCS = [
  { label: 'Manual', href: 'manual/' },
  { label: 'CLI', href: 'manual/cli/' },
  { label: 'Library', href: 'manual/library/' },
] as const

const openDialog = (name: DialogName | null): void => viewStore.getState().openDialog(name)

const DOCS_MENU: readonly MenuGroup[] = [
  {
    items: [...DOCS, { label: 'Keyboard shortcuts', keys: '?', movesFocus: true, onSelect: () => openDialog('help') }],
  },
  ...(PROJECT_LINKS.length > 0 ? [{ items: PROJECT_LINKS }] : []),
]

const DocsMenu = (labels: MenuLabels) => <MenuContent {...labels} groups={DOCS_MENU} align="start" />

export function SiteLinks() {
  const section = SECTIONS[useVisit().route.page]
  const current = (name: string): true | undefined => section === name || undefined
  return (
    <nav className="site-links" aria-label="Site">
      <button type="button" aria-haspopup="dialog" aria-current={current('APIs')} onClick={() => openDialog('apis')}>
        APIs
      </button>
      <a className="without-script" href={FRONT_HREF}>
        APIs
      </a>
      <a href="learn/" aria-current={current('Learn')}>
        Learn
      </a>
      <a href="reference/" aria-current={current('Reference')}>
        Reference
      </a>
      <a href={PASTE_HREF} aria-current={current('Decode')}>
        Decode
      </a>
      <Menu label="Docs" name="Docs" className={current('Docs') && 'is-current'} Open={DocsMenu} />
      <a className="without-script" href="manual/">
        Docs
      </a>
      <ProjectLinks className="without-script" />
    </nav>
  )
}

/** The same destinations for the drawer of a phone, without a menu. */
export function DrawerLinks() {
  return (
    <nav className="drawer-links" aria-label="Site">
      <a href="learn/">Learn</a>
      <a href="reference/">Reference</a>
      <a href={PASTE_HREF}>Decode</a>
      {DOCS.map(({ label, href }) => (
        <a key={href} href={href}>
          {label}
        </a>
      ))}
      <button type="button" onClick={() => openDialog('help')}>
        Keyboard shortcuts
      </button>
      <ProjectLinks />
      <ThemeButton />
    </nav>
  )
}

const THEMES: Readonly<Record<ThemeChoice, { readonly icon: IconName; readonly next: ThemeChoice }>> = {
  system: { icon: 'system', next: 'light' },
  light: { icon: 'sun', next: 'dark' },
  dark: { icon: 'moon', next: 'system' },
}

/** Cycles through system, light and dark. */
export function ThemeButton() {
  const theme = useView((view) => view.theme)
  const setTheme = useView((view) => view.setTheme)
  const { icon, next } = THEMES[theme]
  return (
    <IconButton className="topbar-theme" icon={icon} label={`Theme, now ${theme}`} onClick={() => setTheme(next)} />
  )
}
