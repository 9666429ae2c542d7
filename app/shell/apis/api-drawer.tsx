/** The list of APIs on screens too narrow for a rail: a drawer behind the menu button. */
import { Dialog } from '../../ui/dialog.tsx'
import { SiteLinks } from '../site-links.tsx'
import { ApiGroups } from './api-groups.tsx'
import './rail.css'

interface ApiDrawerProps {
  readonly current: string
  readonly onClose: () => void
}

/** Open as long as it is mounted; following a link closes it. */
export function ApiDrawer({ current, onClose }: ApiDrawerProps) {
  return (
    <Dialog title="Pages and APIs" shape="drawer" onClose={onClose}>
      <div
        onClick={(event) => {
          if ((event.target as Element).closest('a')) onClose()
        }}
      >
        <SiteLinks />
        <nav className="rail-list" aria-label="All APIs">
          <ApiGroups current={current} />
        </nav>
      </div>
    </Dialog>
  )
}
