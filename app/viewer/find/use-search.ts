/** Runs a query over the shown frame, and selects its current match. An edit updates the matches, but selects nothing. */
import { useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'
import type { SearchForm } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { markSelectionIncidental, type Selection, selectionStore } from '../../document/selection.ts'
import { layoutWith, useDocument, useShownBytes, useShownLayout } from '../../document/shown-bytes.ts'
import { useView } from '../../ui/view-store.ts'
import type { BarGrid } from './grid-bar.tsx'
import {
  byPosition,
  findInSpaces,
  openSpaces,
  type Position,
  type SearchSpaces,
  type SpaceMatch,
} from './search-spaces.ts'

export interface Query {
  readonly text: string
  readonly form: SearchForm
  /** How far the user has stepped from the first match. */
  readonly steps: number
}

export interface Search {
  /** Undefined while batches are decompressed. */
  readonly matches: readonly SpaceMatch[] | undefined
  /** Of the current match; -1 if an edit has removed it. */
  readonly index: number
  readonly skipped: string
}

/** A query, and the match that it led to. */
interface Visit {
  readonly query: Query
  readonly match: SpaceMatch | undefined
}

export function useSearch(query: Query, grid: BarGrid): Search {
  const { document, topicNames, isListed } = useShownBytes()
  const layout = useShownLayout()
  const spaces = useSpaces(document)
  const showsSecrets = useView((view) => view.secretsShown)
  const { text, form } = query
  const { isEveryField, editor } = grid
  const matches = useMemo(
    () => spaces && findInSpaces(spaces, { text, form, showsSecrets, isEveryField, topicNames, isListed }, layout),
    [spaces, layout, text, form, showsSecrets, isEveryField, topicNames, isListed],
  )

  const [origin] = useState(() => findSelectedPosition(document))
  const [visit, setVisit] = useState<Visit>()
  const current = visit?.match
  if (matches && visit?.query !== query) {
    const isStep = current && visit.query.text === text && visit.query.form === form
    const match = isStep
      ? stepFrom(matches, current, query.steps - visit.query.steps)
      : matches.at((indexFrom(matches, origin) + query.steps) % matches.length)
    setVisit({ query, match })
  }
  const index = matches && current ? matches.findIndex((match) => byPosition(match, current) === 0) : -1

  useSelectMatch(visit, grid)
  useEffect(() => {
    if (!editor || !matches) return
    const own = matches.filter(({ space }) => space?.path === editor.shown.row)
    editor.mode.setState({ found: { matches: own, shown: own.indexOf(matches[index]!) } })
    return () => editor.mode.setState({ found: null })
  }, [editor, matches, index])
  return { matches, index, skipped: spaces?.skipped ?? '' }
}

/** The first match at or after a position, or else the very first. */
const indexFrom = (matches: readonly SpaceMatch[], from: Position): number =>
  Math.max(
    0,
    matches.findIndex((match) => byPosition(match, from) >= 0),
  )

function stepFrom(matches: readonly SpaceMatch[], from: Position, by: number): SpaceMatch | undefined {
  if (matches.length === 0) return undefined
  const index = indexFrom(matches, from)
  const isOneAhead = by > 0 && byPosition(matches[index]!, from) !== 0
  return matches.at((index + by - Number(isOneAhead)) % matches.length)
}

/** A search begins at the field that the user has selected. */
function findSelectedPosition({ id, store }: ByteDocument): Position {
  const { selected } = selectionStore.getState()
  const path = selected?.document === id && selected.from !== 'page' ? selected.path : ''
  const layout = layoutWith(store.getState(), path)
  const { origin } = layout
  const start = layout.start(Math.max(layout.row(path), 0))
  return { wireStart: origin ? origin.layout.start(origin.row) : start, start, end: Infinity, row: -1 }
}

function useSpaces(document: ByteDocument): SearchSpaces | undefined {
  const wire = useDocument(document, (state) => state.layout)
  const opened = useDocument(document, (state) => state.opened)
  const [spaces, setSpaces] = useState<SearchSpaces>()
  useEffect(() => {
    const stop = new AbortController()
    void openSpaces(wire, stop.signal).then((all) => stop.signal.aborted || setSpaces(all))
    return () => stop.abort()
  }, [wire])
  return useMemo(() => {
    if (spaces?.wire !== wire) return undefined
    // The tree's own layout of a batch has the formats that the user chose.
    const shown = new Map(opened.map(({ path, layout }) => [path, layout]))
    return {
      ...spaces,
      contents: spaces.contents.map((one) => ({ ...one, layout: shown.get(one.path) ?? one.layout })),
    }
  }, [spaces, wire, opened])
}

/** Selects the match of each visit once, as soon as the grid shows the bytes that have it. */
function useSelectMatch(visit: Visit | undefined, { editor, showContent }: BarGrid): void {
  const { document } = useShownBytes()
  const switchGrid = useEffectEvent((path: string | undefined) => {
    const isOpen = path === undefined || document.store.getState().opened.some((row) => row.path === path)
    if (!isOpen) void document.open(path)
    showContent(path)
  })
  const done = useRef<Visit>(undefined)
  const ownSelection = useRef<Selection>(null)
  useEffect(() => {
    const match = visit?.match
    const { selected, clear } = selectionStore.getState()
    // The match of a shorter query would look like the answer.
    if (!match && selected && selected === ownSelection.current) clear()
    if (!match || done.current === visit) return
    switchGrid(match.space?.path)
    if (!editor || editor.shown.row !== match.space?.path) return
    done.current = visit
    if (match.row === undefined) {
      editor.select(match.end - 1, match.start)
      // Copy begins with bytes that were dragged over, but not with a match.
      markSelectionIncidental()
    } else editor.goToRow(match.row)
    editor.showCaret()
    ownSelection.current = selectionStore.getState().selected
  }, [visit, editor])
}
