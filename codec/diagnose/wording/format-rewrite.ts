/** The sentences on a message that is written again in the version that it should have, or on why that cannot be done. */
import { formatNumber } from '../../bytes/quantities.ts'
import { ZERO_UUID } from '../../bytes/uuid.ts'
import { quotedText } from '../../bytes/visible-text.ts'
import type { Advice } from '../../layout/advice.ts'
import { formatViolationReaction } from '../../rules/violations.ts'
import type { Explanation, FilledField, NoRewrite, Rewrite } from '../diagnosis.ts'
import { joinWithAnd } from '../../bytes/lists.ts'

const MAX_QUOTED_LENGTH = 60

function formatValue({ value, isArray }: FilledField): string {
  if (value === null) return 'null'
  if (isArray) return value === 0 ? 'empty' : 'one element'
  if (value === ZERO_UUID) return 'all zeros'
  if (typeof value === 'string') return quotedText(value, MAX_QUOTED_LENGTH)
  return typeof value === 'object' ? 'empty' : String(value)
}

const lastName = (path: string): string => path.replace(/^.*\./, '')

function describeFields({ filled, dropped, rejection }: Rewrite): string[] {
  const list = (source: FilledField['source']): string[] => [
    ...new Set(
      filled.filter((one) => one.source === source).map((one) => `${lastName(one.path)} (${formatValue(one)})`),
    ),
  ]
  const [copied, defaults] = [list('request'), list('default')]
  const removed = [...new Set(dropped.map(lastName))]
  return [
    removed.length > 0 && `${joinWithAnd(removed)} ${removed.length > 1 ? 'are' : 'is'} dropped.`,
    ...filled.map(({ path, origin }) => origin !== undefined && `${lastName(path)} is derived from ${origin}.`),
    copied.length > 0 && `${joinWithAnd(copied)} ${copied.length > 1 ? 'repeat' : 'repeats'} the request.`,
    defaults.length > 0 &&
      `${joinWithAnd(defaults)} ${defaults.length > 1 ? "get Kafka's defaults" : "gets Kafka's default"}.`,
    rejection !== undefined && describeRejection(rejection),
  ].filter((sentence) => sentence !== false)
}

function describeRejection({ violation, unset }: NonNullable<Rewrite['rejection']>): string {
  const reaction = formatViolationReaction(violation)!
  if (unset.length === 0) return `${reaction} ${violation.rule}`
  return `${reaction} Give ${joinWithAnd(unset.map(lastName))} a value first.`
}

function describeObstacle(obstacle: NoRewrite, own: number): string {
  switch (obstacle.reason) {
    case 'lost-value':
      return `the value of ${obstacle.path} would be lost in v${obstacle.version}.`
    case 'unknown-value':
      return `v${own} does not tell the value of ${obstacle.path}, and Java's client fails without it.`
    case 'several-keys':
      return `the request has ${formatNumber(obstacle.count)} elements in ${obstacle.path}, but v${own} cannot hold a result for each.`
    case 'broken-rule':
      return `in v${obstacle.version}, the same values would not match the request. ${obstacle.title}`
    case 'unreadable-request':
      return 'new fields can repeat the request, but the request does not decode in full.'
  }
}

const instructRewrite = (start: string, rewrite: Rewrite): string =>
  [`${start} the same values as v${rewrite.spec.version!}.`, ...describeFields(rewrite)].join(' ')

/** The second offer of an explanation that has a fix too. */
export const formatRewrite = (rewrite: Rewrite): string => instructRewrite('Or keep the header, and write', rewrite)

/** The advice on another version's layout, with its rewrite, or with why there is none. */
export function withRewriteAdvice(
  advice: Advice,
  { fix, rewrite, noRewrite, facts, version = 0 }: Explanation,
): Advice {
  const { text } = advice
  const ofTags = facts.headerTags === undefined ? '' : ` ${facts.headerTags} its tag buffer,`
  const ofHeader = `Write v${version} in the header,${ofTags} and expect the response as v${version}.`
  if (rewrite) return { text, remedy: fix ? ofHeader : instructRewrite('Write', rewrite) }
  if (!noRewrite) return advice
  const obstacle = describeObstacle(noRewrite, version)
  if (fix) return { text: `${text} The body cannot be converted: ${obstacle}`, remedy: ofHeader }
  return { text: `${text} There is no fix: ${obstacle}`, remedy: `Encode the response as v${noRewrite.version}.` }
}
