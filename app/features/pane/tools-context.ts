/** What the pane's bar hands to its menus. */
import { createContext, type RefObject } from 'react'
import type { JudgedFrame } from '../../viewer/diagnosis/use-verdicts.ts'
import type { OpenBar } from '../../viewer/find/open-bar.ts'
import type { FramePaneProps } from './frame-pane.tsx'
import type { SideHandle } from './frame-side.tsx'

export interface PaneToolsProps extends FramePaneProps {
  readonly frame: JudgedFrame
  readonly isBoth: boolean
  readonly side: RefObject<SideHandle | null>
  readonly onBar: (kind: OpenBar['kind']) => void
}

export const ToolsContext = createContext<(PaneToolsProps & { readonly onRecords: () => void }) | null>(null)
