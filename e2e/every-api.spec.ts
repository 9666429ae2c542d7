import { expect } from '@playwright/test'
import apis from '../codec/catalog/apis.json' with { type: 'json' }
import { someOf } from '../codec/testdata/runs.ts'
import { test } from './support/shared-tab.ts'
import { grid, showSide } from './support/editor.ts'
import { onConsole } from './support/service-worker.ts'

/** Few enough that a slow machine is far from the time limit. */
const AT_ONCE = 5

const sampled = someOf(apis)

for (let first = 0; first < sampled.length; first += AT_ONCE) {
  const some = sampled.slice(first, first + AT_ONCE)
  const names = some.map(({ name }) => name).join(', ')
  test(`${names} open at their first and last version without an error or a foreign request`, async ({
    page,
    baseURL,
  }) => {
    const faults: string[] = []
    onConsole(page, (message) => {
      if (message.type() === 'error' || message.type() === 'warning') faults.push(`${page.url()}: ${message.text()}`)
    })
    page.on('pageerror', (error) => faults.push(`${page.url()}: ${error.message}`))
    page.on('requestfailed', (request) => {
      // Going to the next page aborts whatever was still loading, which is no error.
      if (request.failure()?.errorText !== 'net::ERR_ABORTED') faults.push(`${page.url()}: ${request.url()} failed`)
    })
    page.on('response', (response) => {
      if (response.status() >= 400) faults.push(`${page.url()}: ${response.url()} answers ${response.status()}`)
    })
    page.on('request', (request) => {
      if (!request.url().startsWith(new URL('/', baseURL).href)) faults.push(`${page.url()}: asks ${request.url()}`)
    })
    const pages = some.flatMap(({ name, versions }) =>
      [...new Set(versions.split('-'))].map((version) => ({ name, version })),
    )
    for (const { name, version } of pages) {
      await page.goto(`api/${name}/?v=${version}`)
      await expect(page.getByRole('heading', { level: 1, name, exact: true })).toBeVisible()
      await expect(grid(page, 'request').locator('.run').first()).toBeVisible()
      await page.locator('.object-tree[data-hydrated=true]').first().waitFor({ state: 'attached' })
      await showSide(page, 'response')
      await expect(grid(page, 'response').locator('.run').first()).toBeVisible()
      await expect(page.getByRole('button', { name: `Version: v${version}`, exact: true })).toBeVisible()
    }
    expect(faults).toEqual([])
  })
}
