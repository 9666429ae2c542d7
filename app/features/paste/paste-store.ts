/** The pasted text and the frames in it. Edits of a frame are in its document. */
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import { type InputForm, isBroken, isInputProblem, type Range } from '../../../codec/index.ts'
import { schemaStore } from '../../document/schema-store.ts'
import type { FoundFrame, InputResult, PasteItem } from '../../workers/paste-types.ts'
import { readInWorker } from '../../workers/run-job.ts'
import { moveRanges } from './text-change.ts'

/** How long a long text must stay unchanged before it is read. A short one is read after each keystroke. */
const DEBOUNCE_MS = 250
const MAX_SHORT_TEXT_LENGTH = 20_000

/** A paste: its input, the result of reading it, and the selected frame. */
export interface Pasted {
  /** As it was typed or pasted. The page writes the frames' edits into what it shows of it. */
  readonly text: string
  /** Binary data that is too large to be shown as text, in place of a text. */
  readonly file: File | null
  /** The input format that the user chose; null to detect it. */
  readonly form: InputForm | null
  /** The input format that a link states. It holds until the text changes. */
  readonly linkedForm: InputForm | null
  /** The characters that the user chose to decode; null for the whole text. */
  readonly part: Range | null
  readonly status: 'empty' | 'reading' | 'read' | 'stopped' | 'failed'
  /** Why reading failed, as a sentence. */
  readonly failure: string
  /** The result for the current text; while that is being read, the result for the previous text. */
  readonly found: InputResult | null
  /** The index of the frame that is shown. */
  readonly selected: number
  /** The index of the error message that is shown in place of that frame. */
  readonly selectedError: number | null
}

export interface PasteState extends Pasted {
  /** The progress message while the input is being read. */
  readonly step: string
  /** Whether it holds a password or a token, and so is not stored. */
  readonly hasSecrets: boolean
  /** Whether the bytes of a frame differ from those in the text. */
  readonly isEdited: boolean
  /** Whether the user was typing in another page's box, and so continues in the paste page's box. */
  readonly isTyping: boolean
  /** Whether the text was pasted in place of another, whose edits then do not apply to it. */
  readonly isNew: boolean
  /** How many requests and responses the last change has pasted; 0 if it was typed. */
  readonly pastedFrames: number
  /** Sets the text and reads it. With `isNew`, the chosen input format and frame are reset. */
  readonly setText: (text: string, isNew?: boolean) => void
  /** Sets a text of which `range` was just pasted, and selects what that holds. */
  readonly addText: (text: string, range: Range) => void
  /** Sets binary data, and reads it at once. */
  readonly setFile: (file: File) => void
  /** Reads the text in another input format; null detects it again. */
  readonly chooseForm: (form: InputForm | null) => void
  /** Reads only these characters; null reads the whole text again. */
  readonly choosePart: (part: Range | null) => void
  readonly cancel: () => void
  /** Shows another frame. */
  readonly select: (index: number) => void
  readonly selectItem: (item: PasteItem) => void
  /** Shows one frame that comes from elsewhere in the page, with no text. */
  readonly show: (frame: FoundFrame) => void
  /** Restores an earlier paste. If its reading was unfinished, it starts again. */
  readonly restore: (pasted: Pasted & { readonly isNew?: boolean }) => void
  /** Skips the debounce. Resolves when reading has ended, to whether there is a frame to show. */
  readonly settled: () => Promise<boolean>
}

/** The state before anything is pasted. */
export const EMPTY_PASTE: Pasted = {
  text: '',
  file: null,
  form: null,
  linkedForm: null,
  part: null,
  status: 'empty',
  failure: '',
  found: null,
  selected: 0,
  selectedError: null,
}

type Selection = Pick<Pasted, 'selected' | 'selectedError'>

/** A record opens at its value, and a run of them at the first faulty one. */
function selectionOf({ kind, index, count }: PasteItem, frames: readonly FoundFrame[]): Selection {
  if (kind === 'error') return { selected: 0, selectedError: index }
  const faulty = frames.slice(index, index + count).findIndex(({ worst }) => isBroken(worst))
  const printed = frames[index]?.printed
  const first = printed?.part === 'key' && printed.record.value ? 1 : 0
  return { selected: index + (faulty >= 0 ? faulty : first), selectedError: null }
}

export const findSelectedItem = (
  items: readonly PasteItem[],
  { selected, selectedError }: Selection,
): PasteItem | undefined =>
  items.find(({ kind, index, count }) =>
    kind === 'error'
      ? index === selectedError
      : selectedError === null && selected >= index && selected < index + count,
  )

const findMostImportant = (items: readonly PasteItem[]): PasteItem | undefined =>
  items.reduce<PasteItem | undefined>((best, item) => (best && best.rank <= item.rank ? best : item), undefined)

export const listItemsIn = (items: readonly PasteItem[], { start, end }: Range): PasteItem[] =>
  items.filter(({ ranges }) => ranges.some((range) => range.start < end && range.end > start))

/** The items in a range. A run of records that began before it counts from there on. */
function listAdded({ items, frames, parsed }: InputResult, range: Range): PasteItem[] {
  const chunks = isInputProblem(parsed) ? [] : parsed.chunks
  return listItemsIn(items, range).map((item) => {
    const run = item.kind === 'records' ? frames.slice(item.index, item.index + item.count) : []
    const earlier = Math.max(
      0,
      run.findIndex(({ chunk }) => (chunks[chunk]?.extent?.end ?? 0) > range.start),
    )
    return { ...item, index: item.index + earlier, count: item.count - earlier }
  })
}

/** The number of requests and responses among some items. */
export const countMessages = ({ frames, items }: Pick<InputResult, 'frames' | 'items'>): number =>
  items.filter(({ kind, index }) => kind === 'frame' && frames[index]!.spec.side !== undefined).length

