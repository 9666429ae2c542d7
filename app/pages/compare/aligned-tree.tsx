/** The trees of two frames as one list of rows, with the editors of the ordinary tree. */
import { useCallback, useEffect, useEffectEvent, useRef, type KeyboardEvent, type ReactElement } from 'react'
import { Virtualizer, type VirtualizerHandle } from 'virtua'
import {
  type ComparedNode,
  DIFFERENCE_LABELS,
  findMarkedSecrets,
  formatQuantity,
  hexDigits,
  hexPairs,
  labelType,
  labelValue,
  type Layout,
  meaningOf,
  nameElement,
  type Pair,
} from '../../../codec/index.ts'
import { shownSecrets } from '../../document/secret-content.ts'
import { endHover, selectionStore, useSelection } from '../../document/selection.ts'
import { ShownBytesProvider, useShownBytes, type ShownBytes } from '../../document/shown-bytes.ts'
import { currentEntry } from '../../routing/browser-history.ts'
import { Twist } from '../../ui/icons.tsx'
import { useView } from '../../ui/view-store.ts'
import { setNull } from '../../viewer/editors/edit-commands.ts'
import { editorOf, editorValue } from '../../viewer/editors/edit-kind.ts'
import { EditorHostProvider, type EditorHost, useEditorHost } from '../../viewer/editors/editor-host.ts'
import { FieldEditor } from '../../viewer/editors/field-editor.tsx'
import { findFirstValue } from '../../viewer/editors/new-element.ts'
import {
  focusAndSelect,
  ignoreSecondClick,
  typeIntoSelection,
  useTypeToEdit,
} from '../../viewer/editors/type-to-edit.ts'
import { barStore } from '../../viewer/find/open-bar.ts'
import { fieldStart } from '../../viewer/grid/leaves.ts'
import { SteadyRow } from '../../viewer/steady-row.tsx'
import { nameListedPartition, nameTopic } from '../../viewer/tree/describe-row.ts'
import { fieldWireType } from '../../viewer/tree/row-labels.ts'
import { RowBytes } from '../../viewer/tree/row-bytes.tsx'
import { SIZE_AND_HEADER_PATHS, summaryText } from '../../viewer/tree/row-summary.tsx'
import { otherSlot, type Slot } from './comparison.ts'
import type { ListedPairs } from './listed-pairs.ts'
import { titleOfType } from '../../text/type-title.ts'

const ROW_HEIGHT = 24
/** As in compare-page.css. */
const STACKED = '(max-width: 767px)'
/** How many rows stay in view above one that was chosen outside the list, to show its element. */
const CONTEXT_ROWS = 3
const PAGE_ROWS = 15
const MAX_SHOWN_BYTES = 6
const KEYS = 'Press N or P for the next or previous difference, Left or Right to choose a side, and Enter to edit.'

const pathOf = ({ layout, row }: ComparedNode): string => layout.path(row)
const isRealDifference = ({ kind, incidental }: Pair): boolean => kind !== undefined && !incidental

interface AlignedTreeProps extends ListedPairs {
  readonly isCompact: boolean
  readonly shown: Readonly<Record<Slot, ShownBytes>>
  readonly selected: Pair | undefined
  /** The side of the selection. */
  readonly slot: Slot
  /** A malformed frame after its fix. Its rows are not in the document, so they cannot be edited. */
  readonly repaired: Layout | undefined
  readonly onToggleHeader: () => void
}

/** Scrolls no further than the row needs, so that the headings stay in view. The list may not have drawn it yet. */
function scrollPageToRow(list: HTMLElement, index: number, count: number): void {
  // There a row has A above B, and no fixed height.
  if (matchMedia(STACKED).matches) return list.scrollIntoView({ block: 'nearest' })
  const { top, height } = list.getBoundingClientRect()
  const listScroll = Math.max(0, Math.min((index - CONTEXT_ROWS) * ROW_HEIGHT, count * ROW_HEIGHT - height))
  const covered = Number.parseFloat(getComputedStyle(document.documentElement).scrollPaddingBottom) || 0
  const hidden = top + (index + 1) * ROW_HEIGHT - listScroll - (innerHeight - covered)
  if (hidden > 0) scrollBy(0, hidden)
}

