/** A button that opens a menu. The menu's code arrives with the first touch of the button, not with the page. */
import { memo, useState, useTransition, type ComponentType } from 'react'
import { type LazyPart, lazyPart } from './lazy-part.tsx'
import { menuButtonProps, type MenuLabels } from './menu-button.tsx'
import { PendingOverlay } from './overlay.ts'
import './menu.css'

/** The open menu, loaded lazily because it imports Radix. */
export const MenuContent = lazyPart(async () => (await import('./menu-content.tsx')).MenuContent, 'The menu', 'message')

/** A menu without a button of its own, such as that of a right click. */
export const ContextMenu = lazyPart(async () => (await import('./menu-content.tsx')).ContextMenu, 'The menu', 'message')

export type { MenuLabels }

interface MenuProps extends MenuLabels {
  /** The component for the open menu: a `MenuContent` with its items. */
  readonly Open: ComponentType<MenuLabels> | LazyPart<MenuLabels>
}

/** Renders a plain button until it is first pressed, and then `Open`. */
export const Menu = memo(function Menu({ Open, ...labels }: MenuProps) {
  const [wanted, setWanted] = useState(false)
  // Until the menu is there, the button stays and keeps the focus.
  const [isLoading, startLoading] = useTransition()
  if (wanted) return <Open {...labels} />
  const open = (): void => startLoading(() => setWanted(true))
  const preload = (): void => void ('preload' in Open ? Open : MenuContent).preload()
  return (
    <>
      <button
        type="button"
        {...menuButtonProps(labels)}
        aria-haspopup="menu"
        aria-expanded="false"
        onPointerEnter={preload}
        onFocus={preload}
        onClick={open}
        onKeyDown={(event) => {
          if (event.key !== 'ArrowDown') return
          event.preventDefault()
          open()
        }}
      />
      {isLoading && <PendingOverlay onLeave={() => setWanted(false)} />}
    </>
  )
})
