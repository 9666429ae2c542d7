/** The menu behind a menu button: roving focus, type-ahead and placement are Radix's. */
import * as Dropdown from '@radix-ui/react-dropdown-menu'
import { Icon } from './icons.tsx'
import type { MenuWords } from './menu.tsx'
import { useOverlay } from './overlay.ts'
import './menu-content.css'

export interface MenuItem {
  readonly label: string
  /** A few words on what the item does, under its label. */
  readonly hint?: string
  readonly onSelect: () => void
}

export interface MenuGroup {
  /** Above the items. */
  readonly title?: string
  /** Whether the items are short, and several fit in one line. */
  readonly isDense?: boolean
  readonly items: readonly MenuItem[]
}

/** What the items of a menu are done with: one of several. */
export interface MenuSubject {
  readonly title: string
  readonly value: string
  readonly options: readonly { readonly value: string; readonly label: string }[]
  readonly onChange: (value: string) => void
}

interface MenuContentProps extends MenuWords {
  readonly groups: readonly MenuGroup[]
  readonly subject?: MenuSubject
}

/** Takes the place of the plain button, with its menu open. */
export function MenuContent({ label, name, groups, subject }: MenuContentProps) {
  return (
    // Not modal: the modal kind writes a style element, which the page's security policy refuses.
    <Dropdown.Root defaultOpen modal={false}>
      <Dropdown.Trigger className="menu-button" aria-label={name}>
        {label}
        <Icon name="down" size={12} />
      </Dropdown.Trigger>
      <Dropdown.Portal container={document.getElementById('main')}>
        <Dropdown.Content className="menu" tabIndex={0} align="end" sideOffset={4} collisionPadding={8}>
          <WhileOpen />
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
                  // The menu stays open: this only says what the next item is done with.
                  onSelect={(event) => event.preventDefault()}
                >
                  {option.label}
                </Dropdown.RadioItem>
              ))}
            </Dropdown.RadioGroup>
          )}
          {groups.map(({ title, isDense, items }, i) => (
            <Dropdown.Group key={title ?? i} className={isDense ? 'menu-group is-dense' : 'menu-group'}>
              {title !== undefined && <Dropdown.Label className="menu-title">{title}</Dropdown.Label>}
              {items.map((item) => (
                <Dropdown.Item key={item.label} className="menu-item" onSelect={item.onSelect}>
                  <span>{item.label}</span>
                  {item.hint !== undefined && <small>{item.hint}</small>}
                </Dropdown.Item>
              ))}
            </Dropdown.Group>
          ))}
        </Dropdown.Content>
      </Dropdown.Portal>
    </Dropdown.Root>
  )
}

/** In the page only while the menu is open. */
function WhileOpen() {
  useOverlay()
  return null
}
