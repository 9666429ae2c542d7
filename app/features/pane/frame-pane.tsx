/** The pane of every page that shows frames: one bar, and below it one frame at full width or two side by side. */
import { Suspense, useEffect, useLayoutEffect, useMemo, useRef, type ReactNode, type UIEvent } from 'react'
import { flushSync } from 'react-dom'
import { useStore } from 'zustand'
import type { ByteDocument } from '../../document/byte-document.ts'
import { chosenTabs, selectionStore } from '../../document/selection.ts'
import { ShownBytesProvider } from '../../document/shown-bytes.ts'
import { usePageCommands } from '../../routing/page-commands.ts'
import type { PeerFrame } from '../compare/compare-menu.tsx'
import { useBroker } from '../../document/broker-store.ts'
import { lazyPart } from '../../ui/lazy-part.tsx'
import { SendButton } from '../send/send-button.tsx'
import type { MenuItem } from '../../ui/menu-content.tsx'
import { retractUndoable } from '../../ui/messages.ts'
import { Segmented } from '../../ui/segmented.tsx'
import { Splitter } from '../../ui/splitter.tsx'
import { Tabs } from '../../ui/tabs.tsx'
import { useIsHydrated } from '../../ui/use-is-hydrated.ts'
import { NARROW, useMedia } from '../../ui/use-media.ts'
import { MismatchBar, useMismatchBar } from '../../viewer/diagnosis/mismatch-slots.ts'
import type { JudgedFrame } from '../../viewer/diagnosis/use-verdicts.ts'
import { VerdictSlot } from '../../viewer/diagnosis/verdict-slot.tsx'
import { openBar, type OpenBar } from '../../viewer/find/open-bar.ts'
import { FrameSide, type SideHandle } from './frame-side.tsx'
import { PaneTools } from './pane-tools.tsx'
import { type PaneView, useCanShowBoth, useIsBoth, useIsEveryField } from './pane-view.ts'
import { useFindKey } from './use-find-key.ts'
import './frame-pane.css'
import './pane-bar.css'

/** The static site never has a broker. */
const BrokerBar = lazyPart(async () => (await import('../send/broker-bar.tsx')).BrokerBar, 'The broker’s status')

const VIEWS = [
  { value: 'grid', label: 'Grid' },
  { value: 'fields', label: 'Fields' },
] as const
const VIEWS_WITH_SCHEMA = [...VIEWS, { value: 'schema', label: 'Schema' }] as const

export interface FramePaneProps {
  /** One frame, or two. */
  readonly frames: readonly JudgedFrame[]
  readonly view: PaneView
  /** The index of the frame that is shown, or that commands act on in Both. */
  readonly current?: number
  readonly onCurrent?: (index: number) => void
  /** The name and label of the splitter between two frames. */
  readonly split?: { readonly name: string; readonly label: string }
  /** False for bytes that are no side of an exchange, and have a heading above the pane. */
  readonly hasTabs?: boolean
  /** Whether the pane shows trees. */
  readonly hasTree?: boolean
  /** Whether the page has a tree of its own, which follows the choice of Every field. */
  readonly hasOwnTree?: boolean
  /** Whether the visitor's choice of tab is for this page only. */
  readonly isTabLocal?: boolean
  /** Whether the page is about these frames, so that Ctrl+F searches them wherever the focus is. */
  readonly isSubject?: boolean
  readonly send?: { readonly request: ByteDocument; readonly onSend: () => void } | undefined
  /** The page's own buttons, before Copy. A phone hides them. */
  readonly tools?: ReactNode
  /** Returns the page's own items for the "…" menu. It is called as a hook while that menu exists. */
  readonly usePageItems?: (isPhone: boolean) => readonly MenuItem[]
  /** Lists the page's other frames that the current one can be compared with. */
  readonly listPeers?: () => readonly PeerFrame[]
  /** Renders the message schema of a frame, in place of its grid. */
  readonly renderSchema?: (index: number) => ReactNode
}

