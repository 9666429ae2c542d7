/**
 * The area above the tree's rows: the column names, the headings of a table that has scrolled under it, and on a phone
 * the path.
 */
import { useEffect, useState, type ReactElement, type RefObject } from 'react'
import type { FlatTree } from './flat-tree.ts'
import { rowName } from './row-labels.ts'
import { TableHead } from './table-line.tsx'
import type { TreeMarks } from './tree-item.ts'
import { RowGuides, StepBadge } from './tree-row.tsx'

const SETTLE_MS = 80

interface TreeHeadProps {
  readonly flat: FlatTree
  readonly marks: TreeMarks
  /** The selected entry, or -1. */
  readonly selected: number
  readonly tree: RefObject<HTMLElement | null>
}

export function TreeHead({ flat, marks, selected, tree }: TreeHeadProps): ReactElement {
  const top = useTopTableLine(tree)
  const isInTable = top >= 0 && top < flat.length && !flat.isCell(top) && flat.table(top) !== undefined
  // The compact tree has no row for the body.
  const body = flat.isCompact && marks.stepOf ? flat.layout.row('body') : -1
  return (
    <>
      <p className="tree-path">
        <bdi translate="no">{formatPath(flat, selected)}</bdi>
      </p>
      <div className="tree-head" aria-hidden="true">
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
      </div>
      {body >= 0 && <StepBadge step={marks.stepOf?.(flat.layout, body)} />}
    </>
  )
}

/** Formats the ancestors of an entry: `TopicData[0] / PartitionData[0] / Records`. */
function formatPath(flat: FlatTree, entry: number): string {
  const names: string[] = []
  for (let at = entry < 0 ? -1 : flat.parent(entry); at >= 0; at = flat.parent(at)) names.unshift(rowName(flat, at))
  if (names.length === 0) return flat.layout.rowCount > 0 ? flat.layout.name(0) : ''
  return names.join(' / ').replaceAll(' / [', '[')
}

/** The entry of the table line that is at the top of the scrolled tree; -1 if that row is not in a table. */
function useTopTableLine(tree: RefObject<HTMLElement | null>): number {
  const [top, setTop] = useState(-1)
  useEffect(() => {
    const element = tree.current!
    const findTop = (): void => {
      const edge = element.getBoundingClientRect().top
      const line = [...element.querySelectorAll<HTMLElement>('.is-table')].find((one) => {
        const box = one.getBoundingClientRect()
        return box.top < edge && box.bottom >= edge
      })
      setTop(Number(line?.dataset['entry'] ?? -1))
    }
    let timer: ReturnType<typeof setTimeout> | undefined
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
  }, [tree])
  return top
}
