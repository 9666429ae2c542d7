/** Finds the row for the field that a link selects, which its bytes can lack. */
import type { Layout } from '../../../codec/index.ts'

/** A tagged field that is not sent has no row, nor have the fields of a structure that is null. */
function explainAbsence(layout: Layout, row: number, child: string): string {
  const { struct, region } = layout.shape(row)
  const hasSchemaName = region !== 'header' && child !== '_tags' && child !== 'undecoded'
  if (!struct || !hasSchemaName) return 'is not in these bytes'
  const field = [...struct.fields, ...struct.tagged].find(({ name }) => name === child)
  if (!field) return 'is not in the schema that these bytes are decoded with'
  const isOptional = field.tag >= 0 || layout.value(row) === null
  return isOptional ? 'is not in these bytes, because it is optional' : 'is not in these bytes'
}

/** The path to select. If that is a row above the wanted one, the note says why. */
export function findLinkedField(wanted: string, layoutAt: (path: string) => Layout): { path: string; note?: string } {
  let path = wanted
  while (path !== '' && layoutAt(path).row(path) < 0) path = path.replace(/(^|[.[])[^.[]*$/, '')
  if (path === wanted || path === '') return { path: wanted }
  const layout = layoutAt(path)
  const [child = ''] = wanted.slice(path.length + 1).split(/[.[]/)
  return { path, note: `${wanted.replace(/^.*\./, '')} ${explainAbsence(layout, layout.row(path), child)}.` }
}
