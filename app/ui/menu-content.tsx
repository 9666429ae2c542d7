/** The menu behind a menu button: roving focus, type-ahead and placement are Radix's. */
import * as Dropdown from '@radix-ui/react-dropdown-menu'
import { useEffectEvent, useId, useLayoutEffect, useRef, useState, type PointerEvent, type ReactNode } from 'react'
import { Icon } from './icons.tsx'
import { keyLabel } from './keys.ts'
import { menuButtonProps, type MenuLabels } from './menu-button.tsx'
import { useOverlay } from './overlay.ts'
import { NARROW, useMedia } from './use-media.ts'
import { EXTERNAL_LINK } from './project-links.tsx'
import './menu-content.css'

export interface MenuItem {
  readonly label: string
  /** A short code in a column before the label, such as `v13`. */
  readonly code?: string | undefined
  /** A few words on what the item does, at its right. */
  readonly hint?: string | undefined
  /** Its shortcut, such as `Ctrl D`. */
  readonly keys?: string | undefined
  /** Makes the item a checkbox. */
  readonly checked?: boolean | undefined
  /** Makes the item one of several choices. */
  readonly isCurrent?: boolean | undefined
  /** Whether the label is a name from the data, which must not be translated. */
  readonly isName?: boolean | undefined
  readonly isDimmed?: boolean | undefined
  readonly disabled?: boolean | undefined
  /** Makes the item a link. */
  readonly href?: string | undefined
  /** Makes the item a submenu. */
  readonly groups?: readonly MenuGroup[] | undefined
  /** Whether `onSelect` moves the focus. It then runs once the menu has closed and returned the focus. */
  readonly movesFocus?: boolean | undefined
  /** Keeps the menu open after a click, for checkboxes that are often changed together. */
  readonly staysOpen?: boolean | undefined
  readonly onSelect?: (() => void) | undefined
}

export interface MenuGroup {
  /** A heading above the items. */
  readonly title?: string
  readonly items: readonly MenuItem[]
}

/** A choice of what the menu's items apply to. */
export interface MenuSubject {
  readonly title: string
  readonly value: string
  readonly options: readonly (Pick<MenuItem, 'label' | 'isName'> & { readonly value: string })[]
  readonly onChange: (value: string) => void
  /** Called when the menu opens or closes, for a choice that always begins with its default. */
  readonly onReset?: () => void
}

interface MenuContentProps extends MenuLabels {
  readonly groups: readonly MenuGroup[]
  readonly subject?: MenuSubject | undefined
  /** Is mounted only while the menu is open. It stands last, so that no item moves if it comes late. Give it the class `menu-footer`. */
  readonly footer?: ReactNode
  /** The edge of the button that the menu lines up with. */
  readonly align?: 'start' | 'end'
}

/** The menu with its button, initially open. It replaces the plain button once its code has loaded. */
export function MenuContent({ groups, subject, footer, align = 'end', ...labels }: MenuContentProps) {
  const button = useRef<HTMLButtonElement>(null)
  return (
    // Not modal: the modal kind writes a style element, which the page's security policy refuses.
    <Dropdown.Root defaultOpen modal={false} onOpenChange={subject?.onReset}>
      <Dropdown.Trigger ref={button} {...menuButtonProps(labels)} />
      <Popup
        groups={groups}
        footer={footer}
        align={align}
        returnFocus={() => button.current?.focus({ preventScroll: true })}
      >
        {subject && (
          <Dropdown.RadioGroup
            className="menu-subject"
            aria-label={subject.title}
            value={subject.value}
            onValueChange={subject.onChange}
          >
            {subject.options.map((option) => (
              <Dropdown.RadioItem
                key={option.value}
                value={option.value}
                className="menu-item"
                translate={option.isName ? 'no' : undefined}
                // The menu stays open: this only chooses what the items apply to.
                onSelect={(event) => event.preventDefault()}
              >
                {option.label}
              </Dropdown.RadioItem>
            ))}
          </Dropdown.RadioGroup>
        )}
      </Popup>
    </Dropdown.Root>
  )
}

interface ContextMenuProps {
  readonly name: string
  readonly groups: readonly MenuGroup[]
  /** Places the invisible element that the menu opens at. */
  readonly anchorClass: string
  /** Removes the menu and returns the focus. */
  readonly onClose: () => void
}

/** A menu without a visible button. It opens when it is mounted. */
export function ContextMenu({ name, groups, anchorClass, onClose }: ContextMenuProps) {
  return (
    <Dropdown.Root defaultOpen modal={false}>
      <Dropdown.Trigger className={anchorClass} aria-label={name} aria-hidden tabIndex={-1} />
      <Popup groups={groups} align="start" returnFocus={onClose} onClosed={onClose} />
    </Dropdown.Root>
  )
}

interface PopupProps {
  readonly groups: readonly MenuGroup[]
  readonly align: 'start' | 'end'
  readonly returnFocus: () => void
  /** Called when it has closed, in place of `returnFocus`. */
  readonly onClosed?: () => void
  readonly footer?: ReactNode
  readonly children?: ReactNode
}

