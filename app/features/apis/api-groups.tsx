/** The collapsible groups of APIs in the sidebar and the drawer. */
import { useEffect } from 'react'
import { apiExampleHref } from '../../routing/router.ts'
import { useView } from '../../ui/view-store.ts'
import { useIsHydrated } from '../../ui/use-is-hydrated.ts'
import { Twist } from '../../ui/icons.tsx'
import { groupedApis } from './grouped-apis.ts'

/** Renders all groups. The one that holds `current`, the API on the page, is opened. */
export function ApiGroups({ current }: { current: string }) {
  const folded = useView((view) => view.foldedGroups)
  const toggle = useView((view) => view.toggleGroup)
  const unfold = useView((view) => view.unfoldGroup)
  const groups = groupedApis()
  const home = groups.find(({ apis }) => apis.some(({ name }) => name === current))?.id
  const isHydrated = useIsHydrated()
  useEffect(() => {
    if (home !== undefined) unfold(home)
  }, [home, unfold])
  return groups.map((group) => {
    const open = !folded.includes(group.id) || (!isHydrated && group.id === home)
    return (
      <section key={group.id} className="sidebar-group">
        <h2>
          <button type="button" aria-expanded={open} onClick={() => toggle(group.id)}>
            <span>{group.title}</span>
            <span className="sidebar-count">{group.apis.length}</span>
            <Twist />
          </button>
        </h2>
        {open && (
          <ul>
            {group.apis.map((api) => (
              <li key={api.apiKey}>
                <a
                  href={apiExampleHref(api.name)}
                  aria-current={api.name === current ? 'page' : undefined}
                  title={api.name}
                >
                  <span className="sidebar-key">{api.apiKey}</span>
                  <span className="sidebar-name" translate="no">
                    {api.name}
                  </span>
                </a>
              </li>
            ))}
          </ul>
        )}
      </section>
    )
  })
}
