/** The foot of the window: the inspector and the legend. Only the user changes its height. */
import { useEffect, useState } from 'react'
import { createStore, useStore, type StoreApi } from 'zustand'
import { useSelection } from '../../document/selection.ts'
import type { ShownBytes } from '../../document/shown-bytes.ts'
import { Icon } from '../../ui/icons.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import { setSplit, Splitter, useSplit } from '../../ui/splitter.tsx'
import { NARROW, useMedia } from '../../ui/use-media.ts'
import { usePrinting } from '../../ui/use-printing.ts'
import { takesNewLines } from '../editors/use-draft.ts'
import { KeyHint } from '../grid/grid-status.tsx'
import { FramesLegend } from '../legend.tsx'
import type { PagePurpose } from './idle-inspector.tsx'
import { Inspector } from './inspector.tsx'
import './inspector-slot.css'

/** Heights in per cent of the window: the minimum for showing all details, and the height that More sets. */
const MIN_EXPANDED = 22
const EXPANDED = 38

/** On a phone the inspector is a sheet over the tree. `opener` gets the focus back. */
const sheetStore = createStore<{ readonly isOpen: boolean; readonly opener?: Element | null }>(() => ({
  isOpen: false,
}))

/** Shows all details of the selection. On a phone, the inspector is closed until then. */
export function openInspector(): void {
  if (matchMedia(NARROW).matches) sheetStore.setState({ isOpen: true, opener: document.activeElement })
  else setSplit('inspector', `${EXPANDED}dvh`)
}

function closeSheet(): void {
  const { opener } = sheetStore.getState()
  sheetStore.setState({ isOpen: false, opener: null })
  if (opener instanceof HTMLElement) opener.focus({ preventScroll: true })
}

const focus = (button: HTMLElement | null): void => button?.focus({ preventScroll: true })

interface InspectorSlotProps {
  /** What the page shows, the current frame first. The selection is in one of these. */
  readonly shown: readonly ShownBytes[]
  /** Says whether both frames are in view, and in which mode, for the legend. */
  readonly view: { readonly store: StoreApi<{ readonly isBoth: boolean; readonly mode: string }> }
  readonly purpose?: PagePurpose
}

export function InspectorSlot({ shown, view, purpose = 'editing' }: InspectorSlotProps) {
  // Paper has both frames.
  const showsBoth = [useStore(view.store, ({ isBoth }) => isBoth), usePrinting()].includes(true)
  const hasMarks = useStore(view.store, ({ mode }) => mode !== 'schema')
  const height = useSplit('inspector')
  const isPhone = useMedia(NARROW)
  const isSheet = useStore(sheetStore, ({ isOpen }) => isOpen) && isPhone
  const isExpanded = isPhone ? isSheet : (height ?? 0) >= MIN_EXPANDED
  useEffect(() => () => sheetStore.setState({ isOpen: false, opener: null }), [])
  return (
    <aside
      className={isSheet ? 'inspector-slot is-sheet' : 'inspector-slot'}
      aria-label="Selected field"
      onKeyDown={(event) => {
        if (!isSheet || event.key !== 'Escape' || event.defaultPrevented) return
        event.preventDefault()
        closeSheet()
      }}
    >
      {height !== undefined && !isPhone && (
        <Splitter name="inspector" label="Inspector height" orientation="horizontal" resizes="parentElement" />
      )}
      <Inspector shown={shown} isExpanded={isExpanded} purpose={purpose} />
      {isSheet ? (
        <button
          key="close"
          ref={focus}
          type="button"
          className="inspector-fold"
          aria-label="Close the inspector"
          onClick={closeSheet}
        >
          <Icon name="close" />
        </button>
      ) : (
        <button
          type="button"
          className="inspector-fold"
          aria-label="More details"
          aria-expanded={isExpanded}
          title="The whole path, versions, formatted JSON and the bytes as other types"
          onClick={() => setSplit('inspector', isExpanded ? undefined : `${EXPANDED}dvh`)}
        >
          <Phrase>More </Phrase>
          <Icon name={isExpanded ? 'down' : 'up'} size={12} />
        </button>
      )}
      <FramesLegend frames={shown.slice(0, showsBoth ? 2 : 1)} hasMarks={hasMarks}>
        <KeyHints />
      </FramesLegend>
    </aside>
  )
}

const KEY_HINTS = {
  page: { '?': 'shortcuts' },
  selection: { Esc: 'deselect' },
  line: { Tab: 'next value', Esc: 'cancel' },
  lines: { Enter: 'new line', Tab: 'next value', Esc: 'cancel' },
} as const

function classifyFocus(focused: EventTarget | null): keyof typeof KEY_HINTS {
  if (!(focused instanceof Element)) return 'page'
  if (focused.matches('.editor-input')) return takesNewLines(focused) ? 'lines' : 'line'
  return focused.matches('[role=tree], .fields') ? 'selection' : 'page'
}

/** Key hints for the legend. They follow the focus. */
function KeyHints() {
  const [place, setPlace] = useState<keyof typeof KEY_HINTS>('page')
  const hasSelection = useSelection(({ selected }) => selected !== null)
  useEffect(() => {
    const stop = new AbortController()
    const follow = (target: EventTarget | null): void => setPlace(classifyFocus(target))
    follow(document.activeElement)
    for (const type of ['focusin', 'input'])
      document.addEventListener(type, ({ target }) => follow(target), { signal: stop.signal })
    document.addEventListener('focusout', ({ relatedTarget }) => follow(relatedTarget), { signal: stop.signal })
    return () => stop.abort()
  }, [])
  return (
    <p className="legend-keys">
      {Object.entries(KEY_HINTS[hasSelection ? place : 'page']).map(([name, does]) => (
        <KeyHint key={name} name={name}>
          {does}
        </KeyHint>
      ))}
    </p>
  )
}
