/** The entries of a tree, and which of them is selected. A new selection unfolds the ancestors of its row. */
import {
  useEffectEvent,
  useLayoutEffect,
  useMemo,
  useState,
  type Dispatch,
  type RefObject,
  type SetStateAction,
} from 'react'
import { bySeverity, type Layout, type Problem } from '../../../codec/index.ts'
import type { OpenedRow } from '../../document/opened-rows.ts'
import { useSelection, type Selection } from '../../document/selection.ts'
import { useDocument, useShownBytes, useShownLayout } from '../../document/shown-bytes.ts'
import { useView } from '../../ui/view-store.ts'
import { isUnwrapped, ownerRow } from './compact-rules.ts'
import { ancestorKeys, HEADER_OPEN, UNTOUCHED, withOpen, type Expansion } from './expansion.ts'
import { locate, type DecompressedLayouts, type FlatTree } from './flat-tree.ts'
import { flattenLayout } from './flatten.ts'

export interface Listing {
  readonly flat: FlatTree
  /** The worst problem of each path. */
  readonly problems: ReadonlyMap<string, Problem>
  /** The paths of rows with a problem, or that had one since they were selected. */
  readonly wrong: readonly string[]
  /** The selection, once its row is there: one in a compressed batch waits for that to be decompressed. */
  readonly located: Selection | null
  /** The selected entry, or -1. */
  readonly selected: number
  /** Whether that entry is the selected row itself. */
  readonly isExact: boolean
  /** The size in bytes of the longest layout, which decides the width of the offsets. */
  readonly maxLength: number
  readonly setExpansion: Dispatch<SetStateAction<Expansion>>
  /** Selects an entry that no path names, by its key. */
  readonly point: (key: string | null) => void
}

/** Pixels of a line that a table cannot use: spine, offset, the menu's button and a scrollbar. */
const TABLE_MARGIN = 90

/** The shown layout without the edits, undos and redos since it arrived. */
function useArrivedLayout(): Layout {
  const layout = useShownLayout()
  const { document } = useShownBytes()
  const isEdited = useDocument(document, ({ lastEdit, changed }) => lastEdit !== null || changed.length > 0)
  const [arrived, setArrived] = useState(layout)
  const isSameMessage = layout.subject.schema === arrived.subject.schema
  const current = isEdited && isSameMessage ? arrived : layout
  if (current !== arrived) setArrived(current)
  return current
}

