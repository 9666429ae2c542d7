/**
 * Reads a folder of Kafka's own schema files: JSON with comments, also in subfolders. Checks them before the import
 * uses them.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { listFolder } from '../../cli/process/folders.ts'
import { parseRange } from './ranges.mjs'
import { isCatalogKey } from './schema-text.mjs'

const KNOWN_UNUSED_KEYS = new Set(['releases', 'formerNames', 'headerVersions'])

/**
 * The message schemas of a folder with their files, sorted by name, without `about`; `ignored` lists the keys that the
 * catalog does not keep, `skipped` the JSON files that hold no message. Files in a folder `test` are ignored. Throws an
 * error with the name of a file that cannot be used.
 */
export function readSchemas(folder) {
  const found = new Map()
  const skipped = []
  const ignored = new Set()
  for (const file of jsonFiles(folder)) {
    const json = readWithComments(join(folder, file))
    if (typeof json?.name !== 'string' || !Array.isArray(json.fields)) {
      skipped.push(file)
      continue
    }
    const twin = found.get(json.name)
    if (twin) throw new Error(`${file}: ${json.name} is in ${twin.file} as well`)
    found.set(json.name, { file, schema: checked(json, file, ignored) })
  }
  const messages = [...found.values()].sort((a, b) => (a.schema.name < b.schema.name ? -1 : 1))
  return { messages, skipped, ignored: [...ignored].sort() }
}

const jsonFiles = (folder) =>
  listFolder(folder, { recursive: true }).filter((file) => file.endsWith('.json') && !file.split('/').includes('test'))

function readWithComments(file) {
  const text = readFileSync(file, 'utf8')
  // Comments become spaces, so that the position in an error of JSON.parse stays correct.
  const plain = text.replace(/"(?:[^"\\]|\\.)*"|\/\/[^\n]*|\/\*[\s\S]*?\*\//g, (part) =>
    part.startsWith('"') ? part : part.replace(/[^\n]/g, ' '),
  )
  try {
    return JSON.parse(plain)
  } catch (error) {
    throw new Error(`${file}: ${error.message}`, { cause: error })
  }
}

function checked(json, file, ignored) {
  const fail = (path, reason) => {
    throw new Error(`${file}: ${path} ${reason}`)
  }
  const range = (node, key, path, needed) => {
    if (node[key] === undefined && !needed) return
    try {
      parseRange(String(node[key]))
    } catch (error) {
      fail(path, `${key}: ${error.message}`)
    }
  }
  const clean = (node, path) => {
    const retained = {}
    for (const [key, value] of Object.entries(node)) {
      if (!isCatalogKey(key)) {
        if (!KNOWN_UNUSED_KEYS.has(key)) ignored.add(key)
      } else if (key === 'tag') retained.tag = Number(value)
      // For Kafka's generator, the JSON value null means no default, and the text "null" means the default null.
      else if (key === 'default') value === null || (retained.default = String(value))
      else if (/versions$/i.test(key)) retained[key] = String(value)
      else if (key !== 'about' && key !== 'fields' && key !== 'commonStructs') retained[key] = value
    }
    for (const key of ['fields', 'commonStructs']) {
      if (node[key] === undefined) continue
      if (!Array.isArray(node[key])) fail(path, `${key} is not a list`)
      retained[key] = node[key].map((child, i) => field(child, `${path}.${child?.name ?? i}`, key))
    }
    return retained
  }
  const field = (node, path, list) => {
    if (typeof node?.name !== 'string') fail(path, 'has no name')
    if (list === 'fields' && typeof node.type !== 'string') fail(path, 'has no type')
    if ((node.tag === undefined) !== (node.taggedVersions === undefined))
      fail(path, 'needs both tag and taggedVersions')
    if (node.tag !== undefined && !Number.isInteger(Number(node.tag)))
      fail(path, 'has a tag that is not a whole number')
    const versions = node.versions ?? node.taggedVersions
    range({ versions }, 'versions', path, true)
    for (const key of ['nullableVersions', 'taggedVersions', 'flexibleVersions']) range(node, key, path, false)
    return clean({ ...node, versions }, path)
  }
  if (typeof json.type !== 'string') fail(json.name, 'has no type')
  range(json, 'validVersions', json.name, true)
  for (const key of ['flexibleVersions', 'deprecatedVersions']) range(json, key, json.name, false)
  if (parseRange(String(json.validVersions))?.hi === 32767) fail(json.name, 'validVersions must end somewhere')
  // The catalog keeps them in apis.json.
  const { headerVersions } = json
  for (const [versions, header] of Object.entries(headerVersions ?? {})) {
    range({ headerVersions: versions }, 'headerVersions', json.name, true)
    if (!/^\d+$/.test(header)) fail(json.name, `headerVersions: "${header}" is no version of a header`)
  }
  return { flexibleVersions: 'none', ...clean(json, json.name), ...(headerVersions ? { headerVersions } : {}) }
}
