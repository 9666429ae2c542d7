/** Two frames: the count of their differences, both grids, and their trees aligned by field. */
import { useCallback, useMemo, useState } from 'react'
import { createPortal } from 'react-dom'
import { useStore } from 'zustand'
import {
  alignMalformed,
  describeMistake,
  DIFFERENCE_LABELS,
  findMistakes,
  formatDeparture,
  formatFrameSize,
  getApi,
  isCompressed,
  offsetBefore,
  sameBytes,
  specLabel,
  type Layout,
  type Pair,
  type Repair,
} from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { selectionStore, useSelection } from '../../document/selection.ts'
import { useDocument, useShownBytes, type ShownBytes } from '../../document/shown-bytes.ts'
import { withFieldNames } from '../../text/row-labels.ts'
import { isWholeFrame } from '../../features/share/open-exchange.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { Segmented } from '../../ui/segmented.tsx'
import { Splitter } from '../../ui/splitter.tsx'
import { ONE_SIDE, useMedia } from '../../ui/use-media.ts'
import { useVerdicts, type PaneFrame } from '../../viewer/diagnosis/use-verdicts.ts'
import { FramePane } from '../../features/pane/frame-pane.tsx'
import { PaneView } from '../../features/pane/pane-view.ts'
import { InspectorSlot } from '../../viewer/inspector/inspector-slot.tsx'
import { AlignedTree } from './aligned-tree.tsx'
import { type ComparisonModel, findComparedVersions, SLOTS, type Slot, type View } from './comparison.ts'
import { FieldCounts } from './field-counts.tsx'
import { createListedTest, foldHeader, listCompactly, listEveryField, withAncestors } from './listed-pairs.ts'
import { SchemaLine } from './schema-line.tsx'
import { StepNotice } from './step-notice.tsx'

const SPLIT = { name: 'compare-panes', label: 'Width of A' }

const VIEWS = [
  { value: 'differences', label: 'Differences' },
  { value: 'all', label: 'All fields' },
  { value: 'trees', label: 'Separate trees' },
] as const

const SIDE_OPTIONS = [
  { value: 'request', label: 'Request' },
  { value: 'response', label: 'Response' },
] as const

/** The layout of a frame, followed by those of its decompressed batches. */
function useLayouts(document: ByteDocument): readonly Layout[] {
  const layout = useDocument(document, (state) => state.layout)
  const opened = useDocument(document, (state) => state.opened)
  return useMemo(() => [layout, ...opened.flatMap((row) => row.layout ?? [])], [layout, opened])
}

interface FrameComparisonProps extends Readonly<Record<Slot, ByteDocument>> {
  /** Where the inspector goes, at the foot of the page. */
  readonly inspectorContainer: HTMLElement | null
  readonly comparison: ComparisonModel
}

