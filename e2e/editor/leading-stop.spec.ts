/** A full stop on a selected value changes nothing alone, and is not lost if the value begins with it. */
import { expect } from '@playwright/test'
import { openApi, showView } from '../support/editor.ts'
import { test } from '../support/shared-tab.ts'

const QUOTA = ['AlterClientQuotas', 'body.Entries[0].Ops[0].Value'] as const
const REGEX = ['ConsumerGroupHeartbeat', 'body.SubscribedTopicRegex'] as const

for (const view of ['Grid', 'Fields'] as const)
  test(`${view}: a full stop is typed with the character that follows it at once`, async ({ page }) => {
    for (const [[api, path], keys, text] of [
      [QUOTA, '. 5', '.5'],
      [REGEX, '. Shift+* e u', '.*eu'],
      [REGEX, '. Enter Enter e u', 'eu'],
    ] as const) {
      await openApi(page, api, '?v=1&values=example')
      await showView(page, view)
      await page.locator(`.pane.is-current [data-path="${path}"] :is(.row-name, .field-name)`).click()
      for (const key of keys.split(' ')) await page.keyboard.press(key)
      await expect(page.locator('[data-editor]:focus')).toHaveValue(text)
    }
  })
