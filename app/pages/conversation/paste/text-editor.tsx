/** The box with the pasted text, which is always editable. It has the height that the frame below it leaves. */
import { type MouseEvent, type ReactNode, type RefObject, useEffect, useMemo, useRef, useState } from 'react'
import { type StoreApi, useStore } from 'zustand'
import { formatCount, formatNumber, type Range } from '../../../../codec/index.ts'
import { schemaStore } from '../../../document/schema-store.ts'
import { selectionStore } from '../../../document/selection.ts'
import type { ShownBytes } from '../../../document/shown-bytes.ts'
import { findSelectedItem, listItemsIn } from '../../../features/paste/paste-items.ts'
import { type Paste, type Pasted, usePaste, usePasteState } from '../../../features/paste/paste.ts'
import type { ShownText } from '../../../features/paste/shown-text.ts'
import { selectText } from '../../../features/paste/recognised.tsx'
import { showPasteBox } from '../../../features/paste/show-paste-box.ts'
import { Button } from '../../../ui/button.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { Phrase } from '../../../ui/phrase.tsx'
import { Splitter } from '../../../ui/splitter.tsx'
import { useView } from '../../../ui/view-store.ts'
import { overwrite, withAsterisks } from '../../../workers/masked-text.ts'
import { type InputResult, MAX_MARKED_TEXT, type PasteItem } from '../../../workers/paste-types.ts'
import { readInWorker } from '../../../workers/run-job.ts'
import { hasList } from './describe-paste.ts'
import { findBox } from './insert-text.ts'
import { layoutInText, MarkedText } from './marked-text.tsx'
import { PasteField } from './paste-field.tsx'
import { byteAtCharacter } from './text-ranges.ts'
import './text-editor.css'

interface TextEditorProps {
  readonly shown: Pasted | null
  /** Whether the user has begun to type the text on another page. */
  readonly isTyped: boolean
  /** The selected item. */
  readonly item: PasteItem | undefined
  /** The frames on screen that have a fault. A store, so that a new verdict draws only the text again. */
  readonly faults: StoreApi<readonly ShownBytes[]>
  /** Shown inside the box, below the text. */
  readonly children: ReactNode
}

export function TextEditor({ shown, isTyped, item, faults, children }: TextEditorProps) {
  const paste = usePaste()
  const faulty = useStore(faults)
  const inBox = paste.showText(usePasteState((state) => state))
  const { text } = inBox
  const isOriginal = inBox.outdated.length > 0 && text !== ''
  const isEmpty = usePasteState(({ status }) => status === 'empty')
  const awaitsFrames = usePasteState(({ status, found }) => status === 'reading' && !found)
  const drawn = useDrawnText(inBox)
  const [isOpen, setOpen] = useState(isTyped)
  const [isJustPasted, setJustPasted] = useState(!isTyped)
  const selection = useTextSelection()
  const scroller = useRef<HTMLDivElement>(null)
  const isCut = useFittedHeight(scroller, shown, isOpen, faulty) || text.length > MAX_MARKED_TEXT
  const unmarked = text.length > MAX_MARKED_TEXT && item?.kind === 'error' ? item.ranges[0] : undefined
  useEffect(() => showUnmarked(unmarked), [unmarked])
  const onClick = ({ currentTarget: { selectionStart, selectionEnd } }: MouseEvent<HTMLTextAreaElement>): void => {
    setJustPasted(false)
    if (selectionStart === selectionEnd) selectAt(paste, inBox, selectionStart, faulty)
  }
  const onInput = ({ inputType, data }: InputEvent): void => {
    const isKeystroke = data?.length === 1 || /^deleteContent|^insertLineBreak/.test(inputType)
    setJustPasted(!isKeystroke)
    if (isKeystroke || isEmpty) setOpen(isKeystroke)
  }
  return (
    <div
      className="paste-source"
      data-open={isOpen || (!shown && !awaitsFrames) ? '' : undefined}
      data-original={isOriginal || undefined}
    >
      <div ref={scroller} className={text.length > MAX_MARKED_TEXT ? 'text-editor is-plain' : 'text-editor'}>
        <div>
          {text.length <= MAX_MARKED_TEXT && !isEmpty && (
            <MarkedText text={text} drawn={drawn} pasted={shown} item={item} faulty={faulty} />
          )}
          <PasteField
            value={drawn}
            autoFocus={isTyped || isEmpty}
            onInput={({ nativeEvent }) => onInput(nativeEvent)}
            onClick={onClick}
            onPaste={() => setJustPasted(true)}
            data-just-pasted={isJustPasted || undefined}
          />
        </div>
      </div>
      {isOriginal && (
        <p className="paste-original" role="status">
          Original text<span className="visually-hidden">, without your edits</span>
        </p>
      )}
      {selection && <SelectionOffer text={text} {...selection} />}
      {shown && (isCut || (isOpen && countLines(text) > MIN_LINES)) && (
        <button
          type="button"
          className="paste-unfold menu-button"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          <Phrase>{isOpen ? 'Fewer lines' : nameAllLines(text)}</Phrase>
          <Icon name={isOpen ? 'up' : 'down'} size={12} />
        </button>
      )}
      {shown && <TextSplitter />}
      {children}
    </div>
  )
}

