/** Describes how a version of an API differs from the previous one, in a sentence for each side. */
import { changesBetween, getMessage, type ApiInfo, type Change } from '../../codec/index.ts'

/** How many field names are listed for one kind of change. The rest are only counted. */
const MAX_NAMES = 3

/** The text before and after the field names, for each kind of change. */
const CHANGE_PHRASES: Readonly<Record<Change['kind'], readonly [before: string, after: string]>> = {
  flexible: ['compact lengths and tagged fields (flexible)', ''],
  'not-flexible': ['no longer flexible', ''],
  'field-added': ['adds ', ''],
  'field-removed': ['drops ', ''],
  nullable: ['', ' may be null'],
  'not-nullable': ['', ' cannot be null any more'],
  tagged: ['', ' as a tagged field'],
  untagged: ['', ' no longer tagged'],
  type: ['changes the type of ', ''],
  moved: ['reorders ', ''],
  default: ['changes the default of ', ''],
}

/** One sentence for each message that changes: `Request: adds Topics.TopicId`. Empty if neither changes. */
export function describeChanges(api: ApiInfo, version: number): string[] {
  if (version <= api.versions.lo) return []
  const request = describeMessageChanges(api.request, version, api.requestHeaderVersion)
  const response = describeMessageChanges(api.response, version, api.responseHeaderVersion)
  if (request === response) return request === '' ? [] : [`Request and response: ${request}`]
  return [request && `Request: ${request}`, response && `Response: ${response}`].filter((text) => text !== '')
}

/** How many field names the short form lists for one kind of change. It lists one if they exceed `MAX_SHORT_CHARS`. */
const MAX_SHORT_NAMES = 2
const MAX_SHORT_CHARS = 28

/** What changes on either side, in a few words each, the most important first: `adds TopicId`. */
export function changesInShort(api: ApiInfo, version: number): string[] {
  const changes = [api.request, api.response].flatMap((name) =>
    changesBetween(getMessage(name), version - 1, version).filter(
      ({ path }, _, all) => !all.some((other) => path.startsWith(`${other.path}.`) && other.path !== ''),
    ),
  )
  return (Object.keys(CHANGE_PHRASES) as Change['kind'][]).flatMap((kind) => {
    const ofKind = changes.filter((change) => change.kind === kind)
    if (ofKind.length === 0) return []
    if (kind === 'flexible') return ['compact lengths', 'tagged fields']
    const names = [...new Set(ofKind.map(({ path }) => path.split('.').at(-1) ?? ''))].filter((name) => name !== '')
    const [before, after] = CHANGE_PHRASES[kind]
    const shownCount = names.slice(0, MAX_SHORT_NAMES).join('').length > MAX_SHORT_CHARS ? 1 : MAX_SHORT_NAMES
    const rest = names.length - shownCount
    return [`${before}${names.slice(0, shownCount).join(', ')}${rest > 0 ? ` and ${String(rest)} more` : ''}${after}`]
  })
}

/** What is different in a message; empty where nothing is. */
function describeMessageChanges(message: string, version: number, headerVersion: (version: number) => number): string {
  const changes = changesBetween(getMessage(message), version - 1, version)
  const parts = listChanges(changes, MAX_NAMES)
  // With flexible versions comes a header that is flexible too.
  const flexible = changes.some(({ kind }) => kind === 'flexible')
  if (!flexible && headerVersion(version) !== headerVersion(version - 1)) parts.push('another header version')
  return parts.join('; ')
}

/** One phrase for each kind of change: `adds Topics.TopicId`. Fields beyond `maxNames` are only counted. */
export const listChanges = (changes: readonly Change[], maxNames: number): string[] =>
  (Object.keys(CHANGE_PHRASES) as Change['kind'][]).flatMap((kind) => {
    const paths = changes.filter((change) => change.kind === kind).map(({ path }) => path)
    if (paths.length === 0) return []
    const [before, after] = CHANGE_PHRASES[kind]
    return [`${before}${kind.endsWith('flexible') ? '' : formatPaths(withoutInner(paths), maxNames)}${after}`]
  })

/** Drops the paths inside another listed path, so that an added or removed struct is named without its fields. */
const withoutInner = (paths: readonly string[]): string[] =>
  paths.filter((path) => !paths.some((other) => other !== path && path.startsWith(`${other}.`)))

function formatPaths(paths: readonly string[], maxNames: number): string {
  const names = paths.slice(0, maxNames).map((path) => (path === '' ? 'the fields' : path))
  const rest = paths.length - names.length
  return rest > 0 ? `${names.join(', ')} and ${String(rest)} more` : names.join(', ')
}

/** What a version changes, in sentences. */
export function changeSummary(api: ApiInfo, version: number): string {
  const changes = describeChanges(api, version)
  return changes.length === 0 ? 'Same wire format.' : `${changes.join('. ')}.`
}
