/** The right end of the pane's bar: Undo, Redo, the page's own tools, Copy and "…". They act on the current frame. */
import { Suspense, useState } from 'react'
import { useStore } from 'zustand'
import { documentHasSecrets } from '../../document/secret-content.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { IconButton } from '../../ui/button.tsx'
import { type LazyPart, lazyPart } from '../../ui/lazy-part.tsx'
import type { MenuItem } from '../../ui/menu-content.tsx'
import { Menu, MenuContent, type MenuLabels } from '../../ui/menu.tsx'
import { announce } from '../../ui/messages.ts'
import { PendingOverlay } from '../../ui/overlay.ts'
import { useView, viewStore } from '../../ui/view-store.ts'
import { PRESENTED_FRAMES, writePresent } from '../../routing/router.ts'
import { type PaneToolsProps, ToolsContext } from './tools-context.ts'

const FrameRecords = lazyPart(
  async () => (await import('../records/frame-records.tsx')).FrameRecords,
  'The table of records',
  'message',
)

/** An open menu of the bar. Its items load beside the code that draws them. */
const lazyMenu = (name: 'OpenCopyMenu' | 'MoreMenu'): LazyPart<MenuLabels> =>
  lazyPart(
    async () => (await Promise.all([import('./pane-menus.tsx'), MenuContent.preload()]))[0][name],
    'The menu',
    'message',
  )

const OpenCopyMenu = lazyMenu('OpenCopyMenu')
const MoreMenu = lazyMenu('MoreMenu')
export const PANE_MENUS = [OpenCopyMenu, MoreMenu]

export function PaneTools(props: PaneToolsProps) {
  const { shown, name, partner } = props.frame
  const { document } = shown
  const { history } = document
  const { canUndo, canRedo } = useStore(history.store)
  const hasSecrets = useDocument(document, documentHasSecrets)
  const secretsShown = useView((view) => view.secretsShown)
  const showSecrets = useView((view) => view.showSecrets)
  const [showsRecords, showRecords] = useState(false)
  const closeRecords = (): void => showRecords(false)
  const subject = name.length > 1 ? `the ${name.toLowerCase()}` : name
  return (
    <div className="pane-tools" role="group" aria-label="Edits">
      {hasSecrets && (
        <button
          type="button"
          className="menu-button"
          aria-pressed={secretsShown}
          onClick={() => showSecrets(!secretsShown)}
        >
          {secretsShown ? 'Hide secrets' : 'Show secrets'}
        </button>
      )}
      <IconButton
        icon="undo"
        label="Undo"
        className="pane-undo"
        disabled={!canUndo}
        onClick={() => history.undo() && announce('Undone')}
      />
      <IconButton icon="redo" label="Redo" disabled={!canRedo} onClick={() => history.redo() && announce('Redone')} />
      <span className="pane-rule" />
      {props.tools}
      <ToolsContext value={{ ...props, onRecords: () => showRecords(true) }}>
        <Menu label="Copy" name={`Copy ${subject} as`} Open={OpenCopyMenu} />
        <Menu label="" name="More actions" icon="more" className="pane-more" Open={MoreMenu} />
      </ToolsContext>
      {showsRecords && (
        <Suspense fallback={<PendingOverlay onLeave={closeRecords} />}>
          <FrameRecords document={document} partner={partner} onClose={closeRecords} />
        </Suspense>
      )}
    </div>
  )
}

/**
 * The menu item Present, for pages with the share dialog, of which it is a mode. `frame` is an index into the pane's
 * frames.
 */
export const createPresentItem = (frame: number): MenuItem => ({
  label: 'Present',
  hint: 'full screen',
  movesFocus: true,
  onSelect: () => {
    writePresent(PRESENTED_FRAMES[frame] ?? '')
    viewStore.getState().openDialog('share')
  },
})
