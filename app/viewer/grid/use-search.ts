/** The state of Ctrl+F. A match in a compressed batch replaces the grid, so the search is handed to the new one. */
import { useEffect, useEffectEvent, useMemo, useState } from 'react'
import type { SearchForm } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { selectionStore } from '../../document/selection.ts'
import { layoutShown, useDocument } from '../../document/shown-bytes.ts'
import type { GridEditor } from './grid-editor.ts'
import { findInSpaces, openSpaces, type SearchSpaces, type SpaceMatch } from './search-spaces.ts'

interface Query {
  readonly text: string
  readonly form: SearchForm
  /** The index of the current match, once the user has stepped to one. */
  readonly index?: number
}

export const handedSearches = new WeakMap<ByteDocument, { readonly query: Query; readonly spaces: SearchSpaces }>()

export function useSearch(editor: GridEditor) {
  const { document, row: content } = editor.shown
  const wire = useDocument(document, (state) => state.layout)
  const [handed] = useState(() => handedSearches.get(document))
  const [query, setQuery] = useState<Query>(handed?.query ?? { text: '', form: 'any' })
  const [opened, setOpened] = useState(handed?.spaces)
  const [from] = useState(() => editor.caret())
  const isReady = opened?.wire === wire
  useEffect(() => {
    handedSearches.delete(document)
    if (isReady) return
    const stop = new AbortController()
    void openSpaces(wire, stop.signal).then((all) => stop.signal.aborted || setOpened(all))
    return () => stop.abort()
  }, [document, wire, isReady])

  const spaces = useMemo(
    (): SearchSpaces => (isReady ? opened : { wire, contents: new Map(), skipped: '' }),
    [isReady, opened, wire],
  )
  const matches = useMemo(() => findInSpaces(spaces, query.text, query.form), [spaces, query.text, query.form])
  const ownHolder = content === undefined ? undefined : wire.row(content)
  const own = matches.filter(({ holder }) => holder === ownHolder)
  const match = matches[query.index ?? -1] ?? own.find(({ start }) => start >= from) ?? own[0] ?? matches[0]
  const index = match ? matches.indexOf(match) : -1

  const show = useEffectEvent(async (found: SpaceMatch | undefined, signal: AbortSignal) => {
    editor.showMatch(own, found ? own.indexOf(found) : -1)
    if (!found || found.holder === ownHolder || !isReady) return
    const path = found.holder === undefined ? undefined : wire.path(found.holder)
    if (path !== undefined && layoutShown(document.store.getState(), path) === wire) await document.open(path)
    if (signal.aborted) return
    const layout = layoutShown(document.store.getState(), path)
    handedSearches.set(document, { query: { ...query, index }, spaces })
    selectionStore.getState().select(document.id, layout.path(Math.max(0, layout.at(found.start))), 'inspector')
  })
  useEffect(() => {
    const stop = new AbortController()
    void show(match, stop.signal)
    return () => stop.abort()
  }, [match, query])

  const step = (by: number): void => setQuery({ ...query, index: (index + by + matches.length) % matches.length })
  return { query, setQuery, match, index, count: matches.length, step, isReady, skipped: spaces.skipped }
}
