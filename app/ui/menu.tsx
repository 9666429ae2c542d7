/** A button that opens a menu. The menu's code arrives with the first touch of the button, not with the page. */
import { memo, useState, useTransition, type ComponentType } from 'react'
import { Icon } from './icons.tsx'
import { lazyPart } from './lazy-part.tsx'
import { Awaited } from './overlay.ts'
import './menu.css'

/** The open menu. It brings Radix with it. */
export const MenuContent = lazyPart(async () => (await import('./menu-content.tsx')).MenuContent, 'The menu', 'away')

/** What the open menu gets too: it has the same button. */
export interface MenuWords {
  /** The words on the button. */
  readonly label: string
  /** The button's full name, if the words are not enough. */
  readonly name: string
}

interface MenuProps extends MenuWords {
  /** `MenuContent` with its items. */
  readonly Open: ComponentType<MenuWords>
}

/** The button, closed until it is first used. */
export const Menu = memo(function Menu({ Open, ...words }: MenuProps) {
  const [wanted, setWanted] = useState(false)
  // Until the menu is there, the button stays and keeps the focus.
  const [isLoading, startLoading] = useTransition()
  if (wanted) return <Open {...words} />
  const open = (): void => startLoading(() => setWanted(true))
  const preload = (): void => void MenuContent.preload()
  return (
    <>
      <button
        type="button"
        className="menu-button"
        aria-label={words.name}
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
      >
        {words.label}
        <Icon name="down" size={12} />
      </button>
      {isLoading && <Awaited onLeave={() => setWanted(false)} />}
    </>
  )
})
