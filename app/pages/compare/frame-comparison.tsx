/** Two frames: the count of their differences, both grids, and their trees aligned by field. */
import { useMemo, useState } from 'react'
import {
  alignFrames,
  DIFFERENCE_LABELS,
  findDeparture,
  formatDeparture,
  getApi,
  hasSecrets,
  isCompressed,
  plural,
  specWords,
  type Layout,
  type Pair,
} from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { selectionStore, useSelection } from '../../document/selection.ts'
import { ShownBytesProvider, useDocument, type ShownBytes } from '../../document/shown-bytes.ts'
import { convertFrame } from '../../shell/compare/compare-menu.tsx'
import { isWhole } from '../../shell/open-exchange.ts'
import { Menu } from '../../ui/menu.tsx'
import { Segmented } from '../../ui/segmented.tsx'
import { Splitter } from '../../ui/splitter.tsx'
import { CopyMenu } from '../../viewer/copy/copy-menu.tsx'
import { FramePane } from '../../viewer/frame-pane.tsx'
import { ProblemList } from '../../viewer/problem-list.tsx'
import { SecretsButton } from '../../viewer/secrets-button.tsx'
import { AlignedTree } from './aligned-tree.tsx'
import { SLOTS, type Slot } from './comparison.ts'

const VIEWS = [
  { value: 'differences', label: 'Differences' },
  { value: 'all', label: 'All fields' },
  { value: 'trees', label: 'Separate trees' },
] as const

/** The frame, then its decompressed content. */
function useLayouts(document: ByteDocument): readonly Layout[] {
  const layout = useDocument(document, (state) => state.layout)
  const opened = useDocument(document, (state) => state.opened)
  return useMemo(() => [layout, ...opened.flatMap((row) => row.layout ?? [])], [layout, opened])
}

export function FrameComparison(documents: Readonly<Record<Slot, ByteDocument>>) {
  const [view, setView] = useState<(typeof VIEWS)[number]['value']>('differences')
  const [showsIncidental, showIncidental] = useState(false)
  const a = useLayouts(documents.a)
  const b = useLayouts(documents.b)
  const selection = useSelection((state) => state.selected)
  // The selected field stays listed even if it is equal, so that it can be edited.
  const listsAll = view === 'all' || selection !== null
  const departure = useMemo(() => findDeparture(a[0]!, b[0]!), [a, b])
  const pairs = useMemo(() => alignFrames(a, b, listsAll, departure?.path), [a, b, listsAll, departure])
  const differences = useMemo(() => pairs.filter(({ kind }) => kind !== undefined), [pairs])
  const real = differences.filter(({ incidental }) => !incidental)
  const isSame = useMemo(() => createSameTest(differences), [differences])

  const slot = selection?.document === 'b' ? 'b' : 'a'
  const selected = useMemo(() => {
    const layout = selection && (slot === 'a' ? a : b).find((one) => one.row(selection.path) >= 0)
    const row = selection && layout?.row(selection.path)
    return layout ? pairs.find((pair) => pair[slot]?.layout === layout && pair[slot].row === row) : undefined
  }, [selection, slot, pairs, a, b])
  const listed = useMemo(
    () =>
      view === 'all'
        ? pairs
        : withAncestors(
            pairs,
            (pair) => pair === selected || (pair.kind !== undefined && (showsIncidental || !pair.incidental)),
          ),
    [view, pairs, selected, showsIncidental],
  )
  const shownOf = (own: Slot): ShownBytes => {
    const node = own === slot ? undefined : selected?.[own]
    const cause = departure?.side === own ? { start: departure.offset, end: departure.offset + 1 } : undefined
    return {
      document: documents[own],
      title: own.toUpperCase(),
      isSame,
      cause,
      counterpart: node?.layout.path(node.row),
    }
  }
  const shown = { a: shownOf('a'), b: shownOf('b') }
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
            <b>{differences.length === 0 ? 'The frames are identical' : 'Only incidental differences'}</b>
          )}
          {Object.entries(DIFFERENCE_LABELS).map(([kind, { mark, word }]) => {
            const { length } = real.filter((pair) => pair.kind === kind)
            return (
              length > 0 && (
                <span key={kind}>
                  <b>
                    {mark} {length}
                  </b>{' '}
                  {word}{' '}
                </span>
              )
            )
          })}
        </p>
        <label title="Sizes, lengths, CRCs, correlation IDs and timestamps">
          <input type="checkbox" checked={showsIncidental} onChange={() => showIncidental(!showsIncidental)} /> Show{' '}
          {differences.length - real.length} incidental
        </label>
        {closed.length > 0 && (
          <button type="button" className="text-button" onClick={() => closed.forEach((open) => void open())}>
            Decompress the large batches too
          </button>
        )}
        <Segmented label="View" options={VIEWS} value={view} onChange={setView} />
      </div>
      {departure && (
        <button
          type="button"
          className="bad-news"
          onClick={() => selectionStore.getState().select(departure.side, departure.path, 'readout')}
        >
          {formatDeparture(departure)}
        </button>
      )}
      <div className={view === 'trees' ? 'compare-panes' : 'compare-panes is-grids'}>
        <SidePane shown={shown.a} hasTree={view === 'trees'} />
        <SidePane shown={shown.b} hasTree={view === 'trees'} />
      </div>
      {view !== 'trees' && (
        <>
          <Splitter name="compare-grids" label="Height of both grids" orientation="horizontal" />
          <AlignedTree pairs={listed} shown={shown} selected={selected} slot={slot} />
        </>
      )}
    </>
  )
}

