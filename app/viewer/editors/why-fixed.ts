/** Why some rows have no editor. */
import type { NodeShape } from '../../../codec/index.ts'

/** Why a row cannot be edited; null if it can. */
export function whyFixed(shape: NodeShape, path: string): string | null {
  if (path === 'header.apiKey') return 'This value is determined by the API'
  if (path === 'header.apiVersion') return 'Set with the editor’s version selector'
  switch (shape.role) {
    case 'count':
    case 'compactCount':
      return 'Computed: the number of elements'
    case 'measure':
    case 'compactMeasure':
    case 'prefix':
      return 'Computed: the length in bytes'
    case 'checksum':
      return 'Computed over the bytes that follow'
    case 'tagCount':
      return 'Computed: the number of tagged fields'
    case 'tagNumber':
      return 'The tag identifies this field'
    case 'marker':
      return 'Computed: whether the struct is null'
    default:
      return null
  }
}