export function FrameComparison({ inspectorContainer, comparison, ...documents }: FrameComparisonProps) {
  const { a: documentA, b: documentB } = documents
  const [paneView] = useState(() => new PaneView({ isBoth: true }))
  const [current, onCurrent] = useState(0)
  const view = useStore(comparison.view)
  const [showsIncidental, showIncidental] = useState(false)
  const [isHeaderFolded, setHeaderFolded] = useState(true)
  const a = useLayouts(documents.a)
  const b = useLayouts(documents.b)
  const versions = findComparedVersions(documentA.store.getState(), documentB.store.getState())
  const side = versions?.side
  const selection = useSelection((state) => state.selected)
  // The selected field stays listed even if it is equal, so that it can be edited.
  const listsAll = view === 'all' || selection !== null
  const found = useMemo(() => findMistakes(a, b), [a, b])
  const { departure, mistakes, repair } = found
  const pairs = useMemo(() => alignMalformed(a, b, found, listsAll), [a, b, found, listsAll])
  const differences = useMemo(() => pairs.filter(({ kind }) => kind !== undefined), [pairs])
  const real = useMemo(() => differences.filter(({ incidental }) => !incidental), [differences])
  const isSame = useMemo(
    () => createSameTest(differences, repair, (repair?.side === 'a' ? a : b)[0]!),
    [differences, repair, a, b],
  )

  const slot = selection?.document === 'b' ? 'b' : 'a'
  const selected = useMemo(() => {
    if (!selection) return undefined
    const layouts = [...(slot === 'a' ? a : b), ...(repair?.side === slot ? [repair.layout] : [])]
    const rows = new Map(layouts.map((layout) => [layout, layout.row(selection.path)]))
    return pairs.find(({ [slot]: node }) => node && rows.get(node.layout) === node.row)
  }, [selection, slot, pairs, a, b, repair])
  const isEveryField = useStore(paneView.store, (state) => state.isEveryField === true)
  const listWith = useCallback(
    (extra?: Pair) => {
      const isNeeded = (pair: Pair): boolean =>
        pair === extra || (pair.kind !== undefined && (showsIncidental || !pair.incidental))
      const chosen = view === 'all' ? pairs : withAncestors(pairs, isNeeded)
      if (isEveryField) return listEveryField(chosen)
      const compact = listCompactly(chosen, isNeeded)
      return view === 'all' ? foldHeader(compact, isHeaderFolded, isNeeded) : compact
    },
    [view, pairs, showsIncidental, isEveryField, isHeaderFolded],
  )
  const listed = useMemo(() => listWith(selected), [listWith, selected])
  // Without the selection, which each match moves.
  const listedTests = useMemo(
    () => (view === 'differences' ? SLOTS.map((own) => createListedTest(() => listWith().pairs, own)) : []),
    [view, listWith],
  )
  const frames = useVerdicts(
    useMemo(
      () =>
        SLOTS.map((own, index): PaneFrame => {
          const node = own === slot ? undefined : selected?.[own]
          const cause = departure?.side === own ? { start: departure.offset, end: departure.offset + 1 } : undefined
          const name = own.toUpperCase()
          const document = own === 'a' ? documentA : documentB
          const counterpart = node?.layout.path(node.row)
          return {
            shown: { document, title: name, isSame, isListed: listedTests[index], cause, counterpart },
            name,
            heading: <Heading onConvert={(version) => comparison.convert(own, version)} />,
          }
        }),
      [comparison, documentA, documentB, slot, selected, departure, isSame, listedTests],
    ),
  )
  const shown = { a: frames[0]!.shown, b: frames[1]!.shown }
  const inspected = current === 0 ? [shown.a, shown.b] : [shown.b, shown.a]
  // The causes beside the grid tell the mistake, unless the comparison has found another one.
  const isWide = !useMedia(ONE_SIDE)
  const isBoth = useStore(paneView.store, (state) => state.isBoth) && isWide
  const malformed = departure ? SLOTS.indexOf(departure.side) : -1
  const fix = isBoth || malformed === current ? frames[malformed]?.verdict.fix : undefined
  const isMistakeTold = fix && 'bytes' in fix && repair && sameBytes(fix.bytes, repair.layout.bytes)
  const closed = SLOTS.flatMap((own) =>
    real.flatMap(({ [own]: node }) =>
      node?.layout.isLeaf(node.row) && !node.layout.origin && isCompressed(node.layout, node.row)
        ? [() => documents[own].open(node.layout.path(node.row))]
        : [],
    ),
  )

  return (
    <>
      <div className="compare-bar">
        <p role="status">
          {real.length === 0 && (
            <b>
              {repair
                ? 'No other differences'
                : differences.length === 0
                  ? 'The frames are identical'
                  : 'Only incidental differences'}
            </b>
          )}
          {Object.entries(DIFFERENCE_LABELS).map(([kind, { mark, word }]) => {
            const { length } = real.filter((pair) => pair.kind === kind)
            return (
              length > 0 && (
                <Phrase as="span" key={kind}>
                  <b>
                    {mark} {length}
                  </b>{' '}
                  {word}{' '}
                </Phrase>
              )
            )
          })}
        </p>
        <FieldCounts differences={real} selected={selected} slot={slot} />
        <label title="Differences in sizes, lengths, checksums, correlation IDs and timestamps, unless their encoding differs">
          <input type="checkbox" checked={showsIncidental} onChange={() => showIncidental(!showsIncidental)} />
          <Phrase> Show {differences.length - real.length} incidental</Phrase>
        </label>
        {closed.length > 0 && (
          <button type="button" className="text-button" onClick={() => closed.forEach((open) => void open())}>
            Decompress the large batches too
          </button>
        )}
        {side && (
          <Segmented
            label="Side"
            options={SIDE_OPTIONS}
            value={side}
            onChange={(next) => next !== side && comparison.showOtherSide()}
          />
        )}
        <Segmented
          label="View"
          options={VIEWS}
          value={view}
          onChange={(next: View) => comparison.view.setState(next)}
        />
      </div>
      {versions && <SchemaLine key={Object.values(versions).join()} {...versions} differences={real} />}
      {departure && (
        <button
          type="button"
          className="error-note"
          onClick={() => selectionStore.getState().select(departure.side, departure.path, 'inspector')}
        >
          <b>{withFieldNames(formatDeparture(departure, mistakes[0]!.truncated), a[0]!, b[0]!)}</b>{' '}
          {!isMistakeTold && (
            <span className="compare-mistake">{withFieldNames(describeMistake(mistakes[0]!), a[0]!, b[0]!)}</span>
          )}
        </button>
      )}
      <div className={view === 'trees' ? 'compare-panes' : 'compare-panes is-grids'}>
        <FramePane
          frames={frames}
          current={current}
          onCurrent={onCurrent}
          view={paneView}
          split={SPLIT}
          hasTree={view === 'trees'}
          hasOwnTree
          isTabLocal
          isSubject
        />
      </div>
      {inspectorContainer &&
        createPortal(<InspectorSlot shown={inspected} view={paneView} purpose="decoding" />, inspectorContainer)}
      {view !== 'trees' && (
        <>
          <Splitter name="compare-grids" label="Height of both grids" orientation="horizontal" />
          <AlignedTree
            {...listed}
            isCompact={!isEveryField}
            shown={shown}
            selected={selected}
            slot={slot}
            repaired={repair?.layout}
            onToggleHeader={() => setHeaderFolded(!isHeaderFolded)}
          />
        </>
      )}
      <StepNotice {...documents} />
    </>
  )
}

