/**
 * How a pane shows its frames. Tab and tree are chosen once, on arrival: by the URL, else by the visitor's last choice.
 * Without a choice, a pane shows one frame with the compact tree. A small API shows both frames if the window has room
 * for their full trees, and every field unless Both is shown without that room.
 */
import { useStore } from 'zustand'
import { createStore, type StoreApi } from 'zustand/vanilla'
import { readPreference, writePreference } from '../../ui/preferences.ts'
import { useIsHydrated } from '../../ui/use-is-hydrated.ts'
import { ONE_SIDE, useMedia } from '../../ui/use-media.ts'

/** The window in which two trees with every field show their bodies. frame-pane.css has the opposite query. */
const FITS_FULL_TREES = '(min-width: 1440px) and (min-height: 1100px)'
const FITS_COMPACT_TREES = '(min-width: 1280px)'

/** The build has no window, and renders Both. */
const windowMatches = (query: string): boolean => typeof matchMedia === 'undefined' || matchMedia(query).matches

/** Fields replaces grid and tree, and the schema only the grid. */
export type PaneMode = 'grid' | 'fields' | 'schema'

export interface PaneViewState {
  readonly isBoth: boolean
  /** Undefined for a small API without a choice; see `useIsEveryField`. */
  readonly isEveryField: boolean | undefined
  readonly mode: PaneMode
  /** Whether the grids have their text column; undefined leaves that to the room that they have. */
  readonly showsText: boolean | undefined
}

/** The view settings that a URL or the visitor has chosen explicitly. */
export type ViewChoice = Partial<Pick<PaneViewState, 'isBoth' | 'isEveryField' | 'mode'>>

/** The visitor's stored choices. public/before-paint.js reads them too. */
export function readStoredView(): ViewChoice {
  const [tab, tree] = [readPreference('tab'), readPreference('tree')]
  return { ...(tab !== null && { isBoth: tab === 'both' }), ...(tree !== null && { isEveryField: tree === 'every' }) }
}

export const useCanShowBoth = (frameCount: number): boolean => !useMedia(ONE_SIDE) && frameCount > 1

/** Whether two frames are side by side: Both is chosen, and there is room for it. */
export const useIsBoth = ({ store }: PaneView, frameCount: number): boolean =>
  [useCanShowBoth(frameCount), useStore(store, ({ isBoth }) => isBoth)].every(Boolean)

/** Whether the trees show every field. `isBoth` says whether two are side by side. */
export function useIsEveryField({ store }: PaneView, isBoth: boolean): boolean {
  const [hasRoom, isHydrated] = [useMedia(FITS_FULL_TREES), useIsHydrated()]
  // The prerendered HTML is that of a window with room.
  const isCramped = isBoth && isHydrated && !hasRoom
  return useStore(store, ({ isEveryField }) => isEveryField) ?? !isCramped
}

export class PaneView {
  readonly store: StoreApi<PaneViewState>
  #choice: ViewChoice
  /** Whether the M key has switched from Both to one side, so that Escape switches back. */
  #isMaximized = false

  constructor(choice: ViewChoice = {}, isSmall = false) {
    // The store's initial state must equal the prerendered HTML, so the choices are applied after it.
    this.store = createStore<PaneViewState>()(() => ({
      isBoth: isSmall,
      isEveryField: isSmall ? undefined : false,
      mode: 'grid',
      showsText: undefined,
    }))
    this.#choice = { ...readStoredView(), ...choice }
    this.store.setState({ isBoth: isSmall && windowMatches(FITS_FULL_TREES), ...this.#choice })
    const text = readPreference('text.1')
    if (text !== null) this.store.setState({ showsText: text === 'shown' })
  }

  /** A pasted pair opens in Both if that fits, whatever was chosen for other frames. */
  preferBoth(isPreferred: boolean): void {
    this.store.setState({ isBoth: (isPreferred && windowMatches(FITS_COMPACT_TREES)) || this.#choice.isBoth === true })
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

  chooseText(showsText: boolean): void {
    writePreference('text.1', showsText ? 'shown' : 'hidden')
    this.store.setState({ showsText })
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
