/** Decides which schema an id or a topic has, from file names, registry responses, ids.json files and the user's choices. */
import { combineSchemas, isRegistryTarget, MAX_TRIED } from './schema-by-id.ts'
import type { SchemaBinding, SchemaProblem, Schemas, ValueSchema } from '../values/types.ts'
import type { SchemaDocument } from './document.ts'
import { addTo, contradicts, foldersOf, isWithinFolder, PathIndex } from './nearest-file.ts'

export interface IdsFile {
  readonly name: string
  readonly entries: readonly SchemaBinding[]
}

/** A file's claim to a target. */
interface Claim {
  readonly file: string
  /** Undefined if the file is missing or bad. */
  readonly schema: ValueSchema | undefined
  readonly document?: SchemaDocument
  readonly ids?: IdsFile
}

const describeTarget = (target: string): string => {
  const [, kind, name = ''] = /^(\w+):(.*)$/s.exec(target) ?? []
  return kind === 'id' ? `schema id ${name}` : `${name}-${kind ?? ''}`
}

export class Binder {
  readonly #claims = new Map<string, Claim[]>()
  readonly #index: PathIndex

  /** Warnings are added to `problems`. */
  constructor(
    readonly documents: readonly SchemaDocument[],
    readonly compiled: ReadonlyMap<SchemaDocument, ValueSchema>,
    readonly problems: SchemaProblem[],
  ) {
    this.#index = new PathIndex(documents)
  }

  bind(idsFiles: readonly IdsFile[], choices: readonly SchemaBinding[]): Pick<Schemas, 'bound' | 'unbound'> {
    for (const document of this.documents)
      for (const target of document.isReference === true ? [] : document.targets)
        addTo(this.#claims, target, { file: document.name, schema: this.compiled.get(document), document })
    for (const ids of idsFiles) for (const entry of ids.entries) this.#claim(entry, ids, idsFiles)
    const bound = new Map<string, ValueSchema>()
    // A choice for one id says nothing about the others, so only claims count here.
    const withId = new Set<string>()
    for (const choice of choices) {
      const [document] = this.#index.find(choice.file, { name: '' }, () => true).candidates
      const schema = document && this.compiled.get(document)
      const guess = choice.isGuess === true && {
        doubt: `${choice.file} was one of several candidates of the link's sender`,
      }
      if (schema) bound.set(choice.target, withMessage({ ...schema, ...guess }, choice.message))
      else if (!document) this.#reportMissing(choice)
    }
    for (const [target, claims] of this.#claims) {
      if (target.startsWith('id:')) for (const { file } of claims) withId.add(file)
      const schema = bound.get(target) ?? this.#decide(target, claims)
      if (schema) bound.set(target, schema)
    }
    return { bound, unbound: [...this.compiled.values()].filter(({ file }) => !withId.has(file)) }
  }

  #claim(entry: SchemaBinding, ids: IdsFile, all: readonly IdsFile[]): void {
    const { target, file, message } = entry
    const home = foldersOf(ids)
    // A folder with its own ids.json is another team's.
    const isOthers = (document: SchemaDocument): boolean =>
      !isWithinFolder(foldersOf(document), home) &&
      all.some(
        (other) => !isWithinFolder(home, foldersOf(other)) && isWithinFolder(foldersOf(document), foldersOf(other)),
      )
    const { candidates, isExact } = this.#index.find(file, ids, (document) => !isOthers(document))
    if (candidates.length === 0) {
      this.#reportMissing(entry)
      addTo(this.#claims, target, { file: [...home, file].join('/'), schema: undefined, ids })
    }
    for (const document of candidates) {
      let schema = this.compiled.get(document)
      if (schema && !isExact && candidates.length === 1 && contradicts(file, ids, document)) {
        schema = { ...schema, doubt: `${ids.name} names ${file}, but there is only ${document.name}` }
        this.#reportDoubt(ids.name, schema.doubt!)
      }
      addTo(this.#claims, target, { file: document.name, schema: schema && withMessage(schema, message), ids })
    }
  }

  #decide(target: string, all: readonly Claim[]): ValueSchema | undefined {
    // An ids.json overrules the file names in its own folder only.
    const claims = all.filter(
      ({ document }) => !document || !all.some(({ ids }) => ids && isWithinFolder(foldersOf(document), foldersOf(ids))),
    )
    const versions = claims.map(({ document }) => Number(/\/(\d+)$/.exec(document?.version ?? '')?.[1]))
    // A subject has many versions. That is no conflict, and the newest is tried first.
    const isHistory =
      !target.startsWith('id:') && !versions.some(Number.isNaN) && new Set(versions).size === claims.length
    const ordered = isHistory
      ? claims.toSorted((a, b) => versions[claims.indexOf(b)]! - versions[claims.indexOf(a)]!)
      : claims
    const usable = ordered.flatMap(({ schema }) => schema ?? [])
    if (usable.length === 0) return undefined
    const what = describeTarget(target)
    const schema = combineSchemas(usable, isHistory ? undefined : what)
    const count = new Set(usable.map(({ signature }) => signature)).size
    const message = `Only ${MAX_TRIED} of the ${count} different schemas for ${what} are tried.`
    if (count > MAX_TRIED) this.problems.push({ file: schema.file, severity: 'warning', message })
    const bad = claims.find((claim) => !claim.schema)
    if (isHistory || (!schema.rivals && !bad)) return schema
    const doubt = schema.rivals
      ? schema.doubt!
      : `${what} is both ${schema.file} and ${bad!.file}, which cannot be used`
    if (!isRegistryTarget(target)) this.#reportDoubt(schema.file, doubt)
    return { ...schema, doubt }
  }

  #reportDoubt(file: string, doubt: string): void {
    this.problems.push(toDoubtProblem(file, doubt))
  }

  #reportMissing({ target, file }: SchemaBinding): void {
    this.problems.push({ file, severity: 'warning', message: `The file for ${target.replace(':', ' ')} is missing.` })
  }
}

export const toDoubtProblem = (file: string, doubt: string): SchemaProblem => ({
  file,
  severity: 'warning',
  message: `Ambiguous: ${doubt}. Values decoded with it are guesses. Supply only the right file.`,
})

const withMessage = (schema: ValueSchema, name: string | undefined): ValueSchema =>
  name === undefined
    ? schema
    : {
        ...schema,
        signature: `${name} ${schema.signature}`,
        select: (selector) =>
          schema.select(
            (selector.indexes ?? selector.name ?? selector.sortedIndex) === undefined ? { name } : selector,
          ),
      }
