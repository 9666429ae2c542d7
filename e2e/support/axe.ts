/** Checks a page's accessibility with axe. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import AxeBuilder from '@axe-core/playwright'
import type { Page } from '@playwright/test'

/** The name of a row or cell leaves out its offset and description, which a screen reader would repeat at every step. */
const RULES = [{ id: 'label-content-name-mismatch', selector: '*:not([role=treeitem]):not([role=gridcell])' }]

const axeSource = `${readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')}
axe.configure(${JSON.stringify({ rules: RULES })})`

/** One line for each violation, of all rules or only of `rules`. */
export async function findings(page: Page, rules?: readonly string[]): Promise<string[]> {
  return (await violationsOf(page, rules)).map(line)
}

/** Only the serious and critical violations. */
export async function severeFindings(page: Page): Promise<string[]> {
  const violations = await violationsOf(page)
  return violations.filter(({ impact }) => impact === 'serious' || impact === 'critical').map(line)
}

async function violationsOf(page: Page, rules?: readonly string[]) {
  // Legacy mode evaluates axe once, not again in a second page. It differs only for cross-origin frames.
  const axe = new AxeBuilder({ page, axeSource }).setLegacyMode().options({
    resultTypes: ['violations'],
    ...(rules && { runOnly: { type: 'rule', values: [...rules] } }),
  })
  return (await axe.analyze()).violations
}

const line = ({ id, nodes }: Awaited<ReturnType<typeof violationsOf>>[number]): string =>
  `${id}: ${nodes[0]?.html ?? ''}`