/** A frame's heading: its API and size, and a selector that converts it to another version. */
function Heading({ onConvert }: { readonly onConvert: (version: number) => void }) {
  const { document, title } = useShownBytes()
  const state = useDocument(document, (now) => now)
  const { lo = 0, hi = 0 } = isWholeFrame(state) ? getApi(state.spec.apiKey)!.versions : {}
  return (
    <>
      <code className="pane-message">{specLabel(state.spec)}</code>
      <span className="pane-size">{formatFrameSize(state.layout)}</span>
      {hi > lo && (
        <select
          translate="no"
          aria-label={`Convert ${title} to version`}
          title="Encode the same values at another version"
          value={state.spec.version}
          onChange={({ target }) => onConvert(Number(target.value))}
        >
          {Array.from({ length: hi - lo + 1 }, (_, i) => (
            <option key={i} value={lo + i}>
              v{lo + i}
            </option>
          ))}
        </select>
      )}
    </>
  )
}

/**
 * Returns a test for bytes that do not differ. Differences in a repaired frame are mapped to the malformed one, which
 * the grid shows.
 */
function createSameTest(
  differences: readonly Pair[],
  repair: Repair | undefined,
  malformed: Layout,
): NonNullable<ShownBytes['isSame']> {
  const differing = new Map<Layout, Uint8Array>()
  for (const { layout, row } of differences.flatMap(({ a, b }) => [a ?? [], b ?? []].flat())) {
    const isRepaired = layout === repair?.layout
    const shown = isRepaired ? malformed : layout
    const [start, end] = [layout.start(row), layout.end(row)].map((at) =>
      isRepaired ? offsetBefore(repair.changes, at) : at,
    )
    differing.set(shown, (differing.get(shown) ?? new Uint8Array(shown.bytes.length)).fill(1, start, end))
  }
  return (layout, offset) => differing.get(layout)?.[offset] !== 1
}
