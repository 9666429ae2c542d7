/** The user's view settings: theme, folded groups, the open dialog. They are never part of a link. */
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import { readPreference, writePreference } from './preferences.ts'

export type ThemeChoice = 'system' | 'light' | 'dark'
/** The dialogs that any page can open. */
export type DialogName = 'apis' | 'help' | 'schemas' | 'send' | 'share'

/** Bytes of a document, or of the content of its compressed `row`. */
export interface PicturedBytes {
  readonly document: string
  readonly row: string | undefined
  readonly start: number
  readonly end: number
}

export interface ViewState {
  /** `system` follows the device. */
  readonly theme: ThemeChoice
  /** Whether the list of APIs is pinned beside the page, on screens wide enough for it. Undefined leaves it to the width. */
  readonly sidebarOpen: boolean | undefined
  /** Ids of the groups that are folded in the list of APIs. */
  readonly foldedGroups: readonly string[]
  /** The dialog that is open, or null. */
  readonly dialog: DialogName | null
  /** Set while Share is open for a picture of these bytes. */
  readonly pictured: PicturedBytes | null
  /** How many parts of the page have something for Share in the top bar. */
  readonly sharers: number
  /** Whether passwords and tokens are shown. */
  readonly secretsShown: boolean
  /** Whether the descriptions in trees wrap, instead of ending in an ellipsis. */
  readonly wrapsDescriptions: boolean
  /** Whether the compact tree shows arrays of flat structs as tables. */
  readonly showsTables: boolean
  readonly wrapDescriptions: (wraps: boolean) => void
  readonly showTables: (shown: boolean) => void
  readonly openDialog: (dialog: DialogName | null) => void
  readonly openPicture: (pictured: PicturedBytes) => void
  readonly showSecrets: (shown: boolean) => void
  readonly setTheme: (theme: ThemeChoice) => void
  readonly setSidebarOpen: (open: boolean) => void
  readonly toggleGroup: (id: string) => void
  /** Opens a group because the page inside it is shown; not remembered. */
  readonly unfoldGroup: (id: string) => void
}

// The API groups that start folded. Those that most users need are open.
const FOLDED_AT_FIRST = ['share-groups', 'streams-groups', 'transactions', 'security', 'quorum', 'telemetry', 'retired']

const isTheme = (text: string | null): text is ThemeChoice => text === 'system' || text === 'light' || text === 'dark'

/** The initial state matches the prerendered HTML. The browser's stored preferences are applied after it. */
function createViewStore() {
  const store = createStore<ViewState>()((set, get) => ({
    theme: 'system',
    sidebarOpen: undefined,
    foldedGroups: FOLDED_AT_FIRST,
    dialog: null,
    pictured: null,
    sharers: 0,
    secretsShown: false,
    wrapsDescriptions: true,
    showsTables: true,
    showTables: (showsTables) => {
      writePreference('arrays', showsTables ? 'tables' : 'rows')
      set({ showsTables })
    },
    wrapDescriptions: (wrapsDescriptions) => {
      writePreference('descriptions', wrapsDescriptions ? 'wrap' : 'truncate')
      set({ wrapsDescriptions })
    },
    openDialog: (dialog) => set({ dialog, pictured: null }),
    openPicture: (pictured) => set({ dialog: 'share', pictured }),
    showSecrets: (secretsShown) => set({ secretsShown }),
    setTheme: (theme) => {
      writePreference('theme', theme)
      set({ theme })
      if (theme === 'system') delete document.documentElement.dataset['theme']
      else document.documentElement.dataset['theme'] = theme
    },
    setSidebarOpen: (sidebarOpen) => {
      writePreference('rail', sidebarOpen ? 'open' : 'closed')
      set({ sidebarOpen })
      document.documentElement.dataset['sidebar'] = sidebarOpen ? 'open' : 'closed'
    },
    toggleGroup: (id) => {
      const folded = get().foldedGroups
      const foldedGroups = folded.includes(id) ? folded.filter((other) => other !== id) : [...folded, id]
      writePreference('folded', foldedGroups.join(' '))
      set({ foldedGroups })
    },
    unfoldGroup: (id) => set({ foldedGroups: get().foldedGroups.filter((other) => other !== id) }),
  }))
  const theme = readPreference('theme')
  const sidebar = readPreference('rail')
  const folded = readPreference('folded')
  store.setState({
    ...(isTheme(theme) && { theme }),
    ...(folded !== null && { foldedGroups: folded.split(' ').filter((id) => id !== '') }),
    wrapsDescriptions: readPreference('descriptions') !== 'truncate',
    showsTables: readPreference('arrays') !== 'rows',
    ...(sidebar !== null && { sidebarOpen: sidebar !== 'closed' }),
  })
  return store
}

/** The page's one view store. */
export const viewStore = createViewStore()

/** Subscribes a component to a part of the view store. */
export const useView = <T>(select: (state: ViewState) => T): T => useStore(viewStore, select)
