/** The list of all that was found in a paste. Its rows show the frames with their edits. */
import { useMemo, useState } from 'react'
import { type Entry, formatNumber, visibleText } from '../../../../codec/index.ts'
import { type Pasted, usePaste, usePasteState } from '../../../features/paste/paste.ts'
import type { ShownText } from '../../../features/paste/shown-text.ts'
import { Icon } from '../../../ui/icons.tsx'
import { Phrase } from '../../../ui/phrase.tsx'
import { NARROW, useMedia } from '../../../ui/use-media.ts'
import { VirtualList } from '../../../ui/virtual-list.tsx'
import type { PasteItem } from '../../../workers/paste-types.ts'
import { describeItem } from './describe-item.ts'
import { useLead } from './use-lead.ts'
import './item-list.css'

const ROW_HEIGHT = { wide: 32, narrow: 48 }
/** Rows drawn above and below the visible ones. */
const OVERSCAN_ROWS = 10

const idOf = (row: number): string => `paste-item-${row}`

const focusSelection = (): void =>
  document.querySelector<HTMLElement>('.record-table, .pane.is-current .tree, .error-answer h2')?.focus()

export function ItemList({ shown, selected }: { readonly shown: Pasted; readonly selected: PasteItem }) {
  const paste = usePaste()
  usePasteState(({ revision }) => revision)
  const { items } = shown.found!
  const height = useMedia(NARROW) ? ROW_HEIGHT.narrow : ROW_HEIGHT.wide
  const [top, setTop] = useState(0)
  const current = items.indexOf(selected)
  const wanted = useMemo(() => ({ row: current }), [current])
  const from = Math.max(0, Math.min(top, items.length) - OVERSCAN_ROWS)
  const drawn = items.slice(from, top + 2 * OVERSCAN_ROWS)
  return (
    <VirtualList
      className="paste-items"
      role="listbox"
      aria-label="Found in the text"
      aria-activedescendant={drawn.includes(selected) ? idOf(current) : undefined}
      count={items.length}
      rowHeight={height}
      moved={0}
      isLive={false}
      filter=""
      selected={current}
      wanted={wanted}
      onView={(first) => setTop(Math.floor(first))}
      onStep={(by) => paste.selectItem(items[Math.max(0, Math.min(items.length - 1, current + by))]!)}
      onOpen={focusSelection}
    >
      {(topOf) =>
        drawn.map((item, i) => (
          <div
            key={from + i}
            id={idOf(from + i)}
            role="option"
            aria-selected={item === selected}
            aria-posinset={from + i + 1}
            aria-setsize={items.length}
            style={{ top: topOf(from + i), height }}
            onClick={() => paste.selectItem(item)}
          >
            <Row item={item} text={paste.showText(shown)} position={from + i + 1} />
          </div>
        ))
      }
    </VirtualList>
  )
}

interface CellsProps {
  readonly item: PasteItem
  readonly text: ShownText
  /** Stands for the line, which binary input lacks. */
  readonly position: number
}

const Row = (props: CellsProps) => (props.item.kind === 'frame' ? <FrameCells {...props} /> : <Cells {...props} />)

const FrameCells = (props: CellsProps) => <Cells {...props} lead={useLead(props.item, props.text)} />

function Cells({ item, text, position, lead }: CellsProps & { readonly lead?: Entry | undefined }) {
  const { name, about, error, routineError, warning, notes = [], origin } = describeItem(item, text, lead)
  const [range] = item.ranges
  const hasError = Boolean(error || routineError)
  const remarks = notes.filter(Boolean).join(' · ')
  return (
    <>
      <small>{range ? `Line ${formatNumber(text.linesOf(range)[0])}` : formatNumber(position)}</small>{' '}
      <b translate="no">{name}</b>{' '}
      <Phrase as="span">
        {warning && (
          <strong>
            <Icon name="warning" size={14} />
            <span className="visually-hidden">Warning: </span>
            {warning}
          </strong>
        )}
        {warning && (about || hasError) && ' · '}
        {about && <bdi translate="no">{visibleText(about) + (hasError ? ': ' : '')}</bdi>}
        {error && <code>{error}</code>}
        {error && routineError && ', '}
        {routineError && <code data-routine>{routineError}</code>}
        {remarks && <small>{warning || about || hasError ? ` · ${remarks}` : remarks}</small>}
      </Phrase>{' '}
      <small>{origin}</small>
    </>
  )
}