function Popup({ groups, align, returnFocus, onClosed, footer, children }: PopupProps) {
  const footerId = useId()
  const pending = useRef<() => void>(undefined)
  const select = ({ movesFocus = false, onSelect }: MenuItem): void => {
    if (movesFocus) pending.current = onSelect
    else onSelect?.()
  }
  const hasMovedFocus = useRef(false)
  // Radix returns the focus only after a timeout. A key or paste until then would be lost, or go into the selected value.
  const onRemove = (): void => {
    if (!onClosed && document.activeElement?.closest('.menu')) returnFocus()
    const run = pending.current
    pending.current = undefined
    hasMovedFocus.current = run !== undefined
    if (!run) return
    // After React's commit, and before any further input.
    queueMicrotask(() => {
      returnFocus()
      run()
    })
  }
  // Radix would also scroll to the button. In a phone's sticky bar, that moves the page under the finger.
  const onCloseAutoFocus = (event: Event): void => {
    event.preventDefault()
    if (hasMovedFocus.current) return
    if (onClosed) onClosed()
    else if (document.activeElement === document.body) returnFocus()
  }
  return (
    <Dropdown.Portal container={document.getElementById('main')}>
      <Dropdown.Content
        className="menu"
        tabIndex={0}
        align={align}
        sideOffset={4}
        collisionPadding={8}
        onCloseAutoFocus={onCloseAutoFocus}
        aria-describedby={footer ? footerId : undefined}
      >
        <WhileOpen onRemove={onRemove} />
        {children}
        <Groups groups={groups} select={select} />
        {footer && <div id={footerId}>{footer}</div>}
      </Dropdown.Content>
    </Dropdown.Portal>
  )
}

interface GroupsProps {
  readonly groups: readonly MenuGroup[]
  readonly select: (item: MenuItem) => void
}

function Groups({ groups, select }: GroupsProps) {
  return groups
    .filter(({ items }) => items.length > 0)
    .map(({ title, items }, i) => (
      <Dropdown.Group key={title ?? i} className="menu-group" aria-label={title}>
        {title !== undefined && <Dropdown.Label className="menu-title">{title}</Dropdown.Label>}
        {items.map((item, at) =>
          item.groups ? (
            <Submenu key={item.label} item={item} groups={item.groups} select={select} />
          ) : (
            <Item key={`${at} ${item.label}`} item={item} select={select} />
          ),
        )}
      </Dropdown.Group>
    ))
}

interface ItemProps extends Pick<GroupsProps, 'select'> {
  readonly item: MenuItem
}

function Item({ item, select }: ItemProps) {
  const { label, code, hint, keys, checked, isCurrent, isDimmed, disabled = false, href } = item
  const Tag = href === undefined ? 'div' : 'a'
  const role = checked !== undefined ? 'menuitemcheckbox' : isCurrent === undefined ? 'menuitem' : 'menuitemradio'
  const onSelect = (event: Event): void => {
    if (item.staysOpen === true) event.preventDefault()
    select(item)
  }
  return (
    <Dropdown.Item asChild role={role} disabled={disabled} onSelect={onSelect}>
      <Tag
        className={isDimmed ? 'menu-item is-dimmed' : 'menu-item'}
        href={href}
        {...(href?.startsWith('https:') === true && EXTERNAL_LINK)}
        aria-checked={checked ?? isCurrent}
      >
        {code !== undefined && <code>{code}</code>} <span translate={item.isName ? 'no' : undefined}>{label}</span>{' '}
        {hint !== undefined && <small>{hint}</small>}
        {keys !== undefined && (
          <kbd translate="no" aria-hidden="true">
            {keyLabel(keys)}
          </kbd>
        )}
        {checked === true && <Icon name="check" />}
      </Tag>
    </Dropdown.Item>
  )
}

/** A submenu. A phone has no room beside a menu, so there it unfolds in place. */
function Submenu({ item: { label, disabled = false }, groups, select }: ItemProps & GroupsProps) {
  const isNarrow = useMedia(NARROW)
  const [isUnfolded, setUnfolded] = useState(false)
  const submenu = useRef<HTMLDivElement>(null)
  const items = <Groups groups={groups} select={select} />
  const toggle = (event: Event): void => {
    event.preventDefault()
    setUnfolded(!isUnfolded)
  }
  // Radix goes by the direction of the last move, so it would close the submenu under a pointer that jumps into it.
  const keepOpen = (event: PointerEvent): void => {
    if (event.relatedTarget instanceof Node && submenu.current?.contains(event.relatedTarget)) event.preventDefault()
  }
  if (isNarrow)
    return (
      <>
        <Dropdown.Item className="menu-item" aria-expanded={isUnfolded} disabled={disabled} onSelect={toggle}>
          <span>{label}</span>
          <Icon name={isUnfolded ? 'up' : 'down'} size={12} />
        </Dropdown.Item>
        {isUnfolded && <div className="menu-unfolded">{items}</div>}
      </>
    )
  return (
    <Dropdown.Sub>
      <Dropdown.SubTrigger className="menu-item" disabled={disabled} onPointerLeave={keepOpen}>
        <span>{label}</span>
        <Icon name="right" size={12} />
      </Dropdown.SubTrigger>
      <Dropdown.Portal container={document.getElementById('main')}>
        <Dropdown.SubContent
          ref={submenu}
          className="menu"
          tabIndex={0}
          sideOffset={6}
          alignOffset={-6}
          collisionPadding={8}
        >
          {items}
        </Dropdown.SubContent>
      </Dropdown.Portal>
    </Dropdown.Sub>
  )
}

/** Mounted only while the menu is open: it registers the overlay, and reports the close at once. */
function WhileOpen({ onRemove }: { readonly onRemove: () => void }) {
  useOverlay()
  const onClose = useEffectEvent(onRemove)
  useLayoutEffect(() => () => onClose(), [])
  return null
}
