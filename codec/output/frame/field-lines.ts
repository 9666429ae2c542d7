/** The bytes of a layout with the field that each run of them belongs to: as lines of text, or as a table in Markdown. */
import { hexDigits } from '../../bytes/hex.ts'
import type { Range } from '../../bytes/range.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import { allPaths } from '../../layout/all-paths.ts'
import type { Layout } from '../../layout/layout.ts'
import { findSecrets, hexPairs, MASK, overlaps } from '../../layout/secrets.ts'
import type { Region } from '../../layout/shape.ts'
import { shownValue } from '../row/shown-value.ts'
import { lengthText } from '../row/value-text.ts'

export interface FieldLineOptions {
  /** Only fields with bytes in this range. */
  readonly range?: Range
  /** Secret bytes, which are replaced by asterisks. By default those of the layout. */
  readonly secrets?: readonly Range[]
  /** Whether secrets are shown. */
  readonly showSecrets?: boolean
  /** Colours a part of the text. */
  readonly paint?: (ink: Region | 'dim', text: string) => string
}

const BYTES_PER_LINE = 16
/** The width of the bytes in a full line. */
const BYTES_WIDTH = BYTES_PER_LINE * 3 - 1

interface Field {
  readonly start: number
  readonly region: Region
  /** Two characters for each byte. */
  readonly pairs: readonly string[]
  readonly path: string
  readonly type: string
  readonly value: string
  /** How the length of a text is written. */
  readonly length: string | undefined
}

interface Leaf extends Range {
  readonly row: number
  readonly path: string
}

/** Each row with bytes of its own, as far as those are in the range. */
export function* listLeaves(layout: Layout, range: Range = { start: 0, end: Infinity }): Iterable<Leaf> {
  let row = -1
  for (const path of allPaths(layout)) {
    row++
    const [start, end] = [Math.max(layout.start(row), range.start), Math.min(layout.end(row), range.end)]
    if (layout.isLeaf(row) && start < end)
      yield { row, path: layout.shape(row).startOf ? layout.fieldPath(row) : path, start, end }
  }
}

function* fieldsOf(layout: Layout, options: FieldLineOptions): Iterable<Field> {
  const { range, showSecrets = false, secrets = showSecrets ? [] : findSecrets(layout) } = options
  for (const { row, path, start, end } of listLeaves(layout, range)) {
    const { region, type, role } = layout.shape(row)
    // The length is -1, but no unsigned varint is.
    const isNull = (role === 'compactCount' || role === 'compactMeasure') && layout.value(row) === -1
    const value = isNull ? '0' : shownValue(layout, row, showSecrets)
    yield {
      start,
      region,
      pairs: hexPairs(layout.bytes, secrets, start, end),
      path,
      type,
      value: !showSecrets && overlaps(secrets, start, end) ? MASK : value,
      length: isNull ? 'null' : lengthText(layout, row),
    }
  }
}

/** A line for each field, or several if it has more than 16 bytes: offset, bytes, path, type, value and how its length is written. */
export function* fieldLines(layout: Layout, options: FieldLineOptions = {}): Iterable<string> {
  const { paint = (_: Region | 'dim', text: string): string => text } = options
  for (const { start, region, pairs, path, type, value, length } of fieldsOf(layout, options)) {
    const valuePart = `${value === '' ? '' : ` = ${value}`}${length === undefined ? '' : paint('dim', ` (${length})`)}`
    for (let at = 0; at < pairs.length; at += BYTES_PER_LINE) {
      const bytes = pairs.slice(at, at + BYTES_PER_LINE).join(' ')
      const annotation = `${' '.repeat(BYTES_WIDTH - bytes.length)}  ${path} ${paint('dim', type)}${valuePart}`
      yield `${paint('dim', hexDigits(start + at))}  ${paint(region, bytes)}${at === 0 ? annotation : ''}`
    }
  }
}

const COLUMNS = ['Offset', 'Bytes', 'Field', 'Type', 'Value']

/** A row for each field. */
export function* markdownTable(layout: Layout, options: FieldLineOptions = {}): Iterable<string> {
  yield `| ${COLUMNS.join(' | ')} |`
  yield `| ${COLUMNS.map(() => '---').join(' | ')} |`
  for (const { start, pairs, path, type, value } of fieldsOf(layout, options)) {
    const cells = [`\`${hexDigits(start)}\``, `\`${pairs.join(' ')}\``, `\`${path}\``, inTable(type), inTable(value)]
    yield `| ${cells.join(' | ')} |`
  }
}

/** Characters that mean something in Markdown, or end a cell, are escaped. */
export const inTable = (text: string): string => visibleText(text).replace(/[\\`*_<>[\]|~&$]/g, '\\$&')