export function AlignedTree(props: AlignedTreeProps) {
  const { pairs, levels, header, isCompact, shown, selected, slot, repaired, onToggleHeader } = props
  const element = useRef<HTMLDivElement>(null)
  const scroller = useRef<VirtualizerHandle>(null)
  const wantsFocus = useRef(false)
  /** Whether N or P has made the selection. They then go on stepping, also from a value. */
  const isStepping = useRef(false)
  const secretsShown = useView((view) => view.secretsShown)
  const active = selected ? pairs.indexOf(selected) : -1
  const reveal = useCallback(() => {
    const list = scroller.current
    if (!list || active < 0) return
    const top = list.getItemOffset(active) - list.scrollOffset
    const isInView = top >= 0 && top + ROW_HEIGHT <= list.viewportSize
    const hasFocus = element.current?.contains(window.document.activeElement)
    // A match goes to the top: its differences follow it, and in a low window the list's end is out of sight.
    const isMatch = barStore.getState().open?.kind === 'find'
    const from = selectionStore.getState().selected?.from
    const isJump = (isMatch || !isInView) && from === 'grid' && !hasFocus
    if (isJump) list.scrollToIndex(active, { align: 'start', offset: -ROW_HEIGHT })
    else if ((from === 'inspector' || from === 'link') && !hasFocus)
      list.scrollToIndex(Math.max(active - CONTEXT_ROWS, 0), { align: 'start' })
    else list.scrollToIndex(active, { align: 'nearest' })
  }, [active])
  useEffect(() => reveal(), [reveal])
  // In a narrow or low window the page scrolls as a whole, and the list begins out of sight.
  const isLinked = useSelection((state) => state.selected?.from === 'link') && active >= 0
  const showLinkedRow = useEffectEvent(() => element.current && scrollPageToRow(element.current, active, pairs.length))
  useEffect(() => {
    const isScrollRestored = (currentEntry()?.scrollY ?? 0) > 0
    if (isLinked && !isScrollRestored) showLinkedRow()
  }, [isLinked])
  // Scroll to the first difference, because the ancestors of one in a record would fill a laptop's screen.
  const first = active < 0 ? pairs.findIndex(isRealDifference) : -1
  useEffect(() => {
    if (first > 0) scroller.current?.scrollToIndex(first - 1, { align: 'start' })
  }, [first])

  const select = (pair: Pair | undefined, wanted = slot, edits = false): boolean => {
    const side = pair?.[wanted] ? wanted : otherSlot(wanted)
    const node = pair?.[side]
    wantsFocus.current = edits
    isStepping.current = false
    if (node) selectionStore.getState().select(side, pathOf(node), 'tree')
    return node !== undefined
  }
  const findFromActive = (by: number, test: (pair: Pair) => boolean): Pair | undefined =>
    by > 0 ? pairs.slice(active + 1).find(test) : pairs.slice(0, Math.max(active, 0)).findLast(test)
  const step = (by: number): void => void select(pairs[Math.min(Math.max(active + by, 0), pairs.length - 1)])
  const isTypable = (node: ComparedNode | undefined): boolean =>
    node !== undefined &&
    editorOf(node.layout, node.row, pathOf(node), { secretsShown, isReadOnly: node.layout === repaired }).isTypable

  const { document } = shown[slot]
  const host: EditorHost = {
    document,
    set: (path, value) => document.edit({ op: 'set', path, value }),
    edit: (edit) => document.edit(edit),
    editFirstValue(path) {
      const first = findFirstValue(document, path)
      wantsFocus.current = first !== undefined
      selectionStore.getState().select(slot, first ?? path, 'tree')
      return first !== undefined
    },
    leaveEditor(by) {
      document.settle()
      element.current?.focus({ preventScroll: true })
      if (by) step(by)
    },
    editNext(_, by) {
      const next = findFromActive(by, (pair) => isTypable(pair[slot]))
      return next && select(next, slot, true) ? pathOf(next[slot]!) : undefined
    },
    keepFocus: (event) => event.preventDefault(),
    onEditorMount(input) {
      if (!input || !wantsFocus.current) return
      wantsFocus.current = false
      focusAndSelect(input)
    },
  }
  useTypeToEdit(element, selected, () => {
    const editor = element.current?.querySelector<HTMLElement>('[data-editor]')
    const node = selected?.[slot]
    return editor && node ? { ...node, document, focusEditor: () => focusAndSelect(editor) } : undefined
  })
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.target !== event.currentTarget) return
    const { key } = event
    const isStepKey = key === 'n' || key === 'p'
    if (!(isStepKey && isStepping.current) && typeIntoSelection(event.nativeEvent)) return
    if (event.ctrlKey || event.metaKey || event.altKey) return
    const by = { ArrowDown: 1, ArrowUp: -1, PageDown: PAGE_ROWS, PageUp: -PAGE_ROWS, End: Infinity, Home: -Infinity }[
      key
    ]
    if (by !== undefined) step(by)
    else if (isStepKey) select(findFromActive(key === 'n' ? 1 : -1, isRealDifference))
    else if (key === 'ArrowLeft' || key === 'ArrowRight') select(selected, key === 'ArrowLeft' ? 'a' : 'b')
    else if (key === 'Enter' && header && selected === header.pair) onToggleHeader()
    else if (key === 'Enter') select(selected, slot, true)
    else return
    isStepping.current = isStepKey
    event.preventDefault()
  }

  const renderRow = (pair: Pair, index: number): ReactElement => {
    const isActive = index === active
    const label = pair.kind && DIFFERENCE_LABELS[pair.kind]
    const isFolded = pair === header?.pair ? header.isFolded : undefined
    const side = (own: Slot): ReactElement => (
      <ShownBytesProvider value={shown[own]}>
        {pair[own] ? (
          <Side
            node={pair[own]}
            level={levels[index]!}
            isCompact={isCompact}
            isFolded={isFolded}
            isDifferent={pair.kind !== undefined}
            isReadOnly={pair[own].layout === repaired}
            isSelected={isActive && own === slot}
            onSelect={(edits) => {
              if (edits) ignoreSecondClick()
              select(pair, own, edits)
            }}
          />
        ) : (
          <div className="aligned-side is-absent" />
        )}
      </ShownBytesProvider>
    )
    return (
      // The active row has a constant key: an edit can add or remove rows above it, and its editor must keep the focus.
      <div
        key={isActive ? 'active' : index}
        id={`aligned-${index}`}
        className="aligned-row"
        role="treeitem"
        aria-level={levels[index]}
        aria-selected={isActive}
        aria-expanded={isFolded === undefined ? undefined : !isFolded}
        onClick={isFolded === undefined ? undefined : onToggleHeader}
        data-kind={pair.kind}
        data-incidental={pair.incidental}
      >
        {side('a')}
        <span className="aligned-kind">{label && `${label.mark} ${pair.incidental ? 'incidental' : label.word}`}</span>
        {side('b')}
      </div>
    )
  }
  if (pairs.length === 0)
    return <p className="aligned compare-intro">Select a byte or choose All fields to edit either frame.</p>
  return (
    <div
      ref={element}
      className="aligned steady-rows"
      role="tree"
      tabIndex={0}
      aria-label="Aligned fields"
      aria-description={KEYS}
      aria-activedescendant={active < 0 ? undefined : `aligned-${active}`}
      onKeyDown={onKeyDown}
      onMouseLeave={endHover}
      onWheel={endHover}
    >
      <EditorHostProvider value={host}>
        <Virtualizer ref={scroller} data={pairs} itemSize={ROW_HEIGHT} keepMounted={active < 0 ? [] : [active]}>
          {renderRow}
        </Virtualizer>
      </EditorHostProvider>
      <SteadyRow list={element} selected={selected?.[slot] && pathOf(selected[slot])} isVirtual reveal={reveal} />
    </div>
  )
}

