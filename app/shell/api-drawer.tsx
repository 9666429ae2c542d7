/** The list of APIs as a drawer. On a phone it also has the links of the top bar. */
import { Dialog } from '../ui/dialog.tsx'
import { NARROW, useMedia } from '../ui/use-media.ts'
import { DrawerLinks } from './site-links.tsx'
import { ApiGroups } from '../features/apis/api-groups.tsx'
import { KeepOpen } from '../features/apis/sidebar.tsx'
import '../features/apis/sidebar.css'

interface ApiDrawerProps {
  readonly current: string
  readonly onClose: () => void
}

/** Following a link closes the drawer. */
export function ApiDrawer({ current, onClose }: ApiDrawerProps) {
  const isNarrow = useMedia(NARROW)
  return (
    <Dialog title={isNarrow ? 'Pages and APIs' : 'APIs'} shape="drawer" onClose={onClose}>
      <div
        className="api-drawer"
        onClick={(event) => {
          if ((event.target as Element).closest('a')) onClose()
        }}
      >
        {isNarrow && <DrawerLinks />}
        <nav className="sidebar-list" aria-label="All APIs">
          <ApiGroups current={current} />
        </nav>
        {current !== '' && <KeepOpen onChange={onClose} />}
      </div>
    </Dialog>
  )
}
