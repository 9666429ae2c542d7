/** Captures of TLS traffic with their key logs. */
import { expect, test } from '@playwright/test'
import { captureBytes, exchanges, frame, showExchanges, startDrop } from './support/conversation.ts'

test('an operator decrypts captures, and no key is stored', async ({ page }) => {
  const drop = (name: string) => startDrop(page, name, captureBytes(`tls/${name}`))
  await page.goto('')
  await drop('tls13-chacha20-injected.pcapng')
  await expect(page.getByRole('tab', { name: 'Exchanges' })).toContainText('23')
  await expect(page.getByText('Not added to recent documents: it holds session keys')).toBeVisible()

  await drop('java.pcap')
  await expect(page.getByText('No key for 8 TLS connections')).toBeVisible()
  await expect(page.getByText('CBC cipher suite 0xc023 is unsupported')).toBeVisible()
  await showExchanges(page)
  await drop('java-broker.keylog')
  await exchanges(page).filter({ hasText: 'Produce' }).first().click()
  await expect(frame(page, 'Request')).toContainText('orders')
  await page.getByRole('tab', { name: 'Records' }).click()
  await expect(page.getByRole('tab', { name: 'Records' })).toContainText('12')

  await page.reload()
  await expect(page.getByText('No key for 8 TLS connections')).toBeVisible()
  await page.goto('')
  await expect(page.getByRole('link', { name: /java\.pcap/ })).toBeVisible()
  await expect(page.getByRole('link', { name: /injected/ })).toHaveCount(0)

  await drop('tls12-chacha20.keylog')
  await expect(page.getByText('Added the key log').first()).toBeVisible()
  await drop('tls12-chacha20.pcap')
  await expect(page.getByRole('tab', { name: 'Exchanges' })).toContainText('23')
})
