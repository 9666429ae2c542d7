/** What a change of a paste's input, and the reading of it, do to the paste's state. */
import type { Range } from '../../../codec/index.ts'
import type { InputResult, KnownFrame } from '../../workers/paste-types.ts'
import { type BoxMask, isUnreadable, moveKnown, moveMasks, renewMasks, type TextSplice, toKnown } from './box-masks.ts'
import { mayKeepText } from './keeping.ts'
import type { Pasted, PasteState } from './paste.ts'
import type { ShownText } from './shown-text.ts'
import { findChange, moveRanges } from './text-change.ts'

/** What is left out stays. Texts and ranges are those of the box, which has the frames' edits. */
export interface PasteChange extends Partial<Pick<Pasted, 'form' | 'part'>> {
  readonly input?: string | File
  /** What was pasted of the input. Its most important item is selected, and the chosen form and part are dropped. */
  readonly pasted?: Range | 'all' | undefined
  /** What is new in the input. Without it, the two texts are compared, which repeated characters make ambiguous. */
  readonly inserted?: Range | undefined
  /** Keystrokes without a pause are one undo step. */
  readonly isKeystroke?: boolean
  /** For an input in place of all the text: whether the user has made it. */
  readonly isEdited?: boolean
  /** The part of the input that comes from outside the page. Unlike `pasted`, it can have any length. */
  readonly foreign?: Range | 'all' | undefined
}

/** The input after a change. */
export function applyChange(before: Pasted, inBox: ShownText, change: PasteChange) {
  const { input = before.file ?? inBox.text, pasted } = change
  const [text, file] = typeof input === 'string' ? [input, null] : ['', input]
  const [moved] = moveRanges(before.part && !pasted ? [inBox.move(before.part)] : [], inBox.text, text)
  const { form = pasted ? null : before.form, part = moved && moved.end > moved.start ? moved : null } = change
  const linkedForm = change.input === undefined ? before.linkedForm : null
  const isNew = pasted === 'all'
  const isRetyped = before.isRetyped && (change.isKeystroke === true || change.input === undefined)
  const { foreign = null } = change
  // Several changes can come before one reading.
  const unjudged = before.unjudged !== null && text !== inBox.text ? 'all' : (foreign ?? before.unjudged)
  const keeping = isNew && foreign !== null ? 'typed' : before.keeping
  return {
    text,
    file,
    form,
    linkedForm,
    part,
    isNew,
    isRetyped,
    unjudged,
    keeping,
    ...followText(inBox, text, change),
    isEdited: hasOwnText(before, text, change),
  } as const
}

export const toSplice = (before: string, text: string, { start, end } = findChange(before, text)): TextSplice => ({
  start,
  end: end + before.length - text.length,
  growth: text.length - before.length,
})

function followText(inBox: ShownText, text: string, change: PasteChange): Pick<Pasted, 'masks' | 'known'> {
  const { pasted, foreign, form } = change
  const unread = (foreign === 'all' ? [{ start: 0, end: text.length }] : foreign ? [foreign] : []).map(
    (range): BoxMask => ({ ...range, kind: 'unread' }),
  )
  if (pasted === 'all' || (!inBox.known && inBox.masks.length === 0)) return { masks: unread, known: null }
  const splice = toSplice(inBox.text, text, change.inserted ?? pasted)
  // The user's choice counts for all that the text can give. Frames that were known of one part must not split another.
  const choosesAnew = form || (change.part !== undefined && inBox.known?.changed === null)
  const bound = choosesAnew
    ? toKnown(inBox.known?.frames.filter((frame) => isUnreadable(frame, inBox.masks)))
    : inBox.known
  return {
    masks: [...moveMasks(inBox.masks, splice), ...unread],
    known: moveKnown(bound, inBox.masks, splice, text.slice(splice.start, splice.end + splice.growth)),
  }
}

/** The masks and the bound frames after a reading. */
export function bindText({ masks, known, part, unjudged }: Pasted, found: InputResult): Partial<Pasted> {
  const bound = found.frames.filter((frame): frame is KnownFrame => frame.place !== undefined)
  const keepsKnown = part !== null || found.frames.length === 0
  return {
    masks: renewMasks(masks, found.masks, unjudged !== null),
    known: keepsKnown ? known : toKnown(bound, known?.changed),
  }
}

/** Whether the next text has more than pastes that follow each other. The box writes the frames' edits into it. */
function hasOwnText(before: Pasted, text: string, { pasted, isEdited = false }: PasteChange): boolean {
  if (pasted === 'all') return isEdited
  const rest = pasted ? text.slice(0, pasted.start) + text.slice(pasted.end) : text
  return before.isEdited || rest !== before.text
}

/** If the stored text has words and this one may not be stored, the former stays as a document of its own. */
export function judgeWords(
  { unjudged, keeping: before, document, lastRead }: PasteState,
  found: InputResult,
): Partial<Pasted> {
  if (unjudged === null) return {}
  const keeping = found.hasPastedWords ? 'no' : before
  const old = lastRead?.document === document ? lastRead.found : null
  const losesWords = old?.hasWords && mayKeepText(lastRead!.keeping, old) && !mayKeepText(keeping, found)
  return { unjudged: null, keeping, document: losesWords ? { previous: document } : document }
}
