/** The text of a cell in the table of records is a filter for exactly the rows that show it. */
import { expect, it } from 'vitest'
import { ODD_PARTS, segmentOf } from '../../../codec/testdata/odd-parts.ts'
import { ConversationReader } from './conversation-reader.ts'
import type { RecordRow, RecordsState } from './record-list.ts'

it('selects by the key, value or offset of each row', async () => {
  const seen = {} as { records?: RecordsState | null }
  const reader = new ConversationReader((reply) => Object.assign(seen, reply))
  await reader.open([new File([new Uint8Array(await segmentOf(ODD_PARTS))], '00000000000000000000.log')], '')
  reader.records.watch(true)
  async function listRows(filter: string): Promise<RecordRow[]> {
    const before = seen.records?.run ?? -1
    reader.filter(filter)
    await expect.poll(() => seen.records?.status === 'done' && seen.records.run > before, { interval: 1 }).toBe(true)
    return reader.records.rows(0, Infinity)
  }
  const all = await listRows('')
  expect(all).toHaveLength(ODD_PARTS.length)
  for (const name of ['key', 'value', 'offset'] as const) {
    const cellOf = (row: RecordRow): string => (name === 'offset' ? row.offset : (row[name].text ?? 'null'))
    for (const cell of all.map(cellOf)) {
      const selected = (await listRows(`${name}=${cell}`)).map(({ offset }) => offset)
      expect(selected, cell).toEqual(all.filter((row) => cellOf(row) === cell).map(({ offset }) => offset))
    }
  }
})
