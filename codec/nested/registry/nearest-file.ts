/**
 * Finds the file that a name, an import or an entry of ids.json means. Versioned folders and one folder per service repeat
 * their names, so the file nearest to the one that names it wins. If several are equally near, each is tried, and the
 * schema is in doubt unless all give the same result.
 */
import { InvalidSchema, type SchemaDocument } from './document.ts'

interface Named {
  readonly name: string
}

const split = (path: string): string[] => path.split(/[/\\]/).filter((part) => part !== '' && part !== '.')

export const foldersOf = ({ name }: Named): string[] => split(name).slice(0, -1)

function countShared(a: readonly string[], b: readonly string[]): number {
  let count = 0
  while (count < a.length && a[count] === b[count]) count++
  return count
}

/** Whether a folder is the other one, or lies inside it. */
export const isWithinFolder = (inner: readonly string[], outer: readonly string[]): boolean =>
  countShared(inner, outer) === outer.length

/** The candidates that share the most folders with `from`. Among them, a folder comes before its subfolders. */
export function findNearestFiles<T extends Named>(candidates: readonly T[], from: Named, locate = foldersOf): T[] {
  if (candidates.length < 2) return [...candidates]
  const home = foldersOf(from)
  const all = candidates.map((file) => ({ file, folders: locate(file) }))
  const maxShared = Math.max(...all.map(({ folders }) => countShared(folders, home)))
  const near = all.filter(({ folders }) => countShared(folders, home) === maxShared)
  const paths = new Set(near.map(({ folders }) => folders.join('/')))
  // For orders/v2, common/v2 is the better guess than common/v1.
  const likeness = (folders: readonly string[]): number => folders.filter((folder) => home.includes(folder)).length
  return near
    .filter(({ folders }) => !folders.some((_, i) => paths.has(folders.slice(0, i).join('/'))))
    .sort((a, b) => likeness(b.folders) - likeness(a.folders))
    .map(({ file }) => file)
}

export interface PathMatch {
  readonly candidates: readonly SchemaDocument[]
  /** Whether the whole path leads to them from the naming file's folder, or from one above it. */
  readonly isExact: boolean
}

export class PathIndex {
  readonly #byBaseName = new Map<string | undefined, SchemaDocument[]>()

  constructor(documents: readonly SchemaDocument[]) {
    for (const document of documents) addTo(this.#byBaseName, split(document.name).at(-1), document)
  }

  withBaseName(path: string): readonly SchemaDocument[] {
    return this.#byBaseName.get(split(path).at(-1)) ?? []
  }

  /** Files get copied into one folder, so an end of the path is enough for those that `isPlausible` accepts. */
  find(path: string, from: Named, isPlausible: (document: SchemaDocument) => boolean): PathMatch {
    const named = this.withBaseName(path).filter((document) => document !== from)
    const home = foldersOf(from)
    for (let depth = home.length; depth >= 0; depth--) {
      const wanted = resolvePath(home.slice(0, depth), path)
      const candidates = named.filter(({ name }) => split(name).join('/') === wanted)
      if (candidates.length > 0) return { candidates, isExact: true }
    }
    const plausible = named.filter(isPlausible)
    const backwards = split(path).reverse()
    const matched = ({ name }: Named): number => countShared(split(name).reverse(), backwards)
    const maxMatched = Math.max(...plausible.map(matched))
    const longest = findNearestFiles(
      plausible.filter((document) => matched(document) === maxMatched),
      from,
      ({ name }) => split(name).slice(0, -maxMatched),
    )
    const nearness = (file: Named): number => countShared(foldersOf(file), home)
    const nearer = findNearestFiles(plausible, from).filter((one) =>
      longest.every((other) => nearness(one) > nearness(other)),
    )
    return { candidates: [...nearer, ...longest], isExact: false }
  }
}

function resolvePath(folders: readonly string[], path: string): string {
  const parts = [...folders]
  for (const part of split(path))
    if (part === '..' && parts.length > 0) parts.pop()
    else parts.push(part)
  return parts.join('/')
}

/** Whether the file lies where the path could not lead: `v1/order.avsc` is not `v2/order.avsc`. */
export function contradicts(path: string, from: Named, file: Named): boolean {
  const [wanted, home, folders] = [foldersOf({ name: path }), foldersOf(from), foldersOf(file)]
  const own = folders.slice(countShared(folders, home))
  return countShared(own.toReversed(), wanted.toReversed()) < Math.min(own.length, wanted.length)
}

export function addTo<K, V>(lists: Map<K, V[]>, key: K, value: V): void {
  if (lists.get(key)?.push(value) === undefined) lists.set(key, [value])
}

interface Tie {
  readonly what: string
  readonly candidates: readonly SchemaDocument[]
}

/** The choices that were made while one schema was put together. */
export class Links {
  readonly ties = new Map<string, Tie>()
  /** The documents that needed another one. */
  readonly users = new Set<SchemaDocument>()
  doubt: string | undefined

  constructor(readonly preferred?: SchemaDocument) {}

  /**
   * `what` is the name or path by which `from` refers to one of the candidates. Throws InvalidSchema for a bad file.
   */
  pick(from: SchemaDocument, what: string, candidates: readonly SchemaDocument[]): SchemaDocument {
    this.users.add(from)
    if (candidates.length > 1) this.ties.set(`${from.name} ${what}`, { what, candidates })
    const picked = candidates.find((one) => one === this.preferred) ?? candidates[0]!
    if (picked.error) throw picked.error
    const subject = picked.version?.replace(/\d*$/, '')
    const versions = [...(from.references?.values() ?? [])]
    const wanted = versions.find((version) => version.replace(/\d*$/, '') === subject)
    if (wanted !== undefined && !versions.includes(picked.version!))
      this.doubt ??= `${from.name} refers to ${wanted}, but ${picked.name} is ${picked.version!}`
    return picked
  }
}

/** Puts a schema together with the first candidate of each tie, and checks whether another would change it. */
export function linkNearest<T extends { readonly signature: string }>(
  link: (links: Links) => T,
): T & { readonly doubt: string | undefined } {
  const links = new Links()
  const linked = link(links)
  const differs = (rival: SchemaDocument): boolean => {
    try {
      return link(new Links(rival)).signature !== linked.signature
    } catch (error) {
      if (error instanceof InvalidSchema) return true
      throw error
    }
  }
  for (const { what, candidates } of links.ties.values()) {
    const [first, ...others] = candidates as [SchemaDocument, ...SchemaDocument[]]
    const rival = others.find((other) => (other.text !== first.text || links.users.has(first)) && differs(other))
    if (rival) return { ...linked, doubt: `${what} differs between ${first.name} and ${rival.name}` }
  }
  return { ...linked, doubt: links.doubt }
}