export function useListing(isCompact: boolean, element: RefObject<HTMLElement | null>): Listing {
  const { document, fault, mistakes, ruleMarks, unfoldsHeader } = useShownBytes()
  const layout = useShownLayout()
  const opened = useDocument(document, (state) => state.opened)
  const selection = useSelection(({ selected }) => (selected?.document === document.id ? selected : null))
  const width = useWidth(element)
  const tableWidth = useView((view) => view.showsTables) ? width - TABLE_MARGIN : 0
  const measured = useArrivedLayout()
  const [expansion, setExpansion] = useState(UNTOUCHED)
  const [pointed, point] = useState<string | null>(null)
  const isPointed = pointed !== null && selection?.from === 'tree'

  const contents = useMemo(() => findContents(layout, opened), [layout, opened])
  const isTruncated = mistakes?.[0]?.isTruncation === true
  const problems = useMemo(() => {
    const all = [...contents.values(), layout].flatMap((one) => [...problemsByPath(one)])
    return new Map(isTruncated ? all.filter(([, { severity }]) => severity !== 'incomplete') : all)
  }, [layout, contents, isTruncated])
  // A selected row that had a problem stays listed while the user corrects it.
  const [held, setHeld] = useState<string>()
  const faultPath = mistakes ? undefined : fault?.path
  const wrong = useMemo(() => {
    const paths = [...problems].flatMap(([path, { severity }]) => (severity === 'info' ? [] : [path]))
    const blamed = [...(mistakes ?? []), ...(ruleMarks ?? [])].map(({ path }) => path)
    return [...paths, ...[...blamed, faultPath, held].filter((path): path is string => Boolean(path))]
  }, [problems, mistakes, ruleMarks, faultPath, held])
  const selectedWrong = selection && wrong.includes(selection.path) ? selection.path : undefined
  if (selectedWrong !== held) setHeld(selectedWrong)
  // A click on a byte selects its field; a link can request the byte's own row.
  const wanted =
    isCompact && !isPointed && (selection?.from === 'link' || selection?.from === 'tree') ? selection.path : undefined
  const wantedRow = useMemo(
    () => (isOmittedPath(layout, contents, wanted) ? wanted : undefined),
    [layout, contents, wanted],
  )
  const flat = useMemo(
    () =>
      flattenLayout(layout, { isCompact, expansion, contents, tableWidth, measured, pinned: wrong, wanted: wantedRow }),
    [layout, isCompact, expansion, contents, tableWidth, measured, wrong, wantedRow],
  )

  const unfoldHeader = useEffectEvent(() => {
    // The causes of a malformed frame will need the room.
    if (!unfoldsHeader || !isCompact || expansion !== UNTOUCHED || wrong.length > 0) return
    const spare = countSpareRows(element.current!)
    if (spare <= 0) return
    const unfolded = flattenLayout(layout, { isCompact, expansion: HEADER_OPEN, contents, tableWidth, pinned: wrong })
    if (unfolded.length - flat.length <= spare) setExpansion(HEADER_OPEN)
  })
  // Once, when the tree first has a size.
  useLayoutEffect(() => {
    const observer = new ResizeObserver(() => {
      if (!element.current?.offsetWidth) return
      observer.disconnect()
      unfoldHeader()
    })
    observer.observe(element.current!)
    return () => observer.disconnect()
  }, [element])

  const found = useMemo(() => (selection ? flat.locate(selection.path) : undefined), [flat, selection])
  const located = found ? selection : null
  const [seen, setSeen] = useState({ located: null as Selection | null, isCompact })
  if (located !== seen.located || isCompact !== seen.isCompact) {
    setSeen({ located, isCompact })
    if (!isPointed) point(null)
    const start = isCompact === seen.isCompact ? expansion : UNTOUCHED
    if (!found || isPointed) setExpansion(start)
    else {
      const row = isCompact && wantedRow === undefined ? ownerRow(found.layout, found.row) : found.row
      const isListed = isCompact === seen.isCompact && [found.row, row].some((at) => flat.entryOf(at, found.host) >= 0)
      setExpansion(isListed ? start : withOpen(start, ancestorKeys(found.layout, row, isCompact), true))
    }
  }

  // A typed list makes its array grow, which would fold it around the input.
  const isTyping = useDocument(document, (state) => state.isTyping)
  const isTypedElement = isTyping && found !== undefined && found.layout.shape(found.row).role === 'element'
  if (isTypedElement && flat.entryOf(found.row, found.host) < 0) {
    const unfolded = withOpen(expansion, ancestorKeys(found.layout, found.row, isCompact), true)
    if (unfolded !== expansion) setExpansion(unfolded)
  }

  const selected = useMemo(() => {
    const entry = isPointed ? flat.entryOfKey(pointed) : -1
    return entry < 0 && found ? flat.nearest(found) : entry
  }, [flat, found, pointed, isPointed])
  const isExact = selected >= 0 && flat.path(selected) === selection?.path
  const maxLength = Math.max(...[layout, ...contents.values()].map(({ bytes }) => bytes.length))
  return { flat, problems, wrong, located, selected, isExact, maxLength, setExpansion, point }
}

/** The height of a row whose description takes two lines. */
const TALL_ROW_HEIGHT = 34
/** For the bar of a pair that arrives with warnings, which comes a moment later. */
const RESERVED_HEIGHT = 56

function countSpareRows(tree: HTMLElement): number {
  const [box, last] = [tree, tree.lastElementChild ?? tree].map((element) => element.getBoundingClientRect().bottom)
  return Math.floor((Math.min(box!, innerHeight) - last! - RESERVED_HEIGHT) / TALL_ROW_HEIGHT)
}

function isOmittedPath(layout: Layout, contents: DecompressedLayouts, path: string | undefined): boolean {
  const found = path === undefined || path === 'header' ? undefined : locate(layout, contents, path)
  return (
    found !== undefined && (ownerRow(found.layout, found.row) !== found.row || isUnwrapped(found.layout, found.row))
  )
}

/** The element's width in steps of 20 pixels. Unlimited until it has one. */
function useWidth(element: RefObject<HTMLElement | null>): number {
  const [width, setWidth] = useState(Infinity)
  useLayoutEffect(() => {
    const observer = new ResizeObserver(() => {
      const now = element.current?.offsetWidth ?? 0
      if (now > 0) setWidth(now - (now % 20))
    })
    observer.observe(element.current!)
    return () => observer.disconnect()
  }, [element])
  return width
}

function findContents(layout: Layout, opened: readonly OpenedRow[]): DecompressedLayouts {
  const contents = new Map<number, Layout>()
  for (const { path, layout: content } of opened) {
    const row = layout.row(path)
    // A link may name the batch, whose last row is the compressed one.
    if (content && row >= 0) contents.set(layout.subtreeEnd(row) - 1, content)
  }
  return contents
}

/** The most severe problem of each path. One whose path has no row belongs to the nearest ancestor that has. */
function problemsByPath(layout: Layout): ReadonlyMap<string, Problem> {
  const worst = new Map<string, Problem>()
  for (const problem of layout.problems) {
    let path = problem.path
    while (path !== '' && layout.row(path) < 0) path = path.replace(/(?:^|[.[])[^.[]*$/, '')
    const known = worst.get(path)
    if (known === undefined || bySeverity(problem, known) < 0) worst.set(path, problem)
  }
  return worst
}
