/**
 * The URL of a page: API in the path; version, ready-made values, side, selection, open compressed rows (`open=PATH`) and formats chosen
 * by hand (`as=PATH~FORMAT`) in the query, both with `response~` before a path in the response; edited bytes in the fragment.
 * `tab=both`, `tree=every|compact` and `view=fields|schema` say how the pane shows the frames.
 */
import { getApi, SIDES, visibleText, type Side } from '../../../codec/index.ts'
import { defaultVersion } from '../../routing/route-of.ts'
import type { ViewChoice } from '../pane/pane-view.ts'
import { decodeFragment, encodeFragment, type EditedSides } from '../../document/link-fragment.ts'
import { warn } from '../../ui/messages.ts'

/** What a link shows. Only edited sides have bytes. */
export interface LinkState extends EditedSides {
  /** The API's name, as in the path. */
  readonly api: string
  readonly version: number
  readonly side?: Side
  /** The ready-made values that both sides began with; undefined for the smallest instance. */
  readonly filling?: 'example'
  /** Whether the bytes came from elsewhere, such as a capture. It only names them. */
  readonly isImported?: boolean
  /** The path of the selected node. */
  readonly at?: string
  readonly view?: ViewChoice
  /** The compressed rows whose content is open. */
  readonly open?: readonly LinkedNode[]
  /** Formats that were chosen for nested bytes. */
  readonly formats?: readonly ChosenFormat[]
}

/** A row by its side and path, which survive edits. */
export interface LinkedNode {
  readonly side: Side
  readonly path: string
}

export interface ChosenFormat extends LinkedNode {
  readonly format: string
}

/** A link that cannot be used completely: the reason, and the parts that are valid. */
export interface BrokenLink {
  /** The error message for the page. */
  readonly broken: string
  readonly api?: string
  readonly version?: number
}

/** The query and fragment of a URL; `omitted` says what is too large to be in it. */
export interface LinkParts {
  readonly search: string
  readonly hash: string
  readonly omitted?: string
}

/** The limit for both the `open` and the `as` parameters of a link. It is more than anybody chooses by hand. */
const MAX_LINKED_NODES = 100

/** The values of a parameter that a link can repeat. */
export function readRepeated(query: URLSearchParams, name: string): string[] {
  const all = query.getAll(name)
  if (all.length > MAX_LINKED_NODES) warn(`This link has too many "${name}" parameters. Only the first 100 are used.`)
  return all.slice(0, MAX_LINKED_NODES)
}

/** The name of a parameter in a link to pasted frames. The second frame's has a 2. */
export const nameForFrame = (index: number, name: string): string => (index === 0 ? name : `${name}${index + 1}`)

/** Percent-encodes a query value, but leaves brackets and colons readable. */
export const queryText = (text: string): string =>
  encodeURIComponent(text).replaceAll('%5B', '[').replaceAll('%5D', ']').replaceAll('%3A', ':')

const formatNode = (side: Side, path: string): string => (side === 'request' ? path : `${side}~${path}`)

function parseNode(text: string): LinkedNode {
  const side = SIDES.find((known) => text.startsWith(`${known}~`))
  return side === undefined ? { side: 'request', path: text } : { side, path: text.slice(side.length + 1) }
}

function parseFormat(text: string): ChosenFormat[] {
  const at = text.lastIndexOf('~')
  return at <= 0 ? [] : [{ ...parseNode(text.slice(0, at)), format: text.slice(at + 1) }]
}

/** Reads the pane's view settings from a query. */
export function decodeView(query: URLSearchParams): ViewChoice {
  const [tree, mode] = [query.get('tree'), query.get('view')]
  return {
    ...(query.get('tab') === 'both' && { isBoth: true }),
    ...((tree === 'every' || tree === 'compact') && { isEveryField: tree === 'every' }),
    ...((mode === 'fields' || mode === 'schema') && { mode }),
  }
}

/** Encodes a link's state as query and fragment. Edited frames of more than `limit` bytes are omitted. */
export function encodeLink(state: LinkState, limit?: number): LinkParts {
  let search = `?v=${String(state.version)}`
  if (state.filling !== undefined) search += `&values=${state.filling}`
  else if (state.isImported) search += '&values=imported'
  if (state.side !== undefined) search += `&side=${state.side}`
  if (state.at !== undefined) search += `&at=${queryText(state.at)}`
  const { isBoth, isEveryField, mode = 'grid' } = state.view ?? {}
  if (isBoth) search += '&tab=both'
  if (isEveryField !== undefined) search += `&tree=${isEveryField ? 'every' : 'compact'}`
  if (mode !== 'grid') search += `&view=${mode}`
  for (const { side, path } of state.open ?? []) search += `&open=${queryText(formatNode(side, path))}`
  for (const { side, path, format } of state.formats ?? [])
    search += `&as=${queryText(`${formatNode(side, path)}~${format}`)}`
  if (!state.request && !state.response) return { search, hash: '' }
  const fragment = encodeFragment(state, limit)
  return fragment === null
    ? { search, hash: '', omitted: 'The edited bytes are more than a link can carry (1 MiB).' }
    : { search, hash: `#${fragment}` }
}

/** Parses a URL. It never throws: bad input gives a BrokenLink. */
export function decodeLink(location: {
  readonly pathname: string
  readonly search: string
  readonly hash: string
}): LinkState | BrokenLink {
  const name = decodePart(/\/api\/([^/]+)(?:\/(?:index\.html)?)?$/.exec(location.pathname)?.[1] ?? '')
  const api = name === '' ? undefined : getApi(name)
  if (api === undefined)
    return { broken: name === '' ? 'This URL names no API.' : `Kafka has no API named ${visibleText(name)}.` }
  const query = new URLSearchParams(location.search)
  const { lo, hi } = api.versions
  const stated = query.get('v')
  const version = stated === null ? defaultVersion(api) : /^\d{1,4}$/.test(stated) ? Number(stated) : -1
  if (version < lo || version > hi)
    return {
      broken: `${api.name} has no version ${visibleText((stated ?? '').slice(0, 12))}; it has ${lo === hi ? `only ${String(lo)}` : `${String(lo)} to ${String(hi)}`}.`,
      api: api.name,
    }
  const side = SIDES.find((known) => known === query.get('side'))
  const at = query.get('at') ?? undefined
  const open = readRepeated(query, 'open').map(parseNode)
  const formats = readRepeated(query, 'as').flatMap(parseFormat)
  const state: LinkState = {
    api: api.name,
    version,
    ...(side && { side }),
    ...(query.get('values') === 'example' && { filling: 'example' }),
    ...(at !== undefined && { at }),
    ...(open.length > 0 && { open }),
    ...(formats.length > 0 && { formats }),
  }
  if (location.hash.length <= 1) return state
  const edited = decodeFragment(location.hash.slice(1))
  return typeof edited === 'string' ? { broken: edited, api: api.name, version } : { ...state, ...edited }
}

function decodePart(text: string): string {
  try {
    return decodeURIComponent(text).slice(0, 80)
  } catch {
    return text.slice(0, 80)
  }
}
