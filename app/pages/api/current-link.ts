/** The URL that shows the page as it is now: version, side, selection, open compressed rows, chosen formats and edited bytes. */
import { sameBytes, SIDES, type Side } from '../../../codec/index.ts'
import { frameOf } from '../../document/examples.ts'
import { linkedRows } from '../../document/opened-rows.ts'
import { sharedBytes } from '../../document/secret-content.ts'
import { selectionStore } from '../../document/selection.ts'
import { encodeLink, type LinkState } from '../../features/share/link.ts'
import { apiHref, absoluteUrl } from '../../routing/router.ts'
import type { EditorExchange } from './exchange.ts'

/** Whether a link that selects `path` would open other bytes: its example has that field, even if it is optional. */
function addsToExample(exchange: EditorExchange, side: Side, path: string): boolean {
  if (exchange.store.getState().filling !== 'example' || exchange.hasOwnBytes(side)) return false
  const linked = frameOf('example', exchange.api, side, exchange.version(), path)
  return !sameBytes(linked, exchange[side].store.getState().bytes)
}

/** What a link to the current page contains. `side` is used if nothing is selected. */
export function currentState(exchange: EditorExchange, side?: Side, showSecrets = false): LinkState {
  const { selected } = selectionStore.getState()
  const { filling, opened, shownSide } = exchange.store.getState()
  const isImported = opened !== undefined
  const { isBoth, isEveryField, mode } = exchange.view.store.getState()
  // The URL only says what the page would not choose by itself.
  const opensSmall = exchange.isSmall && !isImported
  const isDefaultTab = isBoth || (shownSide === 'request' && !(opensSmall && exchange.view.hasChosenTab()))
  const isDefaultTree = isEveryField === undefined || (!opensSmall && !isEveryField)
  const selectedSide = SIDES.find((known) => exchange[known].id === selected?.document)
  // A selection on the hidden side would open that side.
  const path = selectedSide && (isBoth || selectedSide === shownSide) ? selected?.path : undefined
  const at = path !== undefined && addsToExample(exchange, selectedSide!, path) ? undefined : path
  const shown = at !== undefined ? selectedSide : (side ?? (isDefaultTab ? undefined : shownSide))
  const view = {
    ...(isBoth && (!opensSmall || shown !== undefined) && { isBoth }),
    ...(!isDefaultTree && { isEveryField }),
    mode,
  }
  const states = SIDES.map((side) => ({ side, ...exchange[side].store.getState() }))
  const open = states.flatMap(({ side, opened: rows }) =>
    linkedRows(rows, selected?.path).map(({ path }) => ({ side, path })),
  )
  const chosen = states.flatMap(({ side, formats }) => [...formats].map(([path, format]) => ({ side, path, format })))
  const bytesOf = (side: Side): Uint8Array | undefined =>
    exchange.hasOwnBytes(side) ? sharedBytes(exchange[side].store.getState(), showSecrets) : undefined
  const request = bytesOf('request')
  const response = bytesOf('response')
  return {
    api: exchange.api.name,
    version: exchange.version(),
    ...(shown && { side: shown }),
    ...(filling === 'example' && { filling }),
    ...(isImported && { isImported }),
    ...(at !== undefined && { at }),
    view,
    ...(request && { request }),
    ...(response && { response }),
    ...(open.length > 0 && { open }),
    ...(chosen.length > 0 && { formats: chosen }),
  }
}

export interface CurrentLink {
  readonly href: string
  /** A sentence that says what was too large for the link. */
  readonly omitted?: string
}

/** The absolute URL of the current page. */
export function currentLink(exchange: EditorExchange, side?: Side, showSecrets = false): CurrentLink {
  const state = currentState(exchange, side, showSecrets)
  const { search, hash, omitted } = encodeLink(state)
  return { href: absoluteUrl(apiHref(state.api, search)) + hash, omitted }
}