/** While this stays the same, so does the selection. */
const countFound = (found: InputResult | null): string => `${found?.frames.length} ${found?.items.length}`

/** The chosen part of a text after one edit has made that `text`; null if nothing of it is left. */
function movePart({ part, text: before }: Pasted, text: string): Range | null {
  const [moved] = moveRanges(part ? [part] : [], before, text)
  return moved && moved.end > moved.start ? moved : null
}

/** The page's one paste store. */
export const pasteStore = createStore<PasteState>()((set, get) => {
  let timer: ReturnType<typeof setTimeout> | undefined
  let running: { stop: AbortController; done: Promise<void> } | undefined
  /** Whether a short read is running. It is not aborted, because it ends sooner than a new worker would start. */
  let isBriefRead = false
  /** `countFound` of the last text that had something. */
  let counts = ''
  /** What was pasted, and has not been read yet. */
  let pasted: Range | 'all' | undefined

  const showResult = (found: InputResult): void => {
    const { frames, items, hasSecrets } = found
    const added = pasted === 'all' ? items : listAdded(found, pasted ?? { start: 0, end: 0 })
    const next = findMostImportant(added.length > 0 || counts === countFound(found) ? added : items)
    if (items.length > 0) counts = countFound(found)
    pasted = undefined
    const pastedFrames = countMessages({ frames, items: added })
    set({ status: 'read', found, hasSecrets, pastedFrames, ...(next && selectionOf(next, frames)) })
  }

  const read = (): Promise<void> => {
    clearTimeout(timer)
    timer = undefined
    running?.stop.abort()
    const stop = new AbortController()
    const work = async (): Promise<void> => {
      const { text, file, form, linkedForm, part } = get()
      set({ status: 'reading', step: 'Reading', failure: '' })
      try {
        isBriefRead = !file && text.length <= MAX_SHORT_TEXT_LENGTH
        const found = await readInWorker(file ?? text, form ?? linkedForm ?? undefined, {
          signal: stop.signal,
          part: part ?? undefined,
          schemas: schemaStore.getState().sources,
          onStep: (step) => set({ step }),
        })
        if (stop.signal.aborted) return
        isBriefRead = false
        if (get().text !== text) {
          await work()
          return
        }
        showResult(found)
      } catch (error) {
        if (stop.signal.aborted) return
        isBriefRead = false
        set({ status: 'failed', failure: error instanceof Error ? error.message : String(error), found: null })
      }
    }
    const done = work()
    running = { stop, done }
    return done
  }

  // Read the text again when the schemas change: bytes that were not recognised may be a value of a new schema.
  schemaStore.subscribe((now, before) => {
    const { found, isEdited, text } = get()
    if (
      now.sources !== before.sources &&
      !isEdited &&
      text !== '' &&
      found?.frames.every(({ sure, foreign }) => !sure || foreign)
    )
      void read()
  })

  const halt = (): void => {
    isBriefRead = false
    clearTimeout(timer)
    timer = undefined
    running?.stop.abort()
  }

  return {
    ...EMPTY_PASTE,
    step: '',
    hasSecrets: false,
    isEdited: false,
    isTyping: false,
    isNew: false,
    pastedFrames: 0,
    setText: (text, isNew = false) => {
      const isEmpty = text.trim() === ''
      const part = isNew ? null : movePart(get(), text)
      if (isBriefRead && !isNew && !isEmpty) return set({ text, part, linkedForm: null })
      halt()
      if (isNew || isEmpty) counts = ''
      pasted = isNew ? 'all' : undefined
      if (isEmpty) return set({ ...EMPTY_PASTE, text })
      set({
        text,
        part,
        isNew,
        file: null,
        linkedForm: null,
        status: 'reading',
        step: 'Reading',
        ...(isNew && { form: null }),
      })
      if (isNew || text.length <= MAX_SHORT_TEXT_LENGTH) void read()
      else timer = setTimeout(() => void read(), DEBOUNCE_MS)
    },
    addText: (text, range) => {
      pasted = range
      set({ text, isNew: false, file: null, form: null, linkedForm: null, part: null, status: 'reading' })
      void read()
    },
    setFile: (file) => {
      pasted = 'all'
      set({ text: '', file, form: null, linkedForm: null, part: null, status: 'reading' })
      void read()
    },
    chooseForm: (form) => {
      set({ form, isNew: false })
      if (get().file !== null || get().text.trim() !== '') void read()
    },
    choosePart: (part) => {
      counts = ''
      set({ part, form: null, isNew: false })
      void read()
    },
    cancel: () => {
      halt()
      set({ status: 'stopped', found: null })
    },
    select: (selected) => set({ selected, selectedError: null }),
    selectItem: (item) => set(selectionOf(item, get().found?.frames ?? [])),
    show: (frame) => {
      halt()
      const parsed = { form: 'hex', chunks: [], skipped: [], alternatives: [] } as const
      const items = [{ kind: 'frame', index: 0, count: 1, ranges: [], rank: 0 }] as const
      set({ ...EMPTY_PASTE, status: 'read', found: { parsed, frames: [frame], items, refused: [], hasSecrets: false } })
    },
    restore: (earlier) => {
      halt()
      counts = countFound(earlier.found)
      pasted = undefined
      set({ isNew: false, ...earlier, pastedFrames: 0 })
      if (earlier.status === 'reading') void read()
    },
    settled: async () => {
      if (timer !== undefined) void read()
      while (get().status === 'reading' && running) {
        const { done } = running
        await done
        if (running.done === done) break
      }
      return get().status === 'read' && (get().found?.frames.length ?? 0) > 0
    },
  }
})

export const usePaste = <T>(pick: (state: PasteState) => T): T => useStore(pasteStore, pick)
