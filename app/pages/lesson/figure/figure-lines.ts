/** Chooses the cells of a figure's row, and finds those that differ from its start. */
import { type FramePart, frameParts, type Layout, sameBytes } from '../../../../codec/index.ts'
import { listLayouts, type WithLayouts } from '../../../document/schema-store.ts'
import { excerptLines, foldParts, isEditedWhole, type Line, rangeOf } from '../../../viewer/fields/field-lines.ts'
import { type FigureRow, fullPath, type ShownField } from './figure.ts'

function findParts(layout: Layout, row: FigureRow, field: ShownField): FramePart[] {
  if (typeof field !== 'string' && 'start' in field) return frameParts(layout, field)
  const isFolded = typeof field !== 'string'
  const [from = -1, to = from] = (isFolded ? field.fold : field)
    .split('..')
    .map((path) => layout.row(fullPath(row, path)))
  if (from < 0 || to < 0) return []
  const parts = frameParts(layout, { start: layout.start(from), end: layout.end(to) })
  return isFolded ? [{ ...foldParts(parts, field.name), row: from }] : parts
}

/** A value has no part while it is empty, or while it is typed and has parts inside, as JSON does. */
function needsOwnBox(layout: Layout, path: string, selected: string | undefined): boolean {
  const row = layout.row(path)
  return row >= 0 && (layout.start(row) === layout.end(row) || (path === selected && isEditedWhole(layout, row)))
}

/** One line for the frame, and one for its decompressed records. */
export function figureLines(row: FigureRow, state: WithLayouts, selected?: string): Line[] {
  return listLayouts(state).flatMap((layout) => {
    const parts = row.fields.flatMap((field) => findParts(layout, row, field))
    const named = row.fields.filter((field) => typeof field === 'string').map((path) => fullPath(row, path))
    const boxes = named.filter((path) => needsOwnBox(layout, path, selected)).map((path) => layout.row(path))
    const cells = excerptLines(layout, parts, selected).flatMap(({ rows }) => rows)
    const rows = [...new Set([...cells, ...boxes])].sort((a, b) => a - b)
    return rows.length === 0
      ? []
      : { layout, rows, parts: new Map(parts.map((part) => [part.row, part])), isFigure: true }
  })
}

export function cellBytes(line: Line, row: number): Uint8Array {
  const { start, end } = rangeOf(line, row)
  return line.layout.bytes.subarray(start, end)
}

/** Whether `start` lacks a cell, or has it with other bytes. */
export const isChanged = (line: Line, row: number, start: readonly Line[]): boolean =>
  !start.some((before) => {
    const was = before.layout.row(line.layout.path(row))
    return was >= 0 && sameBytes(cellBytes(before, was), cellBytes(line, row))
  })

export const markChanges = (lines: readonly Line[], start: readonly Line[]): Line[] =>
  lines.map((line) => ({ ...line, marked: new Set(line.rows.filter((row) => isChanged(line, row, start))) }))
