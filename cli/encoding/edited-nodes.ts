/**
 * The JSON of `decode` has a frame three times: as `hex`, as `nodes`, and as `header` and `body`. An edit of the last
 * leaves the first two in agreement. If they disagree, one of them was edited.
 */
import {
  allPaths,
  decodeAs,
  type Format,
  hexDecode,
  nodeValue,
  openAllCompressed,
  openValues,
  visibleText,
  withRecords,
} from '../../codec/index.ts'
import { type BodyDocument, isObject, type JsonObject } from './documents.ts'

/** A clause that says where `hex` and `nodes` disagree. Undefined if they agree, or if the frame lacks one of them. */
export async function findNodeConflict({
  hex,
  nodes: given = [],
  side,
  apiKey,
  version,
}: BodyDocument): Promise<string | undefined> {
  const nodes = given.filter(isObject)
  const [root] = nodes
  if (hex === undefined || root?.path !== '' || !side || apiKey === undefined || version === undefined) return undefined
  const bytes = hexDecode(hex.replaceAll('**', '2a'))
  if (!bytes) return '"hex" is not pairs of hexadecimal digits'
  if (bytes.length !== root.end) return '"hex" and "nodes" differ in length'
  // "version" can be edited, but the root has the one that was decoded.
  const decodedVersion = Number(/ v(\d+)$/.exec(String(root.type))?.[1] ?? version)
  const frame = decodeAs(bytes, { format: formatOf(nodes), side, apiKey, version: decodedVersion })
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

function formatOf(nodes: readonly JsonObject[]): Format {
  if (nodes.some(({ path }) => path === 'size')) return 'size+header+body'
  return nodes.some(({ path }) => path === 'header') ? 'header+body' : 'body'
}
