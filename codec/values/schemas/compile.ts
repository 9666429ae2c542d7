/** Compiles schema files. A bad file becomes a problem, and the others are still used. */
import { AvroParser } from '../avro/parse.ts'
import { computeFingerprint, createAvroSchema } from '../avro/schema.ts'
import { JSON_TYPE } from '../json.ts'
import type { SchemaBinding, SchemaFile, SchemaProblem, Schemas, SchemaSources, ValueSchema } from '../types.ts'
import { MAX_SCHEMA_BYTES, MAX_SCHEMA_FILES } from '../types.ts'
import { baseName, findByPath, InvalidSchema, type SchemaDocument } from './document.ts'
import { readDocuments, readIds } from './read-documents.ts'

export async function compileSchemas({ files, bindings = [] }: SchemaSources): Promise<Schemas> {
  const problems: SchemaProblem[] = []
  const { documents, ids } = readFiles(files, problems)
  const protos = documents.filter(({ kind }) => kind === 'protobuf')
  const avro = new AvroParser(documents.filter(({ kind }) => kind === 'avro'))
  const protobuf =
    protos.length > 0 ? new (await import('../protobuf/parse.ts')).ProtoParser(protos, problems) : undefined
  const compiled = new Map<SchemaDocument, ValueSchema>()
  const bound = new Map<string, ValueSchema>()
  const usable = documents.filter(({ isReference }) => isReference !== true)
  for (const document of usable)
    collectProblem(problems, () => {
      const { kind, name: file } = document
      if (kind === 'avro') {
        const { type, files: used } = avro.parse(document)
        compiled.set(document, createAvroSchema(used, type))
        bound.set(`id:${computeFingerprint(type)}`, compiled.get(document)!)
      } else
        compiled.set(document, kind === 'json' ? { kind, file, select: () => [JSON_TYPE] } : protobuf!.parse(document))
    })
  const unbound = new Set(compiled.values())
  const declared = usable.flatMap(({ name, targets }) => targets.map((target) => ({ target, file: name })))
  const chosen = new Set(bindings)
  for (const binding of [...declared, ...ids, ...bindings] as SchemaBinding[]) {
    const { target, file, message } = binding
    const document = findByPath(documents, file)
    const schema = document && compiled.get(document)
    if (schema) bound.set(target, message === undefined ? schema : withMessage(schema, message))
    else if (!problems.some((problem) => baseName(problem.file) === baseName(file)))
      problems.push({ file, severity: 'warning', message: `The file for ${target.replace(':', ' ')} is missing.` })
    // A choice for one id says nothing about the others.
    if (schema && target.startsWith('id:') && !chosen.has(binding)) unbound.delete(schema)
  }
  return { all: [...compiled.values()], unbound: [...unbound], bound, problems }
}

const withMessage = (schema: ValueSchema, name: string): ValueSchema => ({
  ...schema,
  select: (selector) =>
    schema.select((selector.indexes ?? selector.name ?? selector.sortedIndex) === undefined ? { name } : selector),
})

function readFiles(files: readonly SchemaFile[], problems: SchemaProblem[]) {
  let documents: SchemaDocument[] = []
  let ids: SchemaBinding[] = []
  for (const { name, text } of files)
    collectProblem(problems, () => {
      if (text.length > MAX_SCHEMA_BYTES) throw new InvalidSchema(name, undefined, 'It exceeds the limit of 4 MiB.')
      const file = { name, text: text.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n') }
      if (file.text.trim() === '') throw new InvalidSchema(name, 1, 'The file is empty.')
      if (baseName(name).toLowerCase() === 'ids.json') {
        ids = ids.concat(readIds(file))
        return
      }
      const found = readDocuments(file)
      if (documents.length + found.length > MAX_SCHEMA_FILES)
        throw new InvalidSchema(name, undefined, `There are more than ${MAX_SCHEMA_FILES} schemas.`)
      if (found.length === 0)
        problems.push({
          file: name,
          line: 1,
          severity: 'warning',
          message: 'Skipped: neither a schema nor a registry response.',
        })
      documents = documents.concat(found)
    })
  return { documents, ids }
}

function collectProblem(problems: SchemaProblem[], work: () => void): void {
  try {
    work()
  } catch (error) {
    if (!(error instanceof InvalidSchema)) throw error
    const { problem } = error
    // Each schema that imports a bad file fails with its error.
    if (!problems.some(({ file, message }) => file === problem.file && message === problem.message))
      problems.push(problem)
  }
}
