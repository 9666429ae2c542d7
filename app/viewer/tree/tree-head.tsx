/**
 * The area above the tree's rows: the column names, the headings of a table that has scrolled under it, and the owner
 * of the top row.
 */
import { useEffect, useState, type ReactElement, type RefObject } from 'react'
import { nameOwners } from '../../../codec/index.ts'
import { useShownBytes } from '../../document/shown-bytes.ts'
import type { FlatTree } from './flat-tree.ts'
import { TableHead } from './table-line.tsx'
import type { TreeMarks } from './tree-item.ts'
import { RowGuides, StepBadge } from './tree-row.tsx'

const SETTLE_MS = 80
/** A row of which less is in view cannot be read. */
const MIN_VISIBLE_PX = 16

interface TreeHeadProps {
  readonly flat: FlatTree
  readonly marks: TreeMarks
  /** The selected entry, or -1. */
  readonly selected: number
  readonly tree: RefObject<HTMLElement | null>
}

export function TreeHead(props: TreeHeadProps): ReactElement {
  const { flat, marks, selected } = props
  const { topicNames } = useShownBytes()
  const { top, showsSelection } = useScrolled(props)
  const nameOwner = (entry: number): string =>
    entry < 0 ? '' : nameOwners(flat.layoutOf(entry), flat.row(entry), topicNames).join(' / ')
  const isInTable = top >= 0 && !flat.isCell(top) && flat.table(top) !== undefined
  // An element of one line owns none of the lines below it.
  const isOneLine = isInTable || (top >= 0 && flat.expanded(top) === false)
  const topOwner = nameOwner(isOneLine ? flat.parent(top) : top)
  // A phone has no inspector in sight, so its line is about the selection while that is in view.
  const path = showsSelection ? nameOwner(selected) : topOwner
  // The compact tree has no row for the body.
  const body = flat.isCompact && marks.stepOf ? flat.layout.row('body') : -1
  return (
    <>
      <p className="tree-path">
        <bdi translate="no">{path || (flat.layout.rowCount > 0 && flat.layout.name(0))}</bdi>
      </p>
      <div className={topOwner ? 'tree-head has-owner' : 'tree-head'} aria-hidden="true">
        <span className="row-offset">Offset</span>
        {!flat.isCompact && <span className="row-size">Size</span>}
        <span className="row-label">Field</span>
        <span className="row-main">
          <span className="row-type">Type</span>
          <span className="row-field">Value</span>
          <span className="row-description">Description</span>
        </span>
        {isInTable && (
          <div className="tree-row is-table is-sticky">
            <span className="row-offset" />
            <RowGuides level={flat.level(top)} />
            <div className="table-body">
              <TableHead flat={flat} entry={top} marks={{ ...marks, stepOf: undefined }} />
            </div>
          </div>
        )}
        {topOwner && (
          <b className="tree-owner" translate="no">
            {topOwner}
          </b>
        )}
      </div>
      {body >= 0 && <StepBadge step={marks.stepOf?.(flat.layout, body)} />}
    </>
  )
}

interface Scrolled {
  /** The entry at the top of the tree; -1 if that is not scrolled. */
  readonly top: number
  readonly showsSelection: boolean
}

function measureScrolled(tree: HTMLElement): Scrolled {
  const view = tree.getBoundingClientRect()
  const isInView = (row: Element | null): boolean => {
    const box = row?.getBoundingClientRect()
    return box !== undefined && box.bottom > view.top + MIN_VISIBLE_PX && box.top < view.bottom
  }
  const row = tree.scrollTop > 0 ? [...tree.querySelectorAll<HTMLElement>('.tree-row')].find(isInView) : undefined
  return { top: Number(row?.dataset['entry'] ?? -1), showsSelection: isInView(tree.querySelector('.is-selected')) }
}

/** It is measured again when the rows or the selection change, since entries are then others. */
function useScrolled({ tree, flat, selected }: TreeHeadProps): Scrolled {
  const [top, setTop] = useState(-1)
  const [showsSelection, setShowsSelection] = useState(true)
  useEffect(() => {
    const element = tree.current!
    const findTop = (): void => {
      const now = measureScrolled(element)
      setTop(now.top)
      setShowsSelection(now.showsSelection)
    }
    let timer = setTimeout(findTop, SETTLE_MS)
    const onScroll = (): void => {
      findTop()
      // After a jump, a long tree renders its lines only now.
      clearTimeout(timer)
      timer = setTimeout(findTop, SETTLE_MS)
    }
    element.addEventListener('scroll', onScroll, { passive: true })
    return () => {
      clearTimeout(timer)
      element.removeEventListener('scroll', onScroll)
    }
  }, [tree, flat, selected])
  return { top: top < flat.length ? top : -1, showsSelection }
}
