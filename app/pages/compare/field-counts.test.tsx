import { act, screen, waitFor } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import type { StructValue } from '../../../codec/index.ts'
import { ordersMetadata } from '../../../codec/testdata/large-frames.ts'
import { encodeFragment } from '../../document/link-fragment.ts'
import { selectionStore } from '../../document/selection.ts'
import { fillIn, find, findAll, renderApp, textOf } from '../../testing/render-app.tsx'
import { openBar } from '../../viewer/find/open-bar.ts'

const repeat = (count: number, change: StructValue) => Array<StructValue>(count).fill(change)
const listCounts = () => findAll('.compare-fields button').map(textOf)

async function compare(changes: readonly StructValue[]) {
  const fragment = encodeFragment({
    request: ordersMetadata(repeat(changes.length, {})),
    response: ordersMetadata(changes),
  })
  const spec = 'size%2Bheader%2Bbody~response~3~12'
  const user = await renderApp(`compare/?a=${spec}&b=${spec}#${fragment}`)
  await screen.findByRole('tree', { name: 'Aligned fields' })
  return user
}

test.each([1, 3])('%i differences are not grouped', async (count) => {
  await compare(repeat(count, { leaderId: 2 }))
  expect(listCounts()).toEqual([])
})

test('many differences are counted by field, the rarest first, and a count steps through its own', async () => {
  const user = await compare([...repeat(500, { leaderEpoch: 4 }), ...repeat(3, { leaderId: 2 }), { isrNodes: [1, 2] }])
  expect(listCounts()).toEqual(['1 IsrNodes removed', '3 LeaderId', '500 LeaderEpoch'])
  findAll('.compare-fields button')[1]!.focus()
  for (const partition of [500, 501, 502, 500]) {
    await user.keyboard('{Enter}')
    expect(selectionStore.getState().selected?.path).toBe(`body.Topics[0].Partitions[${partition}].LeaderId`)
  }
  await user.keyboard('{Shift>}{Enter}{/Shift}')
  expect(listCounts()[1]).toBe('3 of 3 LeaderId')
})

test('under Differences, Find visits the listed rows and the names that they show', async () => {
  const user = await compare([{}, { leaderId: 2 }, { leaderEpoch: 4 }])
  await act(() => Promise.resolve().then(() => openBar('a', 'find')))
  await act(() => vi.dynamicImportSettled())
  const expectFound = (result: string) => waitFor(() => expect(textOf(find('.find-result'))).toContain(result))
  for (const [text, result] of [
    ['orders', '1 of 1: name'],
    ['orders-0', 'Not found in A under Differences. Try All fields'],
    ['orders-2', '1 of 1'],
    ['kafka-1', 'Not found'],
    ['PartitionIndex', 'Not found'],
    ['LeaderId', '1 of 1'],
  ] as const) {
    await fillIn(user, find('.grid-bar input'), text)
    await expectFound(result)
  }
  await user.click(screen.getByRole('button', { name: 'All fields' }))
  await expectFound('2 of 3')
})
