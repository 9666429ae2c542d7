/** What goes with a worksheet: a caption without its answers, and a part to print if the whole is too large. */
import { formatQuantity } from '../../bytes/quantities.ts'
import type { Range } from '../../bytes/range.ts'
import type { Explanation } from '../../diagnose/diagnosis.ts'
import { formatFrameSize } from '../../diagnose/truncation.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import type { Layout } from '../../layout/layout.ts'
import { findSecrets } from '../../layout/secrets.ts'
import { elementName } from '../row/labels.ts'
import { specLabel } from '../row/spec-label.ts'
import { findAnswer, listAnswers } from './blanks.ts'
import { captionFor, framePicture, type PictureOptions, rangeOf } from './frame-picture.ts'
import type { Blank } from './shapes.ts'
import { shownParts } from './shown-parts.ts'

type NamedRange = Range & { readonly name: string }

const API_FIELDS = new Set(['header.apiKey', 'header.apiVersion'])

/** As much of a picture's usual caption as answers no blank. */
export function captionWithout(
  blank: readonly Blank[],
  spec: FrameSpec,
  layout: Layout,
  part?: NamedRange,
  best?: Explanation,
): string {
  if (blank.length === 0) return captionFor(spec, layout, part, best)
  const parts = shownParts(layout, rangeOf(layout, part), false, [])
  const answers = listAnswers(layout, parts, blank)
  const isSafe = (text: string): boolean => text !== '' && findAnswer(text, answers) === undefined
  const asksValues = blank.includes('values')
  const asksApi = asksValues && parts.some(({ path }) => API_FIELDS.has(path))
  const subject = [asksApi ? '' : specLabel(spec), spec.side ?? ''].find(isSafe) ?? ''
  const pieces = [
    subject,
    layout.origin ? 'decompressed' : '',
    blank.includes('names') ? '' : (part?.name ?? ''),
    // A size is the value of a length field, or follows from one.
    asksValues ? '' : part ? formatQuantity(part.end - part.start, 'byte') : formatFrameSize(layout, best),
  ]
  return pieces.filter(isSafe).join(', ')
}

/** The default caption of a picture, which is a worksheet if it has blanks. */
export function sheetCaption(
  blank: readonly Blank[],
  spec: FrameSpec,
  layout: Layout,
  part?: NamedRange,
  best?: Explanation,
): string {
  const caption = captionWithout(blank, spec, layout, part, best)
  return blank.length === 0 ? caption : ['Worksheet', caption].filter(Boolean).join(': ')
}

/** The structure or field with the most fields whose worksheet fits on a page; undefined if none does. */
export function suggestPart(
  layout: Layout,
  options: PictureOptions,
): { readonly path: string; readonly name: string } | undefined {
  const range = rangeOf(layout, options.range)
  const secrets = options.secrets ?? findSecrets(layout)
  const isInside = (row: number): boolean => layout.start(row) >= range.start && layout.end(row) <= range.end
  const fieldCounts = new Map<number, number>()
  for (const part of shownParts(layout, range, false, secrets))
    for (const row of layout.lineage(part.row)) fieldCounts.set(row, (fieldCounts.get(row) ?? 0) + 1)
  const fits = (row: number): boolean => {
    const own = { start: layout.start(row), end: layout.end(row) }
    // The part's own caption has its name too, and can need another line.
    const caption = `${options.caption ?? ''}, ${layout.name(row)}`
    return framePicture(layout, { ...options, range: own, secrets, caption }).sheet?.fitsPage === true
  }
  const row = [...fieldCounts.keys()]
    .filter((one) => layout.path(one) !== '' && isInside(one))
    .sort((a, b) => fieldCounts.get(b)! - fieldCounts.get(a)! || a - b)
    .find(fits)
  return row === undefined ? undefined : { path: layout.path(row), name: elementName(layout, row) }
}
