/** The open menus of the pane's bar: Copy and "…". They load with the first touch of their buttons. */
import { useContext, useState } from 'react'
import { flushSync } from 'react-dom'
import STORY_LINKS from 'virtual:story-links'
import { useStore } from 'zustand'
import { getApi } from '../../../codec/index.ts'
import { useBroker } from '../../document/broker-store.ts'
import { documentHasSecrets } from '../../document/secret-content.ts'
import { useSelection } from '../../document/selection.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { sourceWithNames } from '../../document/topic-names.ts'
import { useCompareItems } from '../compare/compare-menu.tsx'
import { sendOrExplain } from '../send/send-button.tsx'
import type { MenuGroup, MenuItem } from '../../ui/menu-content.tsx'
import { MenuContent, type MenuLabels } from '../../ui/menu.tsx'
import { announce } from '../../ui/messages.ts'
import { NARROW, useMedia } from '../../ui/use-media.ts'
import { useView } from '../../ui/view-store.ts'
import { useCommentChoice } from '../../viewer/copy/comment-choice.ts'
import { CopyMenu, labelWithSize, listCopyItems } from '../../viewer/copy/copy-menu.tsx'
import { findFirstPart, listParts } from '../../viewer/copy/list-parts.ts'
import type { SideHandle } from './frame-side.tsx'
import { type PaneMode, useIsEveryField } from './pane-view.ts'
import { ToolsContext } from './tools-context.ts'

/** What can be copied of the frames in view, and the part to begin with. */
function useParts() {
  const { frames, frame, isBoth } = useContext(ToolsContext)!
  const { document } = frame.shown
  // The menu stays mounted while it is closed.
  useDocument(frames[0]!.shown.document, (state) => state)
  useDocument(frames.at(-1)!.shown.document, (state) => state)
  useSelection(({ selected, range }) => range ?? selected)
  const parts = listParts((isBoth ? frames : [frame]).map(({ shown }) => shown))
  return { parts, first: findFirstPart(parts, 'copy', document)! }
}

export const OpenCopyMenu = (labels: MenuLabels) => <CopyMenu {...labels} {...useParts()} />

const useNoItems = (): readonly MenuItem[] => []

const isItem = (item: MenuItem | false | undefined): item is MenuItem => Boolean(item)

const groupOf = (...items: (MenuItem | false | undefined)[]): MenuGroup => ({ items: items.filter(isItem) })

/** Whether the trees have no descriptions, as in a narrow Both or beside a list. The style sheet decides this. */
function hidesDescriptions(): boolean {
  const headings = [...document.querySelectorAll('.tree-head .row-description')]
  return headings.length > 0 && headings.every((heading) => getComputedStyle(heading).display === 'none')
}

