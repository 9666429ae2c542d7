import { expect } from '@playwright/test'
import { chooseFiles } from '../support/choose-files.ts'
import { box, reading } from '../support/paste.ts'
import { freshTest, test } from '../support/shared-tab.ts'

freshTest('reading a text is shown and can be stopped', async ({ page }) => {
  // The worker never starts, so that the reading takes as long as it has to.
  await page.route('**/paste-worker*.js', () => undefined)
  await page.goto('')
  await box(page).fill('00 0000')
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect(page.getByText('Decoding was cancelled')).toBeVisible()
})

test('a file is read, be it a dump or bytes as they are', async ({ page }) => {
  const frame = Buffer.from('000000120012000000000007000864656d6f2d617070', 'hex')
  for (const buffer of [frame, Buffer.from(frame.toString('hex'))]) {
    await page.goto('')
    await chooseFiles(page.getByLabel('A file with bytes'), { name: 'frame', mimeType: '', buffer })
    await expect(reading(page)).toHaveText('22 bytes, from hex')
    await expect(page.getByRole('grid', { name: /ApiVersions/ })).toBeVisible()
  }
})

test('binary data that is too large for the box is read as well', async ({ page }) => {
  // A Metadata request for 40 topics with names of 32,000 letters.
  const name = Buffer.concat([Buffer.from('7d00', 'hex'), Buffer.alloc(32_000, 'a')])
  const rest = Buffer.concat([Buffer.from('0003000000000007000000000028', 'hex'), ...Array<Buffer>(40).fill(name)])
  const size = Buffer.alloc(4)
  size.writeInt32BE(rest.length)
  await page.goto('')
  const buffer = Buffer.concat([size, rest])
  await chooseFiles(page.getByLabel('A file with bytes'), { name: 'large.bin', mimeType: '', buffer })
  await expect(page.getByPlaceholder('large.bin: binary data, 1,280,098 bytes')).toBeVisible()
  await expect(reading(page)).toHaveText('1,280,098 bytes')
  await expect(page.getByRole('grid', { name: /Metadata/ })).toBeVisible()
})
