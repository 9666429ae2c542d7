/** Looks for typed values as their user would: from Recent documents alone. */
import { expect } from '@playwright/test'
import { hasUnreadableGrid } from './frames.ts'
import type { Tab } from './tab.ts'
import { listShown, type TypedValue } from './typed-values.ts'
import type { Step } from './walk.ts'

/** `take` takes ordinary steps in the tab, so all other rules hold for them too. */
export async function findTypedValues(
  tab: Tab,
  values: readonly TypedValue[],
  take: (step: Step) => Promise<unknown>,
): Promise<void> {
  const missing = new Set(values)
  const look = async (): Promise<void> => {
    for (const value of await listShown(tab.now, [...missing])) missing.delete(value)
  }
  const lookAfter = async (step: Step): Promise<void> => {
    if (missing.size > 0) await take(step).then(look)
  }

  async function searchFrames(): Promise<void> {
    await look()
    if (tab.now.itemCount > 1) for (let nth = 0; nth < tab.now.itemCount; nth++) await lookAfter(['selectItem', nth])
    if (!hasUnreadableGrid(tab.now)) return
    for (const side of tab.now.kind === 'editor' ? ['^Request', '^Response'] : ['']) {
      if (side) await lookAfter(['showSide', side])
      for (const { marker } of missing) await lookAfter(['find', marker])
    }
  }

  async function searchOtherVersions(): Promise<void> {
    const { api, version } = tab.now
    const versions = [...missing].flatMap(({ typedIn }) => (typedIn.api === api && typedIn.version) || [])
    for (const other of new Set(versions).difference(new Set([version]))) {
      await take(['chooseVersion', Number(other.slice(1))])
      if (tab.now.version === version) continue
      await searchFrames()
      await take(['undo', 'button'])
    }
  }

  const opened = new Set<string | undefined>()
  while (missing.size > 0) {
    await take(['showRecent', null])
    const { recent } = tab.now
    const unopened = recent.filter(({ record }) => !opened.has(record))
    const next = unopened.find(({ text }) => [...missing].some(({ marker }) => text.includes(marker))) ?? unopened[0]
    if (!next) break
    await take(['openRecent', recent.indexOf(next)])
    await searchFrames()
    await searchOtherVersions()
    // A version step has given it another record.
    opened.add(next.record).add(tab.now.record)
  }
  const lost = [...missing].map(({ marker, typedIn: { kind, version = '' } }) => `${marker} in ${kind} ${version}`)
  expect(lost, 'Rule: a typed value can be found from Recent documents').toEqual([])
}
