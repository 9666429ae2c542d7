/** Folders into which macOS and Windows have put files of their own. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, it, onTestFinished } from 'vitest'
import { copyTree, listFolder } from './folders.ts'
import { processIo } from './io.ts'
import { runWith } from '../testing/fake-io.ts'

const METADATA = ['.DS_Store', '._a.pcap', 'b/.DS_Store', 'b/Thumbs.db', 'desktop.ini', '__MACOSX/b/._c.log']
/** Magic number, version and filler, with no entries (RFC 1740). */
const APPLE_DOUBLE = Buffer.from('\0\x05\x16\x07\0\x02\0\0Mac OS X        \0\0')
const CAPTURE = 'public/captures/samples/first-steps.pcap'

function createFolder(paths: readonly string[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope (1) ä-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const path of paths) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), APPLE_DOUBLE)
  }
  return folder
}

const { read, chunks, filesIn, isFile } = processIo()
const run = (...args: string[]) => runWith(args, '', { read, chunks, filesIn, isFile })

it('lists a folder by its path or URL, without metadata', () => {
  const folder = createFolder([...METADATA, 'b/c.log', 'a.pcap'])
  expect(listFolder(folder)).toEqual(['a.pcap', 'b'])
  expect(listFolder(pathToFileURL(folder), { recursive: true })).toEqual(['a.pcap', 'b', 'b/c.log'])
})

it('lists other hidden files, and the folders of topics that begin with a dot', () => {
  expect(listFolder(createFolder(['._topic-0/0.log', '.a.pcap']))).toEqual(['._topic-0', '.a.pcap'])
})

it('copies a folder without metadata', async () => {
  const paths = [...METADATA, '.nojekyll', 'b/c.log']
  const copy = createFolder([])
  await copyTree(createFolder(paths), copy)
  expect(paths.filter((path) => existsSync(join(copy, path)))).toEqual(['.nojekyll', 'b/c.log'])
})

it.each(['summary', 'frames', 'records'])('%s reads no metadata in a folder', async (command) => {
  const folder = createFolder(['.DS_Store', '._a.pcap', '._00000000000000000000.log'])
  writeFileSync(join(folder, 'a.pcap'), readFileSync(CAPTURE))
  const { out, notes } = await run(command, CAPTURE)
  expect(await run(command, folder)).toMatchObject({ out, notes, status: 0 })
})

it('reads a file that is named, whatever its name', async () => {
  const file = join(createFolder([]), '._a.pcap')
  writeFileSync(file, readFileSync(CAPTURE))
  expect((await run('frames', file)).out).toContain('Produce v13')
})
