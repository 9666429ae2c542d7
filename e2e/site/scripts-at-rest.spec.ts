/** A page loads its own scripts only: the workers' code would cost a third more, and would listen to other windows. */
import { expect, test, type Page } from '@playwright/test'

// The service worker downloads the whole site.
test.use({ serviceWorkers: 'block' })

async function openUntilIdle(page: Page, url: string): Promise<string[]> {
  const scripts: string[] = []
  page.on('request', (request) => {
    if (request.url().endsWith('.js')) scripts.push(request.url().split('/').pop()!)
  })
  await page.goto(url, { waitUntil: 'networkidle' })
  await page.waitForFunction(() => 'hasStarted' in document)
  return scripts
}

for (const [url, limit] of [
  ['api/Produce/', 6],
  ['api/Produce/?embed', 8],
  ['manual/library/', 10],
] as const)
  test(`${url} at rest has loaded at most ${limit} scripts, and no worker's`, async ({ page }) => {
    const scripts = await openUntilIdle(page, url)
    expect(scripts).toContainEqual(expect.stringMatching(/^codec-/))
    expect(scripts.filter((name) => name.includes('worker'))).toEqual([])
    expect(scripts.length, scripts.join(' ')).toBeLessThanOrEqual(limit)
  })

test('a message from another window has no effect', async ({ page, context }) => {
  await context.addInitScript(() => {
    const types: string[] = []
    const listen = window.addEventListener.bind(window)
    Object.assign(window, {
      listenedTypes: types,
      addEventListener: (...args: Parameters<typeof listen>) => {
        types.push(args[0])
        listen(...args)
      },
    })
  })
  const opened = context.waitForEvent('page')
  await page.goto('NOTICE.txt')
  const other = await page.evaluateHandle(() => window.open('api/Produce/')!)
  const editor = await opened
  await editor.locator('.object-tree[data-hydrated=true]').first().waitFor()
  await editor.waitForLoadState('networkidle')
  expect(
    await editor.evaluate('[listenedTypes.includes("keydown"), listenedTypes.includes("message"), onmessage]'),
  ).toEqual([true, false, null])

  // Messages arrive in order, so a reply to the first would come before the echo of the second.
  await editor.evaluate(() =>
    addEventListener(
      'message',
      ({ data }) => data === 'last' && setTimeout(() => (opener as Window).postMessage('echo')),
    ),
  )
  const firstReply = await other.evaluate(
    (target) =>
      new Promise((resolve) => {
        addEventListener('message', ({ data }) => resolve(data))
        // As Comlink asks a worker for a property.
        target.postMessage({ id: '1', type: 'GET', path: ['name'] })
        target.postMessage('last')
      }),
  )
  expect(firstReply).toBe('echo')
})
