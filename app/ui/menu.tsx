/** A button that opens a menu. The menu's code arrives with the first touch of the button, not with the page. */
import { memo, useState, useTransition, type ComponentType, type ReactElement } from 'react'
import { Icon, type IconName } from './icons.tsx'
import { lazyPart } from './lazy-part.tsx'
import { Awaited } from './overlay.ts'
import './menu.css'

const loadMenus = () => import('./menu-content.tsx')

/** The open menu. It brings Radix with it. */
export const MenuContent = lazyPart(async () => (await loadMenus()).MenuContent, 'The menu', 'away')

/** A menu without a button of its own, such as that of a right click. */
export const ContextMenu = lazyPart(async () => (await loadMenus()).ContextMenu, 'The menu', 'away')

/** What the open menu gets too: it has the same button. */
export interface MenuWords {
  /** The text on the button. May be empty if there is an icon. */
  readonly label: string
  /** The button's accessible name. */
  readonly name: string
  readonly icon?: IconName | undefined
  /** Dimmed text after the label, such as `edited`. */
  readonly note?: string | undefined
  readonly className?: string | undefined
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
        {...menuButtonProps(words)}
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
      {isLoading && <Awaited onLeave={() => setWanted(false)} />}
    </>
  )
})

interface MenuButtonProps {
  readonly className: string
  readonly 'aria-label': string
  readonly title: string | undefined
  readonly children: ReactElement
}

/** The look of the button, before and after the menu's code has arrived. */
export const menuButtonProps = ({ label, name, icon, note, className = '' }: MenuWords): MenuButtonProps => ({
  className: `menu-button ${label === '' ? 'is-icon' : ''} ${className}`,
  'aria-label': name,
  title: label === '' ? name : undefined,
  children: (
    <>
      {icon && <Icon name={icon} />}
      {label !== '' && <span className="menu-label">{label}</span>}
      {note !== undefined && <span className="menu-note">{note}</span>}
      {!icon && <Icon name="down" size={12} />}
    </>
  ),
})
