/** The button of a menu. It looks the same before and after the menu's code has arrived. */
import type { ReactElement } from 'react'
import { Icon, type IconName } from './icons.tsx'

/** The texts of a menu's button. They are also passed to the open menu, which renders the same button. */
export interface MenuLabels {
  /** The text on the button. May be empty if there is an icon. */
  readonly label: string
  /** The button's accessible name. */
  readonly name: string
  readonly icon?: IconName | undefined
  /** Dimmed text after the label, such as `edited`. */
  readonly note?: string | undefined
  readonly className?: string | undefined
}

interface MenuButtonProps {
  readonly className: string
  readonly 'aria-label': string
  readonly title: string | undefined
  readonly children: ReactElement
}

export const menuButtonProps = ({ label, name, icon, note, className = '' }: MenuLabels): MenuButtonProps => ({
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
