import { expect, it } from 'vitest'
import { freePort } from './free-port.ts'

it('gives no port twice, although the system does', async () => {
  const ports = new Set<number>()
  for (let i = 0; i < 500; i++) ports.add(await freePort())
  expect(ports.size).toBe(500)
})

it('gives no ephemeral port, which any connection could take before its server starts', async () => {
  expect(await freePort()).toBeLessThan(32_768)
})
