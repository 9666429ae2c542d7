/** The colours of a frame's bytes, for the pasted text. */
import type { Layout, Range, Region, Role } from '../../../../codec/index.ts'

/** The bytes of a field, or of the length before it. */
interface RegionRun extends Range {
  readonly region: Region
  readonly isPrefix: boolean
}

const PREFIX_ROLES = new Set<Role>(['count', 'compactCount', 'measure', 'compactMeasure', 'prefix', 'marker'])

export function listRegions(layout: Layout): RegionRun[] {
  const runs: RegionRun[] = []
  for (let row = 0; row < layout.rowCount; row++) {
    const { region, role, startOf } = layout.shape(row)
    if (!layout.isLeaf(row) || (role === 'undecoded' && !startOf)) continue
    const [start, end] = [layout.start(row), layout.end(row)]
    const content = layout.content(row)
    const contentSize = content === undefined ? end - start : (content?.length ?? 0)
    const split = PREFIX_ROLES.has(role) ? end : Math.max(start, end - contentSize)
    if (split > start) runs.push({ start, end: split, region, isPrefix: true })
    if (end > split) runs.push({ start: split, end, region, isPrefix: false })
  }
  return runs
}
