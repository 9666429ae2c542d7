import { expect, test } from '@playwright/test'
import { grid, openApi, row, type, valuesMenu } from '../support/editor.ts'
import { doMainTasks } from '../support/main-tasks.ts'

declare global {
  interface Window {
    violations: string[]
  }
}

test('the build without variables edits, decodes and lists exchanges', ({ page }) => doMainTasks(page))

test('a strict policy holds on every kind of page, and nothing breaks it', async ({ page }) => {
  await page.addInitScript(() => {
    window.violations = []
    document.addEventListener('securitypolicyviolation', (event) => {
      window.violations.push(`${event.violatedDirective}: ${event.blockedURI}`)
    })
  })
  const violations = (): Promise<string[]> => page.evaluate(() => window.violations)
  const policy = page.locator('meta[http-equiv="Content-Security-Policy"]')
  const expectPolicy = async (): Promise<void> => {
    await expect(policy).toHaveAttribute('content', /default-src 'none'; script-src 'self'; style-src 'self'/)
    await expect(policy).not.toHaveAttribute('content', /unsafe-|https?:/)
    await expect(page.locator('script:not([src])')).toHaveCount(0)
  }

  await page.goto('')
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
  await expectPolicy()
  expect(await violations()).toEqual([])

  // Editors, marks over the bytes, a menu and a dialog: what styles things while the page is used.
  await openApi(page, 'OffsetDelete')
  await expectPolicy()
  await type(page, 'request', 'body.GroupId', 'shop')
  await row(page, 'request', 'header.clientId').hover()
  await valuesMenu(page).click()
  await expect(page.getByRole('menuitem').first()).toBeVisible()
  await page.keyboard.press('Escape')
  await page.getByRole('heading', { level: 1 }).click()
  await page.keyboard.press('?')
  await expect(page.getByRole('dialog')).toBeVisible()
  expect(await violations()).toEqual([])

  await openApi(page, 'Metadata', '?values=example&side=response')
  await expect(page.locator('.is-current .table-cell').first()).toBeVisible()
  await page.getByRole('button', { name: 'Fields', exact: true }).click()
  await expect(page.getByRole('tree')).toHaveCount(0)
  expect(await violations()).toEqual([])

  await page.goto('api/NoSuchThing/')
  await expect(page.getByRole('heading', { level: 1, name: /NoSuchThing/ })).toBeVisible()
  await expectPolicy()
  expect(await violations()).toEqual([])
})

test('every link and file of a page stays under the folder that the site is in', async ({ page, baseURL }) => {
  const folder = baseURL ?? ''
  expect(new URL(folder).pathname).toBe('/wirescope/')
  const requested: string[] = []
  page.on('request', (request) => requested.push(request.url()))
  await openApi(page, 'OffsetDelete')
  const links = await page.locator('a[href]').evaluateAll((all) => all.map((a) => (a as HTMLAnchorElement).href))
  expect(links.length).toBeGreaterThan(0)
  expect(links.filter((href) => href.startsWith(new URL('/', folder).href) && !href.startsWith(folder))).toEqual([])
  expect(requested.length).toBeGreaterThan(2)
  expect(requested.filter((url) => !url.startsWith(folder))).toEqual([])
})

for (const url of ['api/OffsetDelte/', 'api/OffsetDelte/?v=3#1.abc'])
  test(`${url} names no API: the page says so and leads to the nearest`, async ({ page }) => {
    const response = await page.goto(url)
    expect(response?.status()).toBe(404)
    await expect(page.getByRole('heading', { level: 1 })).toContainText('OffsetDelte')
    await page.getByRole('main').getByRole('link', { name: 'OffsetDelete', exact: true }).click()
    await expect(page.getByRole('heading', { level: 1, name: 'OffsetDelete', exact: true })).toBeVisible()
    await expect(grid(page, 'request')).toBeVisible()
  })

test('a URL without a page leads back to the list', async ({ page }) => {
  const response = await page.goto('no/such/page')
  expect(response?.status()).toBe(404)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('This site has no page called “no/such/page”')
  await page.getByRole('main').getByRole('link', { name: 'All APIs' }).click()
  await expect(
    page
      .getByRole('main')
      .getByRole('link', { name: /\bProduce\b/ })
      .first(),
  ).toBeVisible()
})

test('a path with two slashes starts the site once, although it finds the script twice', async ({ page, baseURL }) => {
  await page.goto(`${baseURL!}/api/18/`)
  await expect(page.getByRole('heading', { level: 1, name: 'ApiVersions', exact: true })).toBeVisible()
  const scripts = page.locator('script[type="module"]')
  // A second start would give the emptied history entry a document.
  const writes = await scripts.evaluateAll(async (all: HTMLScriptElement[]) => {
    let count = 0
    history.replaceState(null, '')
    history.replaceState = () => {
      count++
    }
    await Promise.any(all.map(({ src }) => import(`${src}?again`)))
    return count
  })
  expect(writes).toBe(0)
})
