/** Notes which APIs and formats the text names beside each chunk, as in `deleteGroupsResponse = ...`. `diagnose/` decides whether they fit. */
import { extentOf } from '../model/claims.ts'
import type { ApiHint, ParsedInput } from '../model/parsed-input.ts'
import { findApiNames } from '../prose/api-mentions.ts'
import { findFormatName } from '../prose/format-names.ts'
import { isStructured, MAX_PARTS } from './rank-readings.ts'
import type { SourceText } from '../model/source-text.ts'

/** A test's name is a few lines above its bytes. */
const MAX_LINES_ABOVE = 4
const MAX_DISTANCE = 300
const MAX_HINTS = 3

/** The names between a chunk and the one before it, the nearest first; then those on the rest of its last line. */
export function withApiHints(source: SourceText, input: ParsedInput): ParsedInput {
  if (input.skipped.length === 0 && input.form === 'hex') return input
  if (input.chunks.length > MAX_PARTS) return input
  const extents = input.chunks.map(extentOf)
  const chunks = input.chunks.map((chunk, i) => {
    if (isStructured(chunk)) return chunk
    const { start, end } = extents[i]!
    const line = source.lineAt(start)
    const previousEnd = i === 0 ? 0 : extents[i - 1]!.end
    // The rest of a line above belongs to the bytes on that line.
    const firstLine = Math.max(line - MAX_LINES_ABOVE, i === 0 ? 0 : Math.min(line, source.lineAt(previousEnd) + 1))
    const from = Math.max(source.lineStart(firstLine), previousEnd, start - MAX_DISTANCE)
    const lineEnd = source.lineEnd(source.lineAt(end))
    const to = (extents[i + 1]?.start ?? Infinity) < lineEnd ? end : Math.min(lineEnd, end + MAX_DISTANCE)
    const names = [
      ...findApiNames(source.text.slice(from, start)).reverse(),
      ...findApiNames(source.text.slice(end, to)),
    ]
    const apiHints = names.slice(0, MAX_HINTS).map(({ api, side, version, isBody }): ApiHint => ({
      apiKey: api.apiKey,
      side,
      version,
      ...(isBody && { isBody }),
    }))
    const formatHint = findFormatName(source.text.slice(from, start))
    return { ...chunk, ...(apiHints.length > 0 && { apiHints }), ...(formatHint && { formatHint }) }
  })
  return { ...input, chunks }
}