/** The text with asterisks for its secrets, and with blanks for what may still turn out to have one. */
function useDrawnText({ text, masks }: ShownText): string {
  const isShown = useView((view) => view.secretsShown)
  const isReading = usePasteState(({ status }) => status === 'reading')
  return useMemo(() => {
    if (isShown) return text
    const unread = masks.filter(({ kind }) => kind === 'unread')
    // Thousands of lines take long to lay out.
    if (isReading && unread.some(({ start, end }) => end - start === text.length)) return ' '.repeat(text.length)
    const masked = withAsterisks(
      text,
      masks.filter(({ kind }) => kind !== 'unread'),
    )
    return isReading ? overwrite(masked, unread, () => ' ') : masked
  }, [text, masks, isShown, isReading])
}

/** A text that is too long for marks is scrolled by its caret. */
function showUnmarked(range: Range | undefined): void {
  const focused = document.activeElement
  if (!range || focused === findBox()) return
  selectText({ start: range.start, end: range.start })
  if (focused instanceof HTMLElement) focused.focus({ preventScroll: true })
}

/** Selects the field that has a character, or else what was found there or on its line. */
function selectAt(paste: Paste, shown: ShownText, at: number, faulty: readonly ShownBytes[]): void {
  const { text, found, move } = shown
  if (!found) return
  const byte = byteAtCharacter(shown, at)
  if (byte) {
    const frame = found.frames[byte.index]!
    const layout = layoutInText(shown, frame, faulty)
    paste.select(byte.index)
    selectionStore.getState().select(paste.documents.of(frame).id, layout.path(layout.at(byte.offset)), 'inspector')
    return
  }
  const items = found.items.map((item) => ({ ...item, ranges: item.ranges.map(move) }))
  const line = { start: text.lastIndexOf('\n', at - 1) + 1, end: `${text}\n`.indexOf('\n', at) }
  // The last one, because a run of records can reach across the line of an error.
  const item = listItemsIn(items, { start: at, end: at + 1 }).at(-1) ?? listItemsIn(items, line).at(-1)
  if (item && item !== findSelectedItem(items, paste.state)) paste.selectItem(item)
}

/** A text above a list or an explanation gets a third of the window's height beyond this. */
const MIN_HEIGHT_FOR_ITEMS = 360

/** What the rest of the page needs for a list and Both, where each tree is below its grid. */
const MIN_HEIGHT_FOR_PAIRS = 680

/** As in text-editor.css. */
const MIN_LINES = 3

function countLines(text: string): number {
  let count = 1
  for (let at = text.indexOf('\n'); at >= 0 && at < text.length - 1; at = text.indexOf('\n', at + 1)) count++
  return count
}

function nameAllLines(text: string): string {
  const count = countLines(text)
  return count >= MIN_LINES ? `All ${formatNumber(count)} lines` : 'All text'
}

const TextSplitter = () => (
  <Splitter name="paste-input" label="Height of the text" orientation="horizontal" resizes="parentElement" edge="end" />
)

/**
 * Lets the text grow by the room that grid and tree do not need. That is measured for each new text, verdict and size of
 * the window, so selecting and unfolding move nothing. Returns whether some of the text is out of view.
 */
