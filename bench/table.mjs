/** The rows of the bench as a table in Markdown. */
// @ts-check

/** @typedef {import('./measure.mjs').Row} Row */

/** A whole number as the goal is compared at one decimal, so 1.04 meets 1. Others are compared at two. @param {Row} row */
export function isMissed({ value, goal = NaN, isLeast }) {
  const rounded = Number(value.toFixed(Number.isInteger(goal) ? 1 : 2))
  return isLeast === true ? rounded < goal : rounded > goal
}

/** @param {number} value */
function digits(value) {
  return value.toFixed(value < 10 ? 2 : value < 100 ? 1 : 0)
}

/** In Markdown. @param {readonly Row[]} rows */
export function table(rows) {
  const cells = rows.map(({ what, against = '', value, clock, unit, goal, isLeast }) => [
    what,
    against,
    `${digits(value)} ${unit}`,
    clock === undefined ? '' : digits(clock),
    goal === undefined ? '' : `${isLeast === true ? 'at least' : 'at most'} ${goal}`,
    goal === undefined
      ? ''
      : isMissed({ what, value, unit, goal, isLeast: isLeast === true })
        ? '**missed**'
        : 'reached',
  ])
  const heads = ['Task', 'Compared with', 'Result', 'Wall time', 'Goal', '']
  const widths = heads.map((head, i) => Math.max(3, head.length, ...cells.map((row) => row[i]?.length ?? 0)))
  const line = (/** @type {readonly string[]} */ row) =>
    `| ${row.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(' | ')} |`
  return [line(heads), line(widths.map((width) => '-'.repeat(width))), ...cells.map(line)]
}
