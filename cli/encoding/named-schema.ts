/** A frame's `schemaFile` says how its fields are laid out. Any other schema with the same names would give other bytes. */
import {
  allPaths,
  findOwnVersion,
  getApi,
  InputError,
  type Layout,
  visibleText,
  versionsOf,
} from '../../codec/index.ts'
import type { BodyDocument, Document } from './documents.ts'
import { decodedVersionOf, decodeHex, hasNodes, isHexEdited, isNewlyBroken } from './recorded-hex.ts'

/** A file is named from the folder that was given, so its name can have more or fewer folders. */
const isSameName = (a: string, b: string): boolean => `/${a}`.endsWith(`/${b}`) || `/${b}`.endsWith(`/${a}`)

/** Whether a file of this name is in use for the frame's message. The frame's version can be edited. */
function isNamedFileInUse({ schemaFile = '', apiKey = -1, side }: Document): boolean {
  const api = getApi(apiKey)
  const files = api?.files ? versionsOf(api.versions).map((version) => findOwnVersion({ apiKey, side, version })) : []
  return files.some((own) => own && isSameName(own.file, schemaFile))
}

/** For a line of `frames`, whose bytes can be copied without it. */
export const lacksSchema = (document: Document): boolean =>
  document.schemaFile !== undefined && !isNamedFileInUse(document)

export const refuseWithoutSchema = (label: string, { schemaFile = '' }: Document, detail = ''): InputError =>
  new InputError(
    `${label} was decoded with the schema ${visibleText(schemaFile)}${detail}. Pass that file with --schemas.`,
  )

/** Throws InputError unless the schema that gave the frame's `body` is in use. Its rows prove more than its name. */
export function checkSchema(document: BodyDocument, label: string): void {
  if (document.schemaFile === undefined) return
  const own = findOwnVersion({ ...document, version: decodedVersionOf(document) })
  const layout = own && !isHexEdited(document) ? decodeHex(document) : undefined
  const canCompare = layout !== undefined && hasNodes(document)
  if (!canCompare && lacksSchema(document)) throw refuseWithoutSchema(label, document)
  if (layout && (isNewlyBroken(layout, document) || (canCompare && !hasSameFields(layout, document))))
    throw refuseWithoutSchema(label, document, `, but the given ${own!.file} has other fields`)
}

function hasSameFields(layout: Layout, { nodes = [] }: BodyDocument): boolean {
  const listed = new Map(nodes.filter(({ space }) => space === 0).map((node) => [node.path, node]))
  const isListed = (path: string, row: number): boolean => {
    const { field, role, type } = layout.shape(row)
    const node = listed.get(path)
    // What is inside bytes depends on the options of `decode`.
    const isCompared = role === 'field' && field && layout.isLeaf(row) && !/bytes|records/.test(field.type.kind)
    return !isCompared || (node?.start === layout.start(row) && node.type === type)
  }
  return [...allPaths(layout)].every(isListed)
}
