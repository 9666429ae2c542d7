/** Reduces the CLI's JSON to what two builds should agree on, and describes where they do not. Wording is left out. */
// @ts-check
import { createHash } from 'node:crypto'

/** @typedef {{ status: number | string, stdout: string }} Run the status can also be `timeout` or `crash` */
/** @typedef {Record<string, readonly string[]>} Result one line for each item, by aspect */

const MAX_SHOWN_ITEMS = 4

/** @param {'decode' | 'frames' | 'summary'} command @param {Run} run @returns {Result} */
export function readResult(command, { status, stdout }) {
  const exit = { [`exit status of ${command}`]: [String(status)] }
  try {
    return { ...exit, ...READERS[command](stdout) }
  } catch {
    return { ...exit, [`output of ${command}`]: ['not the expected JSON'] }
  }
}

/** @type {Record<'decode' | 'frames' | 'summary', (stdout: string) => Result>} */
const READERS = {
  decode(stdout) {
    const { frames = [], explanations = [] } = JSON.parse(stdout || '{}')
    const errors = explanations.map((/** @type {any} */ { condition, name }) => condition ?? name)
    return { ...describeFrames(frames), 'error messages': errors }
  },
  frames: (stdout) => describeFrames(stdout.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line)]))),
  summary(stdout) {
    const { findings = [] } = JSON.parse(stdout || '{}')
    return { findings: findings.map((/** @type {any} */ one) => `${one.severity} ${one.code} (${one.count})`) }
  },
}

/** @param {readonly any[]} frames of `decode` or `frames` @returns {Result} */
function describeFrames(frames) {
  return {
    bytes: frames.map(({ hex }) => {
      const text = hex ?? ''
      return `${text.length / 2} B ${createHash('sha256').update(text).digest('hex').slice(0, 6)}`
    }),
    frames: frames.map(({ apiName, side, dir, version, record, problems = [] }) => {
      // The problems of `frames` are sentences.
      const codes = problems.map((/** @type {any} */ problem) => problem.code ?? 'problem')
      const name = apiName ?? (record ? `record ${record.part}` : 'other bytes')
      return [name, side ?? dir, typeof version === 'number' && `v${version}`, ...codes].filter(Boolean).join(' ')
    }),
  }
}

/** One line for each aspect that differs. @param {Result} before @param {Result} after @returns {string[]} */
export function listDifferences(before, after) {
  return Object.keys({ ...before, ...after }).flatMap((aspect) => {
    const [old = [], now = []] = [before[aspect], after[aspect]]
    if (old.join('\n') === now.join('\n')) return []
    const [lost, gained] = [without(old, now), without(now, old)]
    const isReordered = lost.length === 0 && gained.length === 0
    return [`${aspect}: ${isReordered ? 'in another order' : `${formatItems(lost)} -> ${formatItems(gained)}`}`]
  })
}

/** Each of `others` removes one equal item. @param {readonly string[]} items @param {readonly string[]} others */
function without(items, others) {
  /** @type {Map<string, number>} */
  const counts = new Map()
  for (const item of others) counts.set(item, (counts.get(item) ?? 0) + 1)
  return items.filter((item) => {
    const count = counts.get(item) ?? 0
    counts.set(item, count - 1)
    return count <= 0
  })
}

/** @param {readonly string[]} items */
function formatItems(items) {
  const more = items.length > MAX_SHOWN_ITEMS ? ` and ${items.length - MAX_SHOWN_ITEMS} more` : ''
  return `[${items.slice(0, MAX_SHOWN_ITEMS).join(', ')}${more}]`
}
