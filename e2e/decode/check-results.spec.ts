import { expect } from '@playwright/test'
import { freshTest as test } from '../support/shared-tab.ts'

test.use({ serviceWorkers: 'block' })

const HEARTBEAT = {
  apiKey: 12,
  version: 0,
  status: 'failed',
  expected: 'Heartbeat refuses an unknown member.',
  request: '00000014000c000000000001ffff0001670000000100016d',
}
const RESULTS = [
  {
    ...HEARTBEAT,
    id: 'group-fencing',
    actual: 'ErrorCode is 0 <b>(no error)</b>.',
    response: '00000006000000010000',
    place: { path: 'body.ErrorCode', start: 8, end: 10 },
  },
  { ...HEARTBEAT, id: 'group-join', actual: 'The connection was closed.' },
]

test('the page of `check --open` titles each exchange by its check, and selects the wrong field', async ({ page }) => {
  await page.route('**/live/check', (route) => route.fulfill({ json: RESULTS }))
  await page.goto('?serve=check#secret=any')
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Failed: group-fencing')
  await expect(page.getByText(RESULTS[0]!.actual)).toBeVisible()
  await expect(page.getByRole('treeitem', { selected: true })).toContainText('ErrorCode')
  await page.getByRole('combobox', { name: 'Result' }).selectOption('1')
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Failed: group-join')
  await expect(page.getByRole('tree')).toHaveAccessibleName(/HeartbeatRequest/)
})
