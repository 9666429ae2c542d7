/** The two kinds of buttons: with a text label, and with an icon that has an accessible name. */
import { useState, type ButtonHTMLAttributes, type Ref } from 'react'
import { Icon, type IconName } from './icons.tsx'
import './button.css'

interface ButtonProps extends ButtonHTMLAttributes<HTMLButtonElement> {
  readonly icon?: IconName
  /** `quiet` has no border, `line` has one, `solid` is the primary action of its dialog. */
  readonly variant?: 'quiet' | 'line' | 'solid'
  readonly ref?: Ref<HTMLButtonElement>
}

/** A button with a text label and an optional icon before it. */
export function Button({ icon, variant = 'quiet', className = '', children, ...rest }: ButtonProps) {
  return (
    <button type="button" className={`button button-${variant} ${className}`} {...rest}>
      {icon && <Icon name={icon} />}
      <span className="button-label">{children}</span>
    </button>
  )
}

interface IconButtonProps extends ButtonHTMLAttributes<HTMLButtonElement> {
  readonly icon: IconName
  /** The accessible name and tooltip. */
  readonly label: string
  readonly ref?: Ref<HTMLButtonElement>
}

/**
 * A square button with only an icon. If it is disabled while focused, it keeps the focus until that moves elsewhere.
 */
export function IconButton({ icon, label, className = '', disabled = false, onClick, ...rest }: IconButtonProps) {
  const [focused, setFocused] = useState(false)
  return (
    <button
      type="button"
      className={`icon-button ${className}`}
      aria-label={label}
      title={label}
      disabled={disabled && !focused}
      aria-disabled={disabled}
      onClick={disabled ? undefined : onClick}
      onFocus={() => setFocused(true)}
      onBlur={() => setFocused(false)}
      {...rest}
    >
      <Icon name={icon} />
    </button>
  )
}