/** The pane fills the height that it gets. Both frames are always in the page, for print and for browsers without scripts. */
export function FramePane(props: FramePaneProps) {
  const { frames, view, onCurrent, split, send, hasTabs = true, hasTree = true, isTabLocal = false } = props
  const current = Math.min(props.current ?? 0, frames.length - 1)
  const state = useStore(view.store)
  const canShowBoth = useCanShowBoth(frames.length)
  const isBoth = useIsBoth(view, frames.length)
  const isEveryField = useIsEveryField(view, isBoth)
  const [first, second] = [useRef<SideHandle>(null), useRef<SideHandle>(null)]
  const element = useRef<HTMLDivElement>(null)
  const frame = frames[current]!
  // In bytes that are not recognised, names are the best clue.
  const showsText = state.showsText ?? (frame.question && !isBoth ? true : undefined)
  const idOf = (index: number): string => frames[index]!.shown.document.id

  useLayoutEffect(
    () =>
      selectionStore.subscribe(({ selected }, before) => {
        const index = frames.findIndex(({ shown }) => shown.document.id === selected?.document)
        if (index >= 0 && selected !== before.selected) onCurrent?.(index)
      }),
    [frames, onCurrent],
  )
  const { history } = frame.shown.document
  const hasBroker = useBroker((broker) => broker.isEnabled)
  useEffect(() => retractUndoable, [history])
  usePageCommands(
    useMemo(
      () => (canShowBoth ? { toggleBoth: () => view.toggleBoth(), restoreBoth: () => view.restoreBoth() } : {}),
      [view, canShowBoth],
    ),
  )

  const returnToFields = (): void => {
    flushSync(() => view.store.setState({ mode: 'fields' }))
    element.current?.querySelector<HTMLElement>('.is-current .fields')?.focus({ preventScroll: true })
  }
  const showBar = (kind: OpenBar['kind'], index = current): void => {
    flushSync(() => view.store.setState({ mode: 'grid' }))
    openBar(idOf(index), kind, kind === 'find' && state.mode === 'fields' ? returnToFields : undefined)
  }
  useFindKey(element, props.isSubject === true, () => {
    const focused = [first, second].findIndex((side) => side.current?.hasFocus())
    showBar('find', focused < 0 ? current : focused)
  })

  const findSelected = (): number =>
    frames.findIndex((_, index) => idOf(index) === selectionStore.getState().selected?.document)
  const showTab = (tab: string): void => {
    if (canShowBoth) view.chooseBoth(tab === 'both', !isTabLocal)
    if (tab === 'both') return
    chosenTabs.add(frames[Number(tab)]!.shown.document)
    // The inspector must not explain a field that is hidden. A comparison shows it in its own tree.
    if (hasTree && findSelected() !== Number(tab)) selectionStore.getState().clear()
    onCurrent?.(Number(tab))
  }
  const tabs = frames.map(({ name, mismatches, verdict: { level, shortTitle } }, index) => ({
    id: String(index),
    title: name,
    errorLabel: shortTitle,
    mark: level !== 'ok' && ((isBoth && !mismatches) || (!isBoth && index !== current)) ? level : undefined,
  }))
  // In Both, show the other side's verdict if that has a problem and this side has none.
  const other = frames.find(({ verdict }) => verdict.level !== 'ok') ?? frames.find(({ verdict }) => verdict.isCalm)
  const judged = (isBoth && frame.verdict.level === 'ok' && other) || frame
  const request = frames.find(({ shown }) => shown.document === send?.request) ?? frame
  // On a phone, scrolling the frame also scrolls the page's heading away. A scroll caused by a tap does not.
  const isSwiping = useRef(false)
  const hideHeading = ({ target }: UIEvent): void => {
    const isInTree = (target as Element).matches('.tree-part *, .parts > :not(.parts-inside)')
    if (isSwiping.current && isInTree && matchMedia(NARROW).matches) element.current?.scrollIntoView()
  }
  // On a phone the bar has no room for the badge.
  const isBadgeBelow = useMedia(NARROW) && send !== undefined
  const isHydrated = useIsHydrated()
  const mismatchBar = useMismatchBar(frames)
  const mismatched = mismatchBar === 'none' ? frames.find(({ mismatches }) => mismatches) : undefined

  return (
    <div
      ref={element}
      className="frame-pane"
      data-both={isBoth ? (isHydrated ? 'shown' : 'prerendered') : undefined}
      data-mode={state.mode}
      data-text={showsText}
      onWheel={() => (isSwiping.current = true)}
      onTouchMove={() => (isSwiping.current = true)}
      onPointerDown={() => (isSwiping.current = false)}
      onScrollCapture={hideHeading}
    >
      <ShownBytesProvider value={frame.shown}>
        <div className="pane-bar">
          <div className="pane-views">
            {hasTabs && (
              <Tabs
                className="pane-tabs"
                label="Side"
                panel="side-panel"
                tabs={canShowBoth ? [...tabs, { id: 'both', title: 'Both' }] : tabs}
                value={isBoth ? 'both' : String(current)}
                onChange={showTab}
              />
            )}
            {hasTree && (
              <Segmented
                label="View"
                options={props.renderSchema ? VIEWS_WITH_SCHEMA : VIEWS}
                value={state.mode}
                onChange={(mode) => view.store.setState({ mode })}
              />
            )}
          </div>
          <VerdictSlot frame={judged} namesFrame={isBoth} mismatched={mismatched} />
          {!isBoth && !isBadgeBelow && frame.badge}
          <PaneTools {...props} frame={frame} isBoth={isBoth} side={current === 0 ? first : second} onBar={showBar} />
          {send && <SendButton {...send} verdict={request.verdict} />}
        </div>
        {send && hasBroker && (
          <Suspense>
            <BrokerBar {...send}>{isBadgeBelow && frame.badge}</BrokerBar>
          </Suspense>
        )}
      </ShownBytesProvider>
      {mismatchBar !== 'none' && <MismatchBar frames={frames} isHeld={mismatchBar === 'held'} />}
      <div
        id="side-panel"
        className="panes"
        role={hasTabs ? 'tabpanel' : 'group'}
        aria-label={isBoth ? 'Both' : frame.name}
      >
        {frames.flatMap((one, index) => [
          index > 0 && split && <Splitter key={`after ${idOf(0)}`} {...split} orientation="vertical" />,
          <FrameSide
            key={idOf(index)}
            ref={index === 0 ? first : second}
            frame={one}
            isCurrent={index === current}
            isBoth={isBoth}
            isEveryField={isEveryField}
            showsFields={hasTree && state.mode === 'fields'}
            showsText={showsText}
            hasTree={hasTree}
            schema={state.mode === 'schema' ? props.renderSchema?.(index) : undefined}
            onFocus={() => findSelected() < 0 && onCurrent?.(index)}
          />,
        ])}
      </div>
    </div>
  )
}