function useFittedHeight(
  scroller: RefObject<HTMLElement | null>,
  shown: Pasted | null,
  isOpen: boolean,
  faulty: readonly ShownBytes[],
): boolean {
  const [isCut, setCut] = useState(false)
  useEffect(() => {
    const box = scroller.current
    if (!box) return
    const fit = (): void => {
      const line = parseFloat(getComputedStyle(box).lineHeight)
      const lines = shown?.found && !isOpen ? Math.floor(measureRoom(shown.found, box) / line) : 0
      box.parentElement?.style.setProperty('--lines', String(lines || 0))
      setCut(box.scrollHeight > box.clientHeight + line / 2)
    }
    // After the paint, which has laid the frame out.
    let timer = 0
    const frame = requestAnimationFrame(() => (timer = window.setTimeout(fit)))
    addEventListener('resize', fit)
    return () => {
      cancelAnimationFrame(frame)
      clearTimeout(timer)
      removeEventListener('resize', fit)
    }
  }, [scroller, shown, isOpen, faulty])
  return isCut
}

/** With several items, none of them decides the height. */
function measureRoom(found: InputResult, box: HTMLElement): number {
  const { kind, count, index } = found.items[0]!
  if (hasList(found) || kind === 'error') {
    const share = (innerHeight - MIN_HEIGHT_FOR_ITEMS) / 3
    const hasPair = found.items.some(({ partner }) => partner !== undefined)
    return hasPair ? Math.min(share, innerHeight - MIN_HEIGHT_FOR_PAIRS) : share
  }
  const hasTable = count > 1 || found.frames[index]!.printed !== undefined
  return hasTable ? 0 : box.clientHeight + measureSpareHeight()
}

/** The least room below the content of a grid or tree; negative if one of them scrolls. */
function measureSpareHeight(): number {
  const spare = [...document.querySelectorAll('.pane :is(.byte-body, .tree)')].flatMap((part) => {
    if (part.clientHeight === 0) return []
    if (part.scrollHeight > part.clientHeight) return part.clientHeight - part.scrollHeight
    const bottoms = [...part.children].map((child) => child.getBoundingClientRect().bottom)
    // A grid above its tree is as high as its bytes, and takes no room from the text.
    const limit = part.closest('.parts')!.getBoundingClientRect().bottom
    return limit - Math.max(...bottoms)
  })
  return spare.length === 0 ? 0 : Math.min(...spare)
}

/** React's `onSelect` misses a box that got the focus before the page was hydrated. */
function useTextSelection(): Range | null {
  const [selection, setSelection] = useState<Range | null>(null)
  useEffect(() => {
    const stop = new AbortController()
    const update = (): void => {
      const { selectionStart: start = 0, selectionEnd: end = 0 } = findBox() ?? {}
      setSelection(start < end ? { start, end } : null)
    }
    for (const type of ['selectionchange', 'select', 'input'])
      document.addEventListener(type, update, { signal: stop.signal })
    return () => stop.abort()
  }, [])
  return selection
}

/** How long a selection must stay the same before it is read. */
const SELECTION_DELAY_MS = 150

/** Offers to decode the selected characters, if they hold bytes and are not what is decoded already. */
function SelectionOffer({ text, start, end }: Range & { readonly text: string }) {
  const paste = usePaste()
  const part = usePasteState((state) => state.part)
  const selected = text.slice(start, end)
  const isNew = selected.trim() !== text.slice(part?.start, part?.end).trim()
  const [read, setRead] = useState({ selected: '', size: 0 })
  useEffect(() => {
    if (!isNew) return
    let isCurrent = true
    const measure = async (): Promise<void> => {
      // Not aborted, which would end the worker: a new one takes longer to start than this takes to finish.
      const options = { signal: new AbortController().signal, schemas: schemaStore.getState().sources }
      const { frames } = await readInWorker(selected, undefined, options)
      if (isCurrent) setRead({ selected, size: frames.reduce((sum, { bytes }) => sum + bytes.length, 0) })
    }
    // A selection that cannot be read gets no offer.
    const timer = setTimeout(() => void measure().catch(() => undefined), SELECTION_DELAY_MS)
    return () => {
      isCurrent = false
      clearTimeout(timer)
    }
  }, [selected, isNew])
  if (!isNew || read.selected !== selected || read.size === 0) return null
  const choose = (): void => {
    paste.change({ part: { start, end }, form: null })
    findBox()?.setSelectionRange(start, start)
    showPasteBox()
  }
  return (
    <p className="paste-offer">
      <Button variant="solid" onClick={choose}>
        Decode only the selection
      </Button>
      <Phrase>{formatCount(read.size, 'byte')}</Phrase>
    </p>
  )
}
