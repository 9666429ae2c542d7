import { expect, it } from 'vitest'
import { messageStore } from '../../ui/messages.ts'
import { listFolders } from './dropped-folders.ts'
import { isStandIn } from '../../workers/unreadable-file.ts'

/** A folder of 250 files, as a browser hands it over. */
function folderOf(onFile: () => void) {
  const entries = Array.from({ length: 250 }, (_, i) => ({
    name: `${i}.log`,
    fullPath: `/data/${i}.log`,
    file(resolve: (file: File) => void) {
      onFile()
      resolve(new File([], `${i}.log`))
    },
  }))
  const readEntries = (resolve: (batch: unknown[]) => void) => resolve(entries.splice(0, 100))
  return { name: 'data', isDirectory: true, createReader: () => ({ readEntries }) } as unknown as FileSystemEntry
}

const findProgress = () => messageStore.getState().open.find(({ text }) => text === 'Listing data')

it('shows progress until a large folder is listed', async () => {
  const shares = new Set<number | undefined>()
  expect(await listFolders([folderOf(() => shares.add(findProgress()?.progress))])).toHaveLength(250)
  expect([shares.size, findProgress()]).toEqual([3, undefined])
})

it('opens nothing after Cancel', async () => {
  expect(await listFolders([folderOf(() => findProgress()!.actions[0]!.run())])).toBeUndefined()
})

it('lists the other files if one has gone', async () => {
  let count = 0
  const files = await listFolders([
    folderOf(() => {
      if (count++ === 7) throw new DOMException('', 'NotFoundError')
    }),
  ])
  expect([files!.length, files!.filter(isStandIn).map(({ name }) => name)]).toEqual([250, ['data/7.log']])
})