interface SidePaneProps {
  readonly shown: ShownBytes
  readonly hasTree: boolean
}

function SidePane({ shown, hasTree }: SidePaneProps) {
  const { document, title } = shown
  const state = useDocument(document, (now) => now)
  const { lo = 0, hi = 0 } = isWhole(state) ? getApi(state.spec.apiKey)!.versions : {}
  const convert = (version: number): void => {
    const converted = isWhole(state) && convertFrame(state, version)
    if (converted) document.replace(converted)
  }
  const head = (
    <>
      <h2 id={`compare-${title}`}>{title}</h2>
      <code className="pane-message">
        <span>{specWords(state.spec)}</span>
      </code>
      <span className="pane-size">{plural(state.bytes.length, 'byte')}</span>
      <span className="pane-tools">
        {hasSecrets(state.layout) && <SecretsButton />}
        {hi > lo && (
          <select
            aria-label={`Convert ${title} to version`}
            title="Encode the same values at another version"
            value={state.spec.version}
            onChange={({ target }) => convert(Number(target.value))}
          >
            {Array.from({ length: hi - lo + 1 }, (_, i) => (
              <option key={i} value={lo + i}>
                v{lo + i}
              </option>
            ))}
          </select>
        )}
        <Menu label="Copy as" name={`Copy ${title} as`} Open={CopyMenu} />
      </span>
    </>
  )
  return (
    <ShownBytesProvider value={shown}>
      <FramePane
        headId={`compare-${title}`}
        head={head}
        label={`Bytes of ${title}`}
        notes={hasTree && state.layout.problems.length > 0 && <ProblemList />}
        hasTree={hasTree}
      />
    </ShownBytesProvider>
  )
}

function withAncestors(pairs: readonly Pair[], isListed: (pair: Pair) => boolean): Pair[] {
  let depth = 0
  const listed: Pair[] = []
  for (const pair of pairs.toReversed()) {
    // The root says nothing that the pane's head does not.
    if (!isListed(pair) && (pair.depth >= depth || pair.depth === 0)) continue
    depth = pair.depth
    listed.push(pair)
  }
  return listed.reverse()
}

function createSameTest(differences: readonly Pair[]): NonNullable<ShownBytes['isSame']> {
  const differing = new Map<Layout, Uint8Array>()
  for (const { layout, row } of differences.flatMap(({ a, b }) => [a ?? [], b ?? []].flat()))
    differing.set(
      layout,
      (differing.get(layout) ?? new Uint8Array(layout.bytes.length)).fill(1, layout.start(row), layout.end(row)),
    )
  return (layout, offset) => differing.get(layout)?.[offset] !== 1
}
