/** Edits in a pasted dump of packets, whose connections can send equal bytes. */
import { expect } from '@playwright/test'
import { API, encodeFrame, hexEncode } from '#sources'
import { row, type } from '../support/editor.ts'
import { paste } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

const digits = (value: number, width: number): string => value.toString(16).padStart(width, '0')

const heartbeat = (correlationId: number): string =>
  hexEncode(
    encodeFrame({
      side: 'request',
      apiKey: API.Heartbeat,
      version: 0,
      header: { correlationId },
      body: { groupId: 'shop' },
    }),
  )

/** A client's packet as `tcpdump -X` prints it; without a payload, its SYN. */
function printPacket(number: number, port: number, sequence: number, payload: string): string[] {
  const ip = `4500${digits(40 + payload.length / 2, 4)}00004000400600000a0000010a000002`
  const tcp = `${digits(port, 4)}2384${digits(sequence, 8)}0000000050${payload ? '18' : '02'}ffff00000000`
  const lines = (ip + tcp + payload).match(/.{1,32}/g)!
  return [
    `10:00:00.${String(number).padStart(6, '0')} IP 10.0.0.1.${port} > 10.0.0.2.9092: Flags [${payload ? 'P.' : 'S'}], length ${payload.length / 2}`,
    ...lines.map((line, i) => `\t0x${digits(16 * i, 4)}:  ${line.match(/.{1,4}/g)!.join(' ')}`),
  ]
}

/** The connections send the same Heartbeats in turn. One more connection comes first, and sends nothing. */
function dumpOf(connections: number, ids: readonly number[]): string {
  const ports = Array.from({ length: connections }, (_, i) => 40001 + i)
  const size = heartbeat(0).length / 2
  return [
    ...[40000, ...ports].map((port) => [port, 0, ''] as const),
    ...ids.flatMap((id, i) => ports.map((port) => [port, 1 + i * size, heartbeat(id)] as const)),
  ]
    .flatMap(([port, sequence, payload], i) => printPacket(100 * i, port, sequence, payload))
    .join('\n')
}

const CASES = [
  { connections: 1, ids: [7, 7, 7], edited: 1 },
  { connections: 2, ids: [7, 8], edited: 1 },
  { connections: 3, ids: [7, 7], edited: 4 },
]

for (const { connections, ids, edited } of CASES)
  test(`an edit belongs to one frame, if ${connections} connections send the ids ${ids.join(', ')}`, async ({
    page,
  }) => {
    const exchanges = page
      .getByRole('listbox', { name: 'Exchanges' })
      .getByRole('option')
      .filter({ hasText: 'Heartbeat' })
    const open = async (): Promise<void> => {
      await page.getByRole('button', { name: 'Open as a conversation' }).click()
      await page.getByRole('tab', { name: /Exchanges/ }).click()
      await expect(exchanges).toHaveCount(connections * ids.length)
    }
    const show = async (index: number): Promise<void> => {
      await exchanges.nth(index).click()
      await expect(page.locator('.conversation-exchange')).toContainText(`:${40001 + (index % connections)}`)
    }
    const expectOneEdit = async (): Promise<void> => {
      for (let index = 0; index < connections * ids.length; index++) {
        await show(index)
        await expect(row(page, 'request', 'body.GroupId')).toHaveAccessibleName(index === edited ? /mine/ : /shop/)
      }
    }
    await paste(page, dumpOf(connections, ids))
    await open()
    await show(edited)
    await type(page, 'request', 'body.GroupId', 'mine')
    await page.keyboard.press('Enter')
    await expectOneEdit()
    await page.getByRole('button', { name: 'Show the text' }).click()
    await open()
    await expectOneEdit()
  })
