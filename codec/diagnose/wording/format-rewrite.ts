/** The sentences on a response that is written again in the version of its request, or on why that cannot be done. */
import { formatNumber } from '../../bytes/quantities.ts'
import { ZERO_UUID } from '../../bytes/uuid.ts'
import { quotedText } from '../../bytes/visible-text.ts'
import type { Advice } from '../../layout/advice.ts'
import type { Explanation, FilledField, NoRewrite, Rewrite } from '../diagnosis.ts'

const MAX_QUOTED_LENGTH = 60

function formatValue({ value, isArray }: FilledField): string {
  if (value === null) return 'null'
  if (isArray) return value === 0 ? 'empty' : 'one element'
  if (value === ZERO_UUID) return 'all zeros'
  if (typeof value === 'string') return quotedText(value, MAX_QUOTED_LENGTH)
  return typeof value === 'object' ? 'empty' : String(value)
}

const joinWithAnd = (items: readonly string[]): string =>
  items.length > 1 ? `${items.slice(0, -1).join(', ')} and ${items.at(-1)!}` : items.join('')

function describeFilled({ filled }: Rewrite): string[] {
  const list = (source: FilledField['source']): string[] => [
    ...new Set(
      filled
        .filter((one) => one.source === source)
        .map((one) => `${one.path.replace(/^.*\./, '')} (${formatValue(one)})`),
    ),
  ]
  const [copied, defaults] = [list('request'), list('default')]
  return [
    copied.length > 0 && `${joinWithAnd(copied)} ${copied.length > 1 ? 'repeat' : 'repeats'} the request.`,
    defaults.length > 0 &&
      `${joinWithAnd(defaults)} ${defaults.length > 1 ? "get Kafka's defaults" : "gets Kafka's default"}.`,
  ].filter((sentence) => sentence !== false)
}

function describeObstacle(obstacle: NoRewrite, own: number): string {
  switch (obstacle.reason) {
    case 'lost-value':
      return `the value of ${obstacle.path} would be lost in v${obstacle.version}.`
    case 'several-keys':
      return `the request has ${formatNumber(obstacle.count)} elements in ${obstacle.path}, but v${own} cannot hold a result for each.`
    case 'broken-rule':
      return `in v${obstacle.version}, the same values would not match the request. ${obstacle.title}`
    case 'unreadable-request':
      return 'new fields can repeat the request, but the request does not decode in full.'
  }
}

/** The advice on another version's layout, with what the request adds to it. */
export function withRewriteAdvice(advice: Advice, { rewrite, noRewrite, version = 0 }: Explanation): Advice {
  if (rewrite) {
    const remedy = [`Write the same values as v${rewrite.spec.version!}.`, ...describeFilled(rewrite)].join(' ')
    return { text: advice.text, remedy }
  }
  if (!noRewrite) return advice
  return {
    text: `${advice.text} There is no fix: ${describeObstacle(noRewrite, version)}`,
    remedy: `Encode the response as v${noRewrite.version}.`,
  }
}
