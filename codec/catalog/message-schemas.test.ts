import { readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { listFolder } from '../../cli/process/folders.ts'
import { parseSchema } from '../schema/parse.ts'
import { listMessages } from './all-messages.ts'
import { getApi } from './apis.ts'
import { getMessage } from './message-schemas.ts'

const here = (path: string) => new URL(path, import.meta.url)
const files = ['messages', 'metadata', 'storage'].flatMap((folder) =>
  listFolder(here(`${folder}/`)).map((name) => here(`${folder}/${name}`)),
)

describe('the schemas of messages', () => {
  it('lists the message of every file', () => {
    const names = files.map(({ pathname }) => pathname.replace(/^.*\/|\.json$/g, ''))
    expect(names).toContain('FetchRequest')
    expect(listMessages().map(({ name }) => name)).toEqual(names.sort())
  })

  it('gives each message exactly as in its file', () => {
    for (const file of files) {
      const text = readFileSync(file, 'utf8')
      const parsed = parseSchema(text.replaceAll(/,\s*"about": "(?:[^"\\]|\\.)*"/g, ''))
      expect(getMessage(parsed.name)).toEqual(parsed)
    }
  })

  it('gives the same object each time, and throws for an unknown name', () => {
    expect(getMessage('FetchRequest')).toBe(getMessage('FetchRequest'))
    expect(() => getMessage('NoSuchRequest')).toThrow(RangeError)
    expect(() => getMessage('__proto__')).toThrow(RangeError)
  })

  it('has versions and header versions in the list', () => {
    const fetch = listMessages().find(({ name }) => name === 'FetchRequest')
    expect(fetch).toMatchObject({ type: 'request', apiKey: 1, validVersions: getApi('Fetch')?.versions })
    expect(fetch?.headerVersions?.slice(10, 14)).toEqual([1, 1, 2, 2])
    expect(listMessages().find(({ name }) => name === 'TopicRecord')?.headerVersions).toBeUndefined()
  })

  it('takes at most 18 kB of gzip for all schemas', () => {
    const schemas = readFileSync(here('generated/facts.ts'))
    expect(gzipSync(schemas).length).toBeLessThan(18_000)
  })
})
