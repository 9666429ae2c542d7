/**
 * Finds the rules that a request breaks. It follows each rule's path through the rows.
 * To add a rule:
 *
 * 1. Add a `BrokerRule` (`rule.ts`) to the `*-rules.ts` file for its subject.
 * 2. Add a value that breaks it to `BREACHES` in codec/testdata/rules/rule-cases.ts. `rules.test.ts` requires one for
 * each of its fields. The value is put into the API's entry in `SOUND_REQUESTS` (`sound-requests.ts` in that folder);
 * add that entry if the API has none. Paths use the schema's names (`Topics[].Name`), but that entry uses camelCase.
 * 3. Run `npm run test:unit -- codec/rules`, then `npm run test:kafka -- rules`, which checks the reaction against a
 * real broker.
 */
import { hexDigits } from '../bytes/hex.ts'
import { formatQuantity } from '../bytes/quantities.ts'
import { quotedText } from '../bytes/visible-text.ts'
import { getApi } from '../catalog/apis.ts'
import type { Layout } from '../layout/layout.ts'
import { resolveMessage } from '../schema/resolve.ts'
import type { Value } from '../schema/types.ts'
import { inRange, parseVersions } from '../schema/versions.ts'
import { CLUSTER_RULES } from './cluster-rules.ts'
import { CONFIG_RULES } from './config-rules.ts'
import { COORDINATOR_RULES } from './coordinator-rules.ts'
import { Field } from './field.ts'
import { findExceededLimits, findSizeRule, findVersionRule, listEnumRules } from './frame-rules.ts'
import { GROUP_RULES } from './group-rules.ts'
import { PARTITION_RULES } from './partition-rules.ts'
import { PRODUCE_RULES } from './produce-rules.ts'
import { formatDefaultReaction, formatReaction, resolveReaction, type Reaction } from './reaction.ts'
import type { BrokerRule, RuleText } from './rule.ts'
import { SHARE_RULES } from './share-rules.ts'
import { TOPIC_CONFIG_RULES } from './topic-config-rules.ts'
import { TOPIC_RULES } from './topic-rules.ts'
import { ACL_RULES } from './acl-rules.ts'
import { LIMIT_RULES } from './limit-rules.ts'
import { QUORUM_RULES } from './quorum-rules.ts'
import { STREAMS_RULES } from './streams-rules.ts'

/** If several rules have the same field, the first that it breaks is reported. */
export const BROKER_RULES: readonly BrokerRule[] = [
  ...PRODUCE_RULES,
  ...GROUP_RULES,
  ...SHARE_RULES,
  ...STREAMS_RULES,
  ...COORDINATOR_RULES,
  ...PARTITION_RULES,
  ...TOPIC_RULES,
  ...CONFIG_RULES,
  ...TOPIC_CONFIG_RULES,
  ...CLUSTER_RULES,
  ...ACL_RULES,
  ...QUORUM_RULES,
  ...LIMIT_RULES,
]

/** A rule that a request breaks, at the first field that breaks it. */
export interface Violation {
  readonly code: string
  readonly path: string
  readonly start: number
  readonly end: number
  /** The rule in a sentence. */
  readonly rule: string
  /** Undefined if it depends on a setting or is not known, as for most enum values out of range. */
  readonly reaction?: Reaction
  /**
   * For a limit: the reaction with default settings, and that setting with its default.
   * @internal
   */
  readonly byDefault?: { readonly reaction: Reaction; readonly setting: string }
  /** An edit for `applyEdit`, if the right value is obvious. */
  readonly fix?: { readonly op: 'set'; readonly path: string; readonly value: Value }
  /**
   * With `fix`: those of the other fields that break the same rule, if there are any. It is one mistake.
   * @internal
   */
  readonly moreFixes?: readonly NonNullable<Violation['fix']>[]
}

/** The rules of a field, and the next steps of their paths. */
interface Step {
  readonly rules: BrokerRule[]
  readonly name: string
  readonly next: Step[]
}

const ELEMENTS = '[]'
const plans = new Map<string, Step>()

/** Merges the paths of all rules of one version into a tree, so that each row is looked up once. */
function buildPlan(api: string, version: number, rules: readonly BrokerRule[]): Step {
  const root: Step = { name: 'body', rules: [], next: [] }
  for (const rule of rules) {
    if (!inRange(parseVersions(rule.versions ?? '0+'), version)) continue
    for (const path of rule.fields.filter((field) => field.startsWith(`${api}.`))) {
      let step = root
      for (const name of path.match(/\w+|\[\]/g)!.slice(1)) {
        if (!step.next.some((next) => next.name === name)) step.next.push({ name, rules: [], next: [] })
        step = step.next.find((next) => next.name === name)!
      }
      step.rules.push(rule)
    }
  }
  return root
}