interface SideProps {
  readonly node: ComparedNode
  readonly level: number
  readonly isCompact: boolean
  /** Undefined for all rows but that of size and header. */
  readonly isFolded: boolean | undefined
  readonly isDifferent: boolean
  readonly isReadOnly: boolean
  readonly isSelected: boolean
  readonly onSelect: (edits: boolean) => void
}

function Side({ node, level, isCompact, isFolded, isDifferent, isReadOnly, isSelected, onSelect }: SideProps) {
  const { layout, row, shape } = node
  const { document } = useShownBytes()
  const host = useEditorHost()
  const secretsShown = useView((view) => view.secretsShown)
  const path = pathOf(node)
  const name = shape.role === 'element' ? `[${layout.indexOf(row)}]` : layout.name(row)
  const isSizeAndHeader = isFolded !== undefined
  const { text, look, encoding } = labelValue(layout, row, secretsShown)
  const { kind, isMasked, isEditable, isTypable } = editorOf(layout, row, path, { secretsShown, isReadOnly })
  const meaning = shape.secret === true || shape.notation ? undefined : meaningOf(layout, row)
  // An element's key may not be listed.
  const elementName = text === '' ? nameElement(layout, row)?.text : nameListedPartition(layout, row)
  const knownName = elementName ?? nameTopic(layout, row)
  const isEditing = isSelected && isEditable
  const [start, end] = [fieldStart(layout, row), layout.end(row)]
  const secrets = secretsShown
    ? []
    : isReadOnly
      ? findMarkedSecrets(layout)
      : shownSecrets(document.store.getState(), layout)
  const type = isSizeAndHeader ? formatQuantity(end, 'byte') : (fieldWireType(shape) ?? labelType(shape))
  return (
    <div
      className={isSelected ? 'aligned-side is-selected' : 'aligned-side'}
      data-region={shape.region}
      data-path={path}
      onClick={({ target }) => isSelected || onSelect((target as Element).matches('.is-typable'))}
      onMouseMove={() => selectionStore.getState().hover(document.id, path)}
    >
      <span className="row-offset" translate="no">
        {hexDigits(isSizeAndHeader ? 0 : start)}
      </span>
      <span className="row-spine" />
      <span className="aligned-label">
        <span className="row-guides">{' '.repeat(level - 1)}</span>
        {isSizeAndHeader && (
          <span className="row-twist">
            <Twist />
          </span>
        )}
        <span className="row-name" translate="no">
          {isSizeAndHeader ? 'Size and header' : name}
        </span>
      </span>
      <span className="row-type" translate="no" title={titleOfType(type)}>
        {type}
      </span>
      {isEditing ? (
        <FieldEditor
          kind={kind!}
          shape={shape}
          path={path}
          label={name}
          isMasked={isMasked}
          value={editorValue(layout, row, kind)}
          onNull={(isNull) => void setNull(host, { layout, row, path }, isNull)}
        />
      ) : (
        <span
          className={`row-value${look === 'null' ? ' is-null' : ''}${isTypable ? ' is-typable' : ''}`}
          translate="no"
        >
          {isFolded ? summarizeHeader(layout) : text}
        </span>
      )}
      {encoding !== undefined && (isDifferent || !isCompact) && (
        <span className="row-encoding" translate="no">
          {' '}
          ({encoding})
        </span>
      )}
      {knownName !== undefined && !isEditing && (
        <span className="aligned-name" translate="no" title={knownName}>
          {knownName}
        </span>
      )}
      {meaning !== undefined && !isEditing && (
        <span className="aligned-meaning" translate="no">
          {meaning}
        </span>
      )}
      {isEditing && <RowBytes layout={layout} row={row} />}
      {layout.isLeaf(row) && !isEditing && knownName === undefined && (
        <code className="aligned-bytes">
          {hexPairs(layout.bytes, secrets, start, Math.min(end, start + MAX_SHOWN_BYTES)).join(' ')}
          {end - start > MAX_SHOWN_BYTES && '…'}
        </code>
      )}
    </div>
  )
}

const summarizeHeader = (layout: Layout): string =>
  summaryText(
    SIZE_AND_HEADER_PATHS.map((path) => layout.row(path))
      .filter((row) => row >= 0)
      .map((row) => ({ name: layout.name(row), value: [labelValue(layout, row)] })),
  )
