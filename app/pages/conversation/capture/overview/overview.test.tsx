import { File as NodeFile } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { act, fireEvent, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import type { Finding, PartitionFigures } from '../../../../../codec/index.ts'
import { captureConversation } from '../../../../features/conversation/conversation-store.ts'
import { openCapture } from '../../../../testing/open-capture.ts'
import { find, findAll } from '../../../../testing/render-app.tsx'
import type { OverviewData } from '../../../../workers/conversation/types.ts'

async function openOverview() {
  const bytes = gunzipSync(readFileSync('codec/testdata/captures/findings/closed-by-broker.pcap.gz'))
  await openCapture(new NodeFile([bytes], 'test.pcap') as File, 'tab=overview', () =>
    find('.overview[aria-busy=false]'),
  )
  const { store } = captureConversation
  const final = store.getState().overview!
  const show = (changes: Partial<OverviewData>): void =>
    act(() => store.setState({ overview: { ...final, ...changes } }))
  /** They all overlap, and the last one starts first. The text of each is its start. */
  const createFindings = (count: number, severity: Finding['severity']): Finding[] =>
    Array.from({ length: count }, (_, i) => ({
      ...final.findings[0]!,
      id: `${severity}-${i}`,
      severity,
      cause: null,
      what: String(count - i),
      start: count - i,
      end: 1e6,
    }))
  return { show, createFindings }
}

it('draws no finding over the start of a later or more severe one', async () => {
  const { show, createFindings } = await openOverview()
  for (const count of [1, 3, 500]) {
    show({ findings: [...createFindings(count, 'error'), ...createFindings(1, 'info')] })
    const rows = findAll('.timeline-marks').map((row) =>
      [...row.children].map((mark) => Number(mark.getAttribute('title'))),
    )
    expect(rows.pop()).toEqual([1])
    expect(rows).toHaveLength(Math.min(count, 3))
    expect(rows.flat()).toHaveLength(count)
    for (const starts of rows) expect(starts).toEqual(starts.toSorted((a, b) => a - b))
  }
})

it('says what was checked, and how many errors there are, only after the analysis', async () => {
  const { show } = await openOverview()
  show({ findings: [], isFinal: false })
  expect(find('.findings').textContent).not.toContain('Checked')
  expect(find('.timeline .is-errors').textContent).toBe('Errors …')
  show({ findings: [] })
  expect(find('.findings').textContent).toContain('Checked')
  expect(find('.timeline .is-errors').textContent).toMatch(/none|max/)
})

it('counts the errors among the findings that are not shown', async () => {
  const { show, createFindings } = await openOverview()
  for (const [errors, label] of [
    [3, 'Show more (3 left)'],
    [4, 'Show more (4 left, including 1 error)'],
    [500, 'Show more (500 left, including 497 errors)'],
  ] as const) {
    show({ findings: [...createFindings(errors, 'error'), ...createFindings(3, 'warning')] })
    expect(find('.findings .overview-more').textContent).toBe(label)
  }
})

it('lists the partitions in use first, and all by name on request', async () => {
  const { show } = await openOverview()
  const partition = (topic: string, index: number, own?: Partial<PartitionFigures>): PartitionFigures => ({
    ...{ topic, partition: index, leader: 1, records: 0, produced: 0, fetched: 0, share: null, consumers: [] },
    ...{ highWatermark: null, logEndOffset: null, lastStableOffset: null, ...own },
  })
  const consumers = [{ client: 'c', group: 'g', position: 0, committed: null, lag: null }]
  const partitions = [
    ...Array.from({ length: 500 }, (_, i) => partition('__consumer_offsets', i)),
    partition('orders', 0, { consumers }),
    partition('orders', 1, { records: 1, produced: 1 }),
    partition('orders', 2, { records: 9, fetched: 9 }),
  ]
  show({ partitions })
  fireEvent.click(screen.getByRole('tab', { name: /^Partitions/ }))
  const names = () =>
    findAll('.partition-table tbody th')
      .slice(0, 4)
      .map((cell) => cell.textContent.trim())
  expect(names()).toEqual(['orders-1', 'orders-2', 'orders-0', '__consumer_offsets-0'])
  act(() => find('.partition-table thead button').click())
  expect(names()).toEqual([0, 1, 2, 3].map((i) => `__consumer_offsets-${i}`))
})

it('does not doubt the port of a capture whose TLS has failed', async () => {
  const bytes = gunzipSync(readFileSync('codec/testdata/incidents/certificate-expired.pcap.gz'))
  await openCapture(new NodeFile([bytes], 'test.pcap') as File, 'tab=exchanges', () => find('.list-empty'))
  expect(find('.list-empty').textContent.trim()).toBe('This file has no readable Kafka frame.')
})
