/** The object tree of the bytes around: every row of the layout, selected, opened and edited in place. */
import {
  useCallback,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  useImperativeHandle,
  type Ref,
} from 'react'
import type { VirtualizerHandle } from 'virtua'
import type { Layout } from '../../../codec/index.ts'
import type { OpenedRow } from '../../document/opened-rows.ts'
import { selectionStore, useSelection, type Selection } from '../../document/selection.ts'
import { useDocument, useShownBytes, useShownLayout } from '../../document/shown-bytes.ts'
import { useWords } from '../../text/use-words.ts'
import { showRows } from '../../ui/show-rows.ts'
import { useResized } from '../../ui/use-resized.ts'
import { useView } from '../../ui/view-store.ts'
import { EditorHostProvider } from '../editors/editor-host.ts'
import { offsetDigits } from '../grid/columns.ts'
import { AdderRow } from './adder-row.tsx'
import { ALL_CLOSED, ALL_OPEN, ancestorKeys, openTest, withOpen } from './expansion.ts'
import { flatten, FRAME_KEY, type Contents, type FlatTree } from './flatten.ts'
import { useShortSpace } from './header-summary.ts'
import { LongTree } from './long-tree.tsx'
import { problemsByPath, touches } from './row-marks.ts'
import { TreeCommands, TreeCommandsProvider } from './tree-commands.ts'
import { treeKey, treePaste } from './tree-keys.ts'
import { TreeRow } from './tree-row.tsx'
import { usePinnedRow } from './use-pinned-row.ts'
import './tree.css'

/** Rows up to which all are in the page; beyond, the page has only those in view. */
const MOST_ROWS = 300

export interface TreeHandle {
  expandAll(open: boolean): void
}

interface ObjectTreeProps {
  /** Shows a row for every field, with offsets and sizes, in place of the compact tree. */
  readonly isEveryField?: boolean
  /** Hides the tree but keeps what is open in it. */
  readonly hidden?: boolean
  readonly ref?: Ref<TreeHandle>
}

