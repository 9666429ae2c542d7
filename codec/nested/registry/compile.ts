/** Compiles schema files. A bad file becomes a problem, and the others are still used. */
import { AvroParser } from '../avro/parse.ts'
import { computeFingerprint, createAvroSchema } from '../avro/schema.ts'
import { JSON_TYPE } from '../values/json.ts'
import { looksLikeSchema } from './detect-schema.ts'
import type { SchemaFile, SchemaProblem, Schemas, SchemaSources, ValueSchema } from '../values/types.ts'
import { MAX_SCHEMA_BYTES, MAX_SCHEMA_FILES } from '../values/types.ts'
import { Binder, type IdsFile, toDoubtProblem } from './bind.ts'
import { baseName, InvalidSchema, type SchemaDocument } from './document.ts'
import { isIdsFile, readSchemaDocuments, readIds, toBadDocument } from './read-documents.ts'
import { cleanText } from './clean-schema-text.ts'

export async function compileSchemas({ files, bindings = [], areRemembered }: SchemaSources): Promise<Schemas> {
  const problems: SchemaProblem[] = []
  const { documents, idsFiles } = readFiles(files, problems)
  const protos = documents.filter(({ kind }) => kind === 'protobuf')
  const avro = new AvroParser(
    documents.filter(({ kind }) => kind === 'avro'),
    problems,
  )
  const protobuf =
    protos.length > 0 ? new (await import('../protobuf/parse.ts')).ProtoParser(protos, problems) : undefined
  const fingerprints = new Map<string, ValueSchema>()
  const compile = (document: SchemaDocument): ValueSchema => {
    const { kind, name: file, text } = document
    if (kind === 'protobuf') return protobuf!.parse(document)
    // JSON is read without its schema, so `$ref` is not followed.
    if (kind === 'json') return { kind, file, signature: text.replace(/\s+/g, ''), select: () => [JSON_TYPE] }
    const { type, files: used, signature, doubt } = avro.parse(document)
    const schema = { ...createAvroSchema(used, type), signature }
    // A fingerprint covers the types of other files, so it leaves no doubt.
    fingerprints.set(`id:${computeFingerprint(type)}`, schema)
    return { ...schema, doubt }
  }
  const compiled = new Map<SchemaDocument, ValueSchema>()
  const skipped = new Set<SchemaDocument>()
  for (const document of documents.filter(({ isReference, error }) => isReference !== true && !error)) {
    const schema = attempt(() => compile(document))
    if (!(schema instanceof InvalidSchema)) {
      const doubt = schema.doubt ?? document.doubt
      const encryption = document.isEncrypted === true && {
        isEncrypted: true,
        signature: `encrypted ${schema.signature}`,
      }
      compiled.set(document, { ...schema, ...encryption, doubt })
      if (doubt !== undefined && document.doubt === undefined) problems.push(toDoubtProblem(document.name, doubt))
    } else if (document.mayBeData === true) {
      skipped.add(document)
      problems.push(toSkipped(document.name))
    } else problems.push(schema.problem)
  }
  const binder = new Binder(
    documents.filter((document) => !skipped.has(document)),
    compiled,
    problems,
  )
  const { bound, unbound } = binder.bind(idsFiles, bindings)
  // Each schema that imports a bad file fails with its error.
  const distinct = new Map(problems.map((problem) => [`${problem.file} ${problem.message}`, problem]))
  return {
    all: [...compiled.values()],
    unbound,
    bound: new Map([...fingerprints, ...bound]),
    problems: [...distinct.values()],
    ...(areRemembered && { areRemembered }),
  }
}

const toSkipped = (file: string, reason = 'neither a schema nor a registry response'): SchemaProblem => ({
  file,
  severity: 'warning',
  message: `Skipped: ${reason}.`,
  skipReason: reason,
})

/** A folder can hold other JSON, such as package.json. Its errors are not those of a schema. */
const mayBeData = ({ name, text, isInFolder }: SchemaFile): boolean =>
  isInFolder === true &&
  /\.json$/i.test(name) &&
  !(isIdsFile(name)
    ? /"file"|\.(?:avsc|proto|json)"/i.test(text)
    : /\.schema\.json$/i.test(name) || looksLikeSchema(text))

function readFiles(files: readonly SchemaFile[], problems: SchemaProblem[]) {
  const documents: SchemaDocument[] = []
  const idsFiles: IdsFile[] = []
  const read = (file: SchemaFile, isData: boolean): void => {
    const { name, text } = file
    if (file.skipReason !== undefined) throw new InvalidSchema(name, undefined, file.skipReason)
    if (text.length > MAX_SCHEMA_BYTES) throw new InvalidSchema(name, undefined, 'It exceeds the limit of 4 MiB.')
    if (text.trim() === '') throw new InvalidSchema(name, 1, 'The file is empty.')
    if (isIdsFile(name) && !isData) return void idsFiles.push({ name, entries: readIds(file) })
    const found = readSchemaDocuments(file, problems)
    if (documents.length + found.length > MAX_SCHEMA_FILES)
      throw new InvalidSchema(name, undefined, `There are more than ${MAX_SCHEMA_FILES} schemas.`)
    if (found.length === 0) problems.push(toSkipped(name))
    for (const document of found) documents.push({ ...document, mayBeData: isData })
  }
  for (const given of files) {
    const file = given.text.length > MAX_SCHEMA_BYTES ? given : { ...given, text: cleanText(given.text) }
    const isData = mayBeData(file)
    const error = attempt(() => read(file, isData))
    if (!error) continue
    const isIdl = file.isInFolder === true && /\.avdl$/i.test(baseName(file.name))
    const reason = file.skipReason ?? (isIdl ? 'Avro IDL, which "avro-tools idl2schemata" converts' : undefined)
    problems.push(isData || reason !== undefined ? toSkipped(file.name, reason) : error.problem)
    if (!isData && !isIdl) documents.push(toBadDocument(file, error))
  }
  return { documents, idsFiles }
}

function attempt<T>(work: () => T): T | InvalidSchema {
  try {
    return work()
  } catch (error) {
    if (error instanceof InvalidSchema) return error
    throw error
  }
}
