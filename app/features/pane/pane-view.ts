/**
 * How a pane shows its frames. Tab and tree are chosen when frames are loaded, never during an edit: by the URL, else by
 * the visitor's last choice. Without a choice, a pane shows one frame with the compact tree, or else an overview: both
 * frames with every field, which only the editor asks for.
 */
import { createStore, type StoreApi } from 'zustand/vanilla'
import { readPreference, writePreference } from '../../ui/preferences.ts'

/** The width of the window from which an overview opens in Both. */
const MIN_OVERVIEW_WIDTH = 1280

const isWide = (): boolean =>
  typeof matchMedia === 'undefined' || matchMedia(`(min-width: ${MIN_OVERVIEW_WIDTH}px)`).matches

export interface PaneViewState {
  readonly isBoth: boolean
  readonly isEveryField: boolean
  /** Whether the Fields view replaces grid and tree. */
  readonly showsFields: boolean
  /** Whether the grids have their text column; undefined leaves that to the room that they have. */
  readonly showsText: boolean | undefined
}

/** The view settings that a URL or the visitor has chosen explicitly. */
export type ViewChoice = Partial<Pick<PaneViewState, 'isBoth' | 'isEveryField' | 'showsFields'>>

/** The visitor's stored choices. public/before-paint.js reads them too. */
export function readStoredView(): ViewChoice {
  const [tab, tree] = [readPreference('tab'), readPreference('tree')]
  return { ...(tab !== null && { isBoth: tab === 'both' }), ...(tree !== null && { isEveryField: tree === 'every' }) }
}

export class PaneView {
  readonly store: StoreApi<PaneViewState>
  #choice: ViewChoice
  /** Whether the M key has switched from Both to one side, so that Escape switches back. */
  #isMaximized = false

  constructor(choice: ViewChoice = {}, isOverview = false) {
    // The store's initial state must equal the prerendered HTML, so the choices are applied after it.
    this.store = createStore<PaneViewState>()(() => ({
      isBoth: isOverview,
      isEveryField: isOverview,
      showsFields: false,
      showsText: undefined,
    }))
    this.#choice = { ...readStoredView(), ...choice }
    this.store.setState(this.#choice)
    this.setOverview(isOverview)
  }

  /** Sets the tab and the tree for newly loaded frames, unless the URL or the visitor has chosen them. */
  setOverview(isOverview: boolean): void {
    const { isBoth = isOverview && isWide(), isEveryField = isOverview } = this.#choice
    this.store.setState({ isBoth, isEveryField })
  }

  /** A pasted pair opens in Both if that fits, whatever was chosen for other frames. */
  preferBoth(isPreferred: boolean): void {
    this.store.setState({ isBoth: (isPreferred && isWide()) || this.#choice.isBoth === true })
  }

  /** Returns to the compact tree, unless every field was chosen. The tab stays. */
  resetTree(): void {
    this.store.setState({ isEveryField: this.#choice.isEveryField ?? false })
  }

  hasChosenTab(): boolean {
    return this.#choice.isBoth !== undefined
  }

  /** Records the visitor's choice between Both and one side. */
  chooseBoth(isBoth: boolean, isRemembered = true): void {
    this.#isMaximized = false
    if (isBoth === this.store.getState().isBoth) return
    if (isRemembered) writePreference('tab', isBoth ? 'both' : 'one')
    this.#choose({ isBoth })
  }

  chooseEveryField(isEveryField: boolean): void {
    writePreference('tree', isEveryField ? 'every' : 'compact')
    this.#choose({ isEveryField })
  }

  /** Switches between one side and Both, for the M key. The choice is not stored. */
  toggleBoth(): void {
    const { isBoth } = this.store.getState()
    this.#isMaximized = isBoth
    this.#choose({ isBoth: !isBoth })
  }

  restoreBoth(): void {
    if (this.#isMaximized) this.toggleBoth()
  }

  #choose(choice: ViewChoice): void {
    this.#choice = { ...this.#choice, ...choice }
    this.store.setState(choice)
  }
}
