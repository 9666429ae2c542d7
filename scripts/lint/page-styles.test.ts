/** A page's style sheet stays loaded after the visitor has left it, so its class names must be its own. */
import { readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { expect, it } from 'vitest'
import { listFolder } from '../../cli/process/folders.ts'

const FILES = listFolder('app', { recursive: true })
/** A selector that is one class, and so applies wherever that class is used. */
const BARE_CLASS = /^\.([\w-]+)(?: \{|,)$/gm

const ownerOf = (file: string): string => file.split(sep, 2).join('/')

const findNames = (extension: string, pattern: RegExp) =>
  FILES.filter((file) => file.endsWith(extension)).flatMap((file) =>
    [...readFileSync(join('app', file), 'utf8').matchAll(pattern)].flatMap(([, names]) =>
      names!.split(' ').map((name) => ({ name, owner: ownerOf(file) })),
    ),
  )

it('no page styles a class that is styled elsewhere, or that another page uses', () => {
  const isPage = ({ owner }: { readonly owner: string }): boolean => owner.startsWith('pages/')
  const styled = findNames('.css', BARE_CLASS)
  const taken = [...styled, ...findNames('.tsx', /className="([^"]+)"/g).filter(isPage)]
  expect(styled).toContainEqual({ name: 'lesson-api', owner: 'pages/lesson' })
  expect(
    styled.filter(isPage).filter(({ name, owner }) => taken.some((one) => one.name === name && one.owner !== owner)),
  ).toEqual([])
})