/** The "…" menu. On a phone it also has the tools that the bar has no room for. */
export function MoreMenu(labels: MenuLabels) {
  const tools = useContext(ToolsContext)!
  const { frame, side, view, send, renderSchema, hasTree = true, usePageItems = useNoItems } = tools
  const { document } = frame.shown
  const state = useDocument(document, (now) => now)
  const { canRedo } = useStore(document.history.store)
  const { mode, showsText } = useStore(view.store)
  const isEveryField = useIsEveryField(view, tools.isBoth)
  const settings = useView((now) => now)
  const hasBroker = useBroker(({ isEnabled }) => isEnabled)
  const isPhone = useMedia(NARROW)
  const pageItems = usePageItems(isPhone)
  const compare = useCompareItems(
    sourceWithNames(document),
    frame.findOriginal?.() ?? document.original,
    tools.listPeers?.() ?? [],
  )
  const { parts, first } = useParts()
  const commentChoice = useCommentChoice()
  const otherParts = parts
    .filter((one) => one !== first)
    .map((one) => ({ label: labelWithSize(one), groups: listCopyItems(one, commentChoice) }))
  // The grid's state is read when the menu opens, because the style sheet and the selection can change it too.
  const [grid, setGrid] = useState(readGrid)
  function readGrid() {
    return {
      hasText: side.current?.hasText() ?? false,
      isDecompressed: side.current?.isDecompressed() ?? false,
      hidesDescriptions: hidesDescriptions(),
    }
  }
  const hasText = showsText ?? grid.hasText
  const hasBatches = state.layout.tape.shapes.some(({ role }) => role === 'batch')
  const storyHref = STORY_LINKS[getApi(state.spec.apiKey ?? -1)?.name ?? '']
  /** These wrappers show the grid or the tree before they run a command that needs it. */
  const inMode = (wanted: PaneMode) => (run: (handle: SideHandle) => void) => (): void => {
    flushSync(() => view.store.setState({ mode: wanted }))
    if (side.current) run(side.current)
  }
  const inGrid = inMode('grid')
  const inTree = inMode(mode === 'schema' ? mode : 'grid')
  const modeItem = (label: string, own: PaneMode): MenuItem => ({
    label,
    checked: mode === own,
    onSelect: () => view.store.setState({ mode: mode === own ? 'grid' : own }),
  })

  const groups: MenuGroup[] = [
    groupOf(
      send &&
        (isPhone || !hasBroker) && {
          label: hasBroker ? 'Send' : 'Send…',
          keys: 'Ctrl Enter',
          movesFocus: true,
          onSelect: () => sendOrExplain(send.onSend),
        },
      isPhone && { label: 'Redo', disabled: !canRedo, onSelect: () => document.redo() && announce('Redone') },
      ...pageItems,
      isPhone && {
        label: first.kind === 'frame' ? 'Copy' : `Copy ${labelWithSize(first)}`,
        groups: listCopyItems(first, commentChoice),
      },
      isPhone && otherParts.length > 0 && { label: 'Copy a part', groups: [{ items: otherParts }] },
    ),
    groupOf(
      { label: 'Find in the frame', keys: 'Ctrl F', movesFocus: true, onSelect: () => tools.onBar('find') },
      { label: 'Go to offset', hint: 'decimal or hex', movesFocus: true, onSelect: () => tools.onBar('go') },
      ...compare,
      hasBatches && { label: 'Record table', movesFocus: true, onSelect: tools.onRecords },
      storyHref !== undefined && { label: 'See it in a story', href: storyHref },
    ),
    {
      title: 'Show',
      ...groupOf(
        isPhone && hasTree && modeItem('Fields', 'fields'),
        isPhone && renderSchema && modeItem('Schema', 'schema'),
        (hasTree || tools.hasOwnTree) && {
          label: 'Every field',
          hint: 'with offsets and sizes',
          checked: isEveryField,
          onSelect: inTree(() => view.chooseEveryField(!isEveryField)),
        },
        hasTree && {
          label: 'Arrays as tables',
          checked: settings.showsTables,
          onSelect: () => settings.showTables(!settings.showsTables),
        },
        hasTree && {
          label: 'Whole descriptions',
          checked: settings.wrapsDescriptions,
          disabled: grid.hidesDescriptions,
          onSelect: () => settings.wrapDescriptions(!settings.wrapsDescriptions),
        },
        {
          label: 'Text beside the bytes',
          checked: hasText,
          onSelect: () => view.chooseText(!hasText),
        },
        {
          label: 'Decompressed bytes',
          checked: grid.isDecompressed,
          disabled: state.opened.length === 0,
          onSelect: inGrid((one) => one.showDecompressed(!grid.isDecompressed)),
        },
        isPhone &&
          documentHasSecrets(state) && {
            label: 'Secrets',
            checked: settings.secretsShown,
            onSelect: () => settings.showSecrets(!settings.secretsShown),
          },
      ),
    },
    groupOf(
      hasTree && { label: 'Expand all', onSelect: inTree((one) => one.expandAll(true)) },
      hasTree && { label: 'Collapse all', onSelect: inTree((one) => one.expandAll(false)) },
    ),
  ]
  const refresh = (): void => setGrid(readGrid())
  return (
    <span className="pane-more-menu" onPointerDownCapture={refresh} onKeyDownCapture={refresh}>
      <MenuContent {...labels} groups={groups} />
    </span>
  )
}
