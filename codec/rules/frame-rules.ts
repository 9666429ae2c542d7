/** Rules that hold for every API: versions, the limits of Kafka's readers, and the values of enums. */
import { API } from '../catalog/api-keys.ts'
import { getApi } from '../catalog/apis.ts'
import { MEANINGS } from '../catalog/meaning-tables.ts'
import type { Layout } from '../layout/layout.ts'
import type { ResolvedStruct } from '../schema/types.ts'
import type { BrokerRule, RuleText } from './rule.ts'
import { MAX_FRAME_BYTES } from '../layout/problem.ts'

/** The newest release that the catalog and the rules are tested against. */
export const NEWEST_RELEASE = '4.4'
export const KNOWN_RELEASES = `${NEWEST_RELEASE} and earlier`

/** The codes of rules about the request's version, not its content. */
export const VERSION_CODES: readonly string[] = ['removed-version', 'unstable-version', 'future-version']

export function findVersionRule({ subject: { apiKey = -1, version = 0 } }: Layout): RuleText | undefined {
  const api = getApi(apiKey)
  if (!api) return undefined
  const { name, versions, brokerVersions, latestVersionUnstable } = api
  if (version < versions.lo || version > versions.hi)
    return {
      code: 'future-version',
      reaction: apiKey === API.ApiVersions ? 'UNSUPPORTED_VERSION' : 'closed',
      ...(version > versions.hi && { releases: KNOWN_RELEASES }),
      sentence: `${name} v${version} is in no known release.`,
    }
  if (!brokerVersions || version < brokerVersions.lo)
    return {
      code: 'removed-version',
      reaction: 'closed',
      // Version 0 of share groups was the early access of 4.0.
      releases: name.startsWith('Share') ? '4.1 and later' : '4.0 and later',
      sentence: brokerVersions ? `${name} v${version} was removed.` : `${name} was removed.`,
    }
  if (!latestVersionUnstable || version < versions.hi) return undefined
  return {
    code: 'unstable-version',
    reaction: undefined,
    sentence: `${name} v${version} is unstable: it needs unstable.api.versions.enable, or the connection is closed.`,
  }
}

const MAX_ELEMENTS = 1_000_000
const MAX_TAGS = 10_000
const MAX_STRING_BYTES = 0x7fff
/** The minimum size in bytes of a row that can exceed a limit. */
const MIN_BYTES_OVER_LIMIT = 2 * MAX_TAGS

const OPAQUE: ReadonlySet<string> = new Set(['records', 'compactRecords', 'bytes', 'compactBytes'])

const LIMITS = {
  elements: {
    code: 'many-elements',
    reaction: 'closed',
    releases: '4.4 and later',
    sentence: 'An array may have at most 1,000,000 elements.',
  },
  tags: {
    code: 'many-tags',
    reaction: 'closed',
    releases: '4.4 and later',
    sentence: 'A struct may have at most 10,000 tagged fields.',
  },
  string: { code: 'long-string', reaction: 'closed', sentence: 'A string may have at most 32,767 bytes.' },
} as const satisfies Record<string, RuleText>

const REQUEST_SIZE: RuleText = {
  code: 'request-size',
  reaction: 'closed',
  setting: 'socket.request.max.bytes is 100 MiB',
  sentence: 'The request is larger than 100 MiB.',
}

export const findSizeRule = ({ subject, bytes }: Layout): RuleText | undefined =>
  bytes.length - (subject.hasSize === true ? 4 : 0) > MAX_FRAME_BYTES ? REQUEST_SIZE : undefined

/** The first row over each limit. It enters only rows that are large enough, and no records. */
export function findExceededLimits(layout: Layout): Map<RuleText, number> {
  const found = new Map<RuleText, number>()
  const add = (rule: RuleText, row: number): unknown => found.has(rule) || found.set(rule, row)
  for (let row = 0; row < layout.rowCount;) {
    const { role, code } = layout.shape(row)
    const size = layout.end(row) - layout.start(row)
    if (role === 'tagCount' && Number(layout.value(row)) > MAX_TAGS) add(LIMITS.tags, row)
    if ((role === 'count' || role === 'compactCount') && Number(layout.value(row)) > MAX_ELEMENTS)
      add(LIMITS.elements, row)
    if (code === 'compactString' && size > MAX_STRING_BYTES && (layout.content(row)?.length ?? 0) > MAX_STRING_BYTES)
      add(LIMITS.string, row)
    row = size >= MIN_BYTES_OVER_LIMIT && !OPAQUE.has(code) ? row + 1 : layout.subtreeEnd(row)
  }
  return found
}

/** Tables of `meanings.json` that list every legal value. The others name only special values. */
const ENUM_TABLE =
  /^(?:acks|compression|isolation-levels|security-protocols)$|-(?:types|operations|mechanisms|modes|states)$/

/**
 * One rule for each enum in a request. It does not say how a broker reacts: where that is known, a rule in
 * `BROKER_RULES` covers the same field and comes first.
 */
export function listEnumRules(api: string, { fields, tagged }: ResolvedStruct, path = api): BrokerRule[] {
  return [...fields, ...tagged].flatMap(({ name, type }): BrokerRule[] => {
    const element = type.kind === 'array' ? type.element : type
    const own = `${path}.${name}${element === type ? '' : '[]'}`
    if (element.kind === 'struct') return listEnumRules(api, element.struct, own)
    const names = (): string[] => own.replace(api, `${api}Request`).replaceAll('[]', '').split('.')
    const { is, table = '' } = MEANINGS.field(name, element.kind, names) ?? {}
    const values = is === 'code' && ENUM_TABLE.test(table) ? MEANINGS.table(table)?.values : undefined
    if (!values) return []
    const legal = Object.keys(values)
      .filter((value) => values[value]!.name !== 'UNKNOWN')
      .map(Number)
      .sort((a, b) => a - b)
    const sentence = `${name} is out of range: Kafka defines ${legal.join(', ')}.`
    const isBroken: BrokerRule['isBroken'] = ({ number }) => !legal.includes(number)
    return [{ code: 'unknown-enum-value', fields: [own], isBroken, reaction: undefined, sentence }]
  })
}
