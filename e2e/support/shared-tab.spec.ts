import { expect } from '@playwright/test'
import { expectStored } from './stored-documents.ts'
import { resetTab, test } from './shared-tab.ts'
import { openApi, type } from './editor.ts'

test('a test leaves nothing in the shared tab', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read'])
  await page.emulateMedia({ colorScheme: 'dark' })
  await openApi(page, 'OffsetDelete')
  await page.evaluate(() => [localStorage, sessionStorage].forEach((storage) => storage.setItem('left', 'over')))
  await type(page, 'request', 'body.GroupId', 's')
  await expectStored(page, [/^OffsetDelete/])
  await context.newPage()
  await type(page, 'request', 'body.GroupId', 't')

  await resetTab(page)
  expect(context.pages()).toHaveLength(1)
  expect(
    await page.evaluate(async () => ({
      stored: localStorage.length + sessionStorage.length + (await indexedDB.databases()).length,
      history: history.length,
      isDark: matchMedia('(prefers-color-scheme: dark)').matches,
      clipboard: (await navigator.permissions.query({ name: 'clipboard-read' as PermissionName })).state,
    })),
  ).toEqual({ stored: 0, history: 1, isDark: false, clipboard: 'prompt' })
  expect(() => page.clock).toThrow('use freshTest')
})