/** The head with its columns, and the tree. */
export function ObjectTree({ hidden, ref }: ObjectTreeProps) {
  const bytes = useShownBytes()
  const { id: documentId } = bytes.document
  const layout = useShownLayout()
  const was = useDocument(bytes.document, (state) => state.was)
  const changed = useDocument(bytes.document, (state) => state.changed)
  const opened = useDocument(bytes.document, (state) => state.opened)
  const wraps = useView((view) => view.wrapsDescriptions)
  const selection = useSelection(({ selected }) => (selected?.document === documentId ? selected : null))
  const words = useWords()
  const [expansion, setExpansion] = useState(ALL_OPEN)
  useImperativeHandle(ref, () => ({ expandAll: (open) => setExpansion(open ? ALL_OPEN : ALL_CLOSED) }), [])
  const [pointed, setPointed] = useState<string | null>(null)
  const [tagsAt, setTagsAt] = useState<string | null>(null)

  const contents = useMemo(() => findContents(layout, opened), [layout, opened])
  const flat = useMemo(() => flatten(layout, openTest(expansion), contents), [layout, expansion, contents])
  const problems = useMemo(
    () => new Map([...contents.values(), layout].flatMap((one) => [...problemsByPath(one)])),
    [layout, contents],
  )

  // A selection inside a compressed batch is revealed once that is decompressed.
  const place = useMemo(() => selection && flat.locate(selection.path), [flat, selection])
  const located = place ? selection : null
  const [seen, setSeen] = useState<Selection | null>(null)
  if (located !== seen) {
    setSeen(located)
    if (selection?.from !== 'tree') {
      setPointed(null)
    }
    const isPointed = selection?.from === 'tree' && pointed !== null
    if (place && !isPointed) setExpansion(withOpen(expansion, ancestorKeys(place.layout, place.row), true))
  }

  const pointedEntry = pointed === null ? -1 : entryOfKey(flat, pointed)
  const foundEntry = useMemo(() => (selection === null ? -1 : flat.find(selection.path)), [flat, selection])
  const selectedEntry = pointedEntry >= 0 && !flat.adds(pointedEntry) ? pointedEntry : foundEntry
  const active = pointedEntry >= 0 ? pointedEntry : Math.max(selectedEntry, 0)

  const element = useRef<HTMLDivElement>(null)
  const scroller = useRef<VirtualizerHandle>(null)
  const typed = useRef({ text: '', time: 0 })
  const [commands] = useState(() => new TreeCommands(bytes))
  const { id } = commands

  const scrollTo = useCallback(
    (entry: number, centre = false): void => {
      const tree = element.current
      const row = document.getElementById(`tree-${id}-${entry}`)
      // A long tree has only the rows in view and the active one, wherever that is.
      if (tree && row) showRows(tree, topIn(tree, row), topIn(tree, row) + row.scrollHeight, centre)
      else scroller.current?.scrollToIndex(entry, { align: centre ? 'center' : 'nearest' })
    },
    [id],
  )
  useLayoutEffect(() => {
    commands.see({
      flat,
      active,
      element: element.current,
      changeExpansion: setExpansion,
      point: setPointed,
      openTags: setTagsAt,
      scrollTo,
    })
  }, [commands, flat, active, scrollTo])

  const isMeasured = useShortSpace(element, (isShort) => {
    const needsHeader = [selection?.path ?? '', ...problems.keys()].some((path) => /^(size|header)\b/.test(path))
    if (isShort && !needsHeader) setExpansion((now) => withOpen(now, [FRAME_KEY], false))
  })
  const pin = usePinnedRow(element)
  const follow = useEffectEvent((to: Selection) =>
    pin.restore(() => {
      // What was clicked does not move, unless its editor would be cut off.
      const isHere = to.from === 'tree'
      if (selectedEntry < 0 || (isHere && !element.current?.querySelector('.is-editing'))) return
      scrollTo(selectedEntry, !isHere)
      if (to.focusTree) element.current?.focus({ preventScroll: true })
    }),
  )
  useEffect(() => {
    if (located !== null) follow(located)
  }, [located])
  // Something else in the pane was opened or closed.
  useResized(element, () => {
    if (selectedEntry >= 0) scrollTo(selectedEntry)
  })

  const row = (entry: number) => {
    if (flat.adds(entry)) {
      const key = flat.key(entry)
      return <AdderRow key={key} flat={flat} entry={entry} active={entry === active} open={tagsAt === key} />
    }
    const at = flat.row(entry)
    const path = flat.path(entry)
    const isOwn = flat.layoutOf(entry) === layout
    return (
      <TreeRow
        key={flat.key(entry)}
        flat={flat}
        entry={entry}
        active={entry === active}
        selected={entry === selectedEntry}
        changed={changed.length > 0 && isOwn && layout.isLeaf(at) && touches(changed, layout.start(at), layout.end(at))}
        was={was?.path === path ? was.text : undefined}
        problem={problems.get(path)}
        step={isOwn ? bytes.stepOf?.(layout, at) : undefined}
        tagsOpen={tagsAt === path}

        words={words}
      />
    )
  }
  const maxLength = Math.max(...[layout, ...contents.values()].map(({ bytes }) => bytes.length))
  const long = flat.length > MOST_ROWS
  const entries = useMemo(() => Array.from({ length: flat.length }, (_, entry) => entry), [flat.length])

  return (
    <TreeCommandsProvider value={commands}>
      <EditorHostProvider value={commands}>
        <div
          className="object-tree"
          hidden={hidden}
          data-wrap={wraps}
          data-measured={isMeasured}
          data-offset-digits={offsetDigits(maxLength)}
          data-size-digits={String(maxLength).length}
        >
          <div className="tree-head">
            <span className="row-offset">offset</span>
            <span className="row-size">size</span>
            <span className="tree-head-fields">field, type, value</span>
          </div>
          <p id={`tree-${id}-keys`} className="visually-hidden">
            {KEYS}
          </p>
          <div
            ref={element}
            role="tree"
            tabIndex={0}
            className="tree"
            aria-label={`${layout.rowCount > 0 ? layout.name(0) : bytes.title} object tree`}
            aria-describedby={`tree-${id}-keys`}
            aria-activedescendant={`tree-${id}-${active}`}
            onKeyDown={(event) => {
              // Keys in an editor or a choice of a row are not meant for the tree.
              if (event.target !== event.currentTarget) return
              if (treeKey(event, flat, active, commands, typed.current)) event.preventDefault()
            }}
            {...pin.handlers}
            onPaste={(event) => treePaste(event, flat, active, commands)}
            onMouseLeave={() => selectionStore.getState().hover(documentId, null)}
          >
            {long ? <LongTree ref={scroller} entries={entries} row={row} active={active} /> : entries.map(row)}
          </div>
        </div>
      </EditorHostProvider>
    </TreeCommandsProvider>
  )
}

/** Screen readers read it once when the tree gets the focus. */
const KEYS =
  'Enter edits a value. Delete removes an element, a record or a tagged field, and makes a nullable field null. ' +
  'Insert adds an element. Control D duplicates one, Alt with the up or down arrow moves it.'

/** Where a row begins within everything that its tree can scroll to. */
const topIn = (tree: HTMLElement, row: HTMLElement): number =>
  row.getBoundingClientRect().top - tree.getBoundingClientRect().top - tree.clientTop + tree.scrollTop

function findContents(layout: Layout, opened: readonly OpenedRow[]): Contents {
  const contents = new Map<number, Layout>()
  for (const { path, layout: content } of opened) {
    const row = layout.row(path)
    // A link may name the batch, whose last row is the compressed one.
    if (content && row >= 0) contents.set(layout.subtreeEnd(row) - 1, content)
  }
  return contents
}

/** The entry of a key of a row that no path names: the adding row of a list, or a group without a segment. */
function entryOfKey(flat: FlatTree, key: string): number {
  if (key.endsWith('+')) return flat.adderOf(flat.find(key.slice(0, -1)))
  const parent = flat.find(key.replace(/\/[^/]*$/, ''))
  for (let entry = parent + 1; parent >= 0 && entry < flat.length && flat.parent(entry) >= parent; entry++)
    if (flat.parent(entry) === parent && flat.key(entry) === key) return entry
  return -1
}
