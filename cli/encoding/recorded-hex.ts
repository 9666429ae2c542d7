/**
 * The JSON of `decode` has a frame three times: as `hex`, as `nodes`, and as `header` and `body`. If they disagree,
 * `hexCrc` tells whether `hex` is the one that was edited. `nodes` cannot, since one replacement often changes it too.
 */
import {
  allPaths,
  crc32c,
  decodeAs,
  type Format,
  hexDecode,
  int32At,
  isBroken,
  type Layout,
  nodeValue,
  openAllCompressed,
  openValues,
  sameBytes,
  visibleText,
  withRecords,
} from '../../codec/index.ts'
import type { BodyDocument } from './documents.ts'
import { isObject, type JsonObject } from './json-object.ts'

/** A masked byte becomes an asterisk. Null if the text is not pairs of hexadecimal digits. */
export const bytesOfHex = (hex: string): Uint8Array | null => hexDecode(hex.replaceAll('**', '2a'))

/** Whether these are the bytes that `decode` printed. */
export const isOriginal = (bytes: Uint8Array, { hexCrc }: BodyDocument): boolean => crc32c(bytes) === hexCrc

/** False if that is not known. */
export function isHexEdited(document: BodyDocument): boolean {
  const { hex, hexCrc, nodes } = document
  if (hex === undefined) return false
  if (hexCrc === undefined) return hasNodes(document) && hex.length !== 2 * Number(nodes![0]!.end)
  const bytes = bytesOfHex(hex)
  return !bytes || !isOriginal(bytes, document)
}

/** Whether `hex` is this frame. It can lack the size, or the header too. */
export function isInHex(frame: Uint8Array, { hex = '', header }: BodyDocument): boolean {
  const bytes = bytesOfHex(hex)
  if (!bytes) return false
  const lead = frame.length - bytes.length
  return (lead === 0 || lead === 4 || (lead > 0 && header === undefined)) && sameBytes(frame.subarray(lead), bytes)
}

/** Whether the JSON has the rows of a request or response. */
export const hasNodes = ({ nodes, side, apiKey, version }: BodyDocument): boolean =>
  nodes?.[0]?.path === '' && side !== undefined && apiKey !== undefined && version !== undefined

/** "version" can be edited, but the root of the nodes has the one that was decoded. */
export function decodedVersionOf({ nodes, version }: BodyDocument): number | undefined {
  const [, ofRoot] = / v(\d+)$/.exec(String(nodes?.[0]?.type)) ?? []
  return ofRoot === undefined ? version : Number(ofRoot)
}

/** Undefined unless `hex` is a request or response, as far as the JSON says. */
export function decodeHex(document: BodyDocument): Layout | undefined {
  const { hex, side, apiKey } = document
  const version = decodedVersionOf(document)
  const bytes = hex === undefined ? null : bytesOfHex(hex)
  if (!bytes || !side || apiKey === undefined || version === undefined) return undefined
  return decodeAs(bytes, { format: formatOf(document, bytes), side, apiKey, version })
}

function formatOf(document: BodyDocument, bytes: Uint8Array): Format {
  const { nodes = [], header, side, apiKey = 0, version = 0 } = document
  if (hasNodes(document)) {
    if (nodes.some(({ path }) => path === 'size')) return 'size+header+body'
    return nodes.some(({ path }) => path === 'header') ? 'header+body' : 'body'
  }
  // It is null too if the bytes end inside it.
  if (!isObject(header))
    return side === 'request' && int32At(bytes, 4) === ((apiKey << 16) | version) ? 'size+header+body' : 'body'
  const first = side === 'request' ? (apiKey << 16) | Number(header.requestApiVersion) : header.correlationId
  return int32At(bytes, 0) === first && int32At(bytes, 4) !== first ? 'header+body' : 'size+header+body'
}

/** Whether `hex`, as this layout, has errors that `decode` did not find. Asterisks in place of secrets do not count. */
export function isNewlyBroken(layout: Layout, { hex = '', problems = [] }: BodyDocument): boolean {
  const wasSound = !problems.some(({ severity }) => severity === 'error' || severity === 'incomplete')
  return wasSound && !hex.includes('*') && layout.problems.some(({ severity }) => isBroken(severity))
}

/** A clause that says where `hex` and `nodes` disagree. Undefined if they agree, or if the frame lacks one of them. */
export async function findNodeConflict(document: BodyDocument): Promise<string | undefined> {
  const { hex, nodes = [] } = document
  if (hex === undefined || !hasNodes(document)) return undefined
  const frame = decodeHex(document)
  if (!frame) return '"hex" is not pairs of hexadecimal digits'
  if (frame.bytes.length !== nodes[0]!.end) return '"hex" and "nodes" differ in length'
  // Other options, schemas and releases give other rows, so only those with the same key are compared.
  const values = new Map(nodes.filter((node) => !isMaskedIn(hex, node)).map((node) => [keyOf(node), node.value]))
  for (const [space, layout] of (await openAllCompressed(openValues(withRecords(frame)))).entries()) {
    let row = 0
    for (const path of allPaths(layout)) {
      const key = keyOf({ space, path, type: layout.shape(row).type, start: layout.start(row) })
      // An exact parser makes a bigint of a large float.
      if (values.has(key) && String(values.get(key)) !== String(nodeValue(layout, row, [])))
        return `"hex" and "nodes" differ at ${visibleText(path)}`
      row++
    }
  }
  return undefined
}

const keyOf = ({ space, path, type, start }: JsonObject): string => [space, start, type, path].join(' ')

/** A secret inside a compressed batch masks that whole batch. */
const isMaskedIn = (hex: string, { space, start, end }: JsonObject): boolean =>
  space === 0 && hex.slice(2 * Number(start), 2 * Number(end)).includes('*')