/** The first field that breaks each rule, in the order of `BROKER_RULES`. `onBreach` gets every such field. */
export function checkFields(
  layout: Layout,
  decompressed: readonly Layout[] = [],
  onBreach?: (rule: BrokerRule, field: Field) => void,
): Map<BrokerRule, Field> {
  const found = new Map<BrokerRule, Field>()
  const { schema, version = 0, readAs = version } = layout.subject
  const api = schema?.type === 'request' ? getApi(schema.apiKey ?? -1) : undefined
  const body = layout.subject.kind === 'frame' ? layout.row('body') : 0
  if (!schema || schema.own || api?.request !== schema.name || body < 0) return found
  const key = `${api.name} ${readAs}`
  if (!plans.has(key))
    plans.set(
      key,
      buildPlan(api.name, readAs, [...BROKER_RULES, ...listEnumRules(api.name, resolveMessage(schema, readAs))]),
    )

  const seen = new Map<BrokerRule, Set<string>>()
  let current: BrokerRule
  const isRepeated = ({ row }: Field, value: unknown): boolean => {
    const keys = seen.get(current) ?? new Set()
    seen.set(current, keys)
    return keys.size === keys.add(`${row} ${String(value)}`).size
  }
  const visit = (field: Field, { rules, next }: Step): void => {
    if (field.row < 0) return
    for (current of rules) {
      if (!current.isBroken(field, isRepeated, decompressed)) continue
      if (!found.has(current)) found.set(current, field)
      onBreach?.(current, field)
      break
    }
    for (const step of next)
      if (step.name === ELEMENTS) for (const element of field.elements) visit(element, step)
      else visit(field.get(step.name), step)
  }
  visit(new Field(layout, body), plans.get(key)!)
  const rank = (rule: BrokerRule): number => BROKER_RULES.indexOf(rule) >>> 0
  return new Map([...found].sort(([a], [b]) => rank(a) - rank(b)))
}

/** Each field of a fix decodes the request again. */
const MAX_FIXED_FIELDS = 1000

function findFix(rule: RuleText, field: Field): Violation['fix'] {
  const value = rule.fix?.(field)
  return value === undefined ? undefined : { op: 'set', path: field.layout.path(field.row), value }
}

/** `others` break the same rule. */
function toViolation(rule: RuleText, field: Field, others: readonly Field[] = []): Violation {
  const { layout, row } = field
  const path = layout.path(row)
  const reaction = resolveReaction(layout, rule)
  const { setting } = rule
  const fix = findFix(rule, field)
  const moreFixes = fix ? others.flatMap((other) => findFix(rule, other) ?? []) : []
  return {
    code: rule.code,
    path,
    start: layout.start(row),
    end: layout.end(row),
    rule: rule.explain?.(field) ?? rule.sentence.replace('$', layout.shape(row).name),
    ...(reaction && (setting === undefined ? { reaction } : { byDefault: { reaction, setting } })),
    ...(fix && { fix }),
    ...(moreFixes.length > 0 && { moreFixes }),
  }
}

/** `isReadable`: whether a broker gets as far as the fields. It checks the version before that. */
export function findViolations(layout: Layout, isReadable: boolean, decompressed: readonly Layout[]): Violation[] {
  if (layout.subject.schema?.own) return []
  const version = findVersionRule(layout)
  if (version) {
    const violation = toViolation(version, new Field(layout, Math.max(0, layout.row('header.apiVersion'))))
    // The other rules are those of today's brokers, which do not read such a request.
    return [violation]
  }
  if (!isReadable) return []
  const size = findSizeRule(layout)
  const breaches = new Map<BrokerRule, Field[]>()
  const broken = checkFields(layout, decompressed, (rule, field) => {
    const fields = breaches.get(rule) ?? []
    if (fields.length < MAX_FIXED_FIELDS) fields.push(field)
    breaches.set(rule, fields)
  })
  return [
    ...[...findExceededLimits(layout)].map(([rule, row]) => toViolation(rule, new Field(layout, row))),
    ...[...broken].map(([rule, field]) => toViolation(rule, field, breaches.get(rule)!.slice(1))),
    ...(size ? [toViolation(size, new Field(layout, Math.max(0, layout.at(0))))] : []),
  ]
}

/** What brokers do about it, always or with default settings; undefined if that is not known. */
export const formatViolationReaction = ({ reaction, byDefault }: Violation): string | undefined =>
  byDefault ? formatDefaultReaction(byDefault.reaction, byDefault.setting) : reaction && formatReaction(reaction)

/** `Set it to -1.`, or `Set it to -1, and likewise ReplicationFactor.` */
export function formatViolationFix({ fix, moreFixes = [] }: Violation): string | undefined {
  if (!fix) return undefined
  const { value, path } = fix
  const isList = typeof value === 'object' && value !== null
  const action = isList ? 'Make it empty' : `Set it to ${typeof value === 'string' ? quotedText(value) : String(value)}`
  const [other] = moreFixes
  if (!other) return `${action}.`
  const nameStart = path.lastIndexOf('.') + 1
  const isSibling = moreFixes.length === 1 && other.path.startsWith(path.slice(0, nameStart))
  const others = isSibling ? other.path.slice(nameStart) : formatQuantity(moreFixes.length, 'more field')
  const isSameValue = isList || moreFixes.every((one) => one.value === value)
  return isSameValue ? `${action}, and likewise ${others}.` : `${action}, and correct ${others} too.`
}

/** The offset and path, the rule, the broker's reaction and the fix. */
export function formatViolation(violation: Violation): string {
  const { start, path, rule } = violation
  const location = `At 0x${hexDigits(start)}${path === '' ? '' : `, ${path}`}:`
  return [location, rule, formatViolationReaction(violation), formatViolationFix(violation)].filter(Boolean).join(' ')
}
