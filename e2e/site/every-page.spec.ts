/** Each kind of page opens and starts its scripts. */
import { expect } from '@playwright/test'
import type { Route } from '../../app/routing/route-of.ts'
import { test } from '../support/shared-tab.ts'

const PAGES: Record<Route['page'], readonly [url: string, heading: RegExp]> = {
  front: ['', /Every byte/],
  api: ['api/Fetch/', /Fetch/],
  paste: ['decode/', /Decode/],
  compare: ['compare/', /Compare/],
  course: ['learn/', /Learn/],
  lesson: ['learn/connection/', /connection/],
  story: ['learn/group/', /second consumer/],
  exercises: ['exercises/', /Exercises/],
  reference: ['reference/errors/', /Error codes/],
  releases: ['releases/', /release/],
  manual: ['manual/library/', /library/],
  unknown: ['api/NoSuchThing/', /NoSuchThing/],
}

for (const [name, [url, heading]] of Object.entries(PAGES))
  test(`the ${name} page starts without an error`, { tag: '@quick' }, async ({ page }) => {
    const errors: string[] = []
    page.on('pageerror', ({ message }) => errors.push(message))
    await page.goto(url, { waitUntil: 'networkidle' })
    await page.waitForFunction(() => 'hasStarted' in document)
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(heading)
    expect(errors).toEqual([])
  })
