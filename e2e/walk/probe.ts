/** Runs in the page. It reads only what a visitor can see, and finds the points to click. */
import { type Side } from '#sources'

export interface RowState {
  readonly path: string
  /** The text of its value, if one can type there. */
  readonly value: string | undefined
  readonly canAdd: boolean
}

export interface PaneState {
  /** Null if the grid is masked, decompressed or drawn only in part. */
  readonly hex: string | null
  /** What the grid draws, in any case. */
  readonly drawnHex: string
  readonly side: Side
  readonly title: string
  readonly isShown: boolean
  readonly isCurrent: boolean
  readonly rows: readonly RowState[]
}

export interface PageState {
  readonly kind: 'editor' | 'decode' | 'compare' | 'capture' | 'other'
  /** The key of the browser's history entry. */
  readonly entry: string
  /** What the page was opened with: a new id, or the record that a link has named. */
  readonly visit: string
  /** Replacing an edited frame begins another one. */
  readonly document: string | undefined
  /** The last stored state of the document. */
  readonly record: string | undefined
  /** In the editor. */
  readonly api: string | undefined
  readonly version: string | undefined
  readonly fragment: string
  /** On Decode. */
  readonly text: string | undefined
  /** Whether the frames are those of an earlier text. */
  readonly isStale: boolean
  /** Whether the text has the frames with their edits. */
  readonly isTextCurrent: boolean
  /** Whether only this tab has the text, so that another one shows its frames as hex. */
  readonly isTextUnstored: boolean
  /** The texts on Compare. */
  readonly boxes: readonly string[]
  /** The entries of Recent documents. */
  readonly recent: readonly { readonly record: string; readonly text: string }[]
  readonly itemCount: number
  /** Its id. Its index would change when a long list scrolls. */
  readonly selectedItem: string | undefined
  readonly panes: readonly PaneState[]
  /** The names of the enabled buttons. */
  readonly buttons: readonly string[]
  readonly hasMenu: boolean
  readonly hasCodecs: boolean
  /** Why an input was refused. */
  readonly refusal: string
  readonly notice: string
  readonly isStepRefused: boolean
  readonly focus: string
  readonly canGoBack: boolean
  readonly canGoForward: boolean
  readonly isBroken: boolean
}

export interface Target {
  readonly selector: string
  /** The index of the pane that it is in. */
  readonly pane?: number | undefined
  /** A pattern for its accessible name. */
  readonly name?: string
  /** Which of several matches; it wraps around. */
  readonly nth?: number
}

interface Probe {
  /** Resolves when the page is at rest, and has run these modules. */
  settle(modules?: readonly string[]): Promise<PageState>
  /** Scrolls a target into view, and returns a point on it; undefined if there is none, or it is covered. */
  locate(target: Target): Promise<[x: number, y: number] | undefined>
  /** Remembers where a target is. */
  pin(target: Target): void
  /** How far the pinned target has moved down, and whether it has slid aside from the pointer. A row may move to reveal the focus or a new element. */
  measureJump(): { readonly y: number; readonly hasLeftPointer: boolean }
}

declare global {
  var probe: Probe
}

export function installProbe(): void {
  const all = <T extends HTMLElement>(selector: string, parent: ParentNode | null = document): T[] => [
    ...(parent?.querySelectorAll<T>(selector) ?? []),
  ]
  const has = (selector: string): boolean => document.querySelector(selector) !== null
  const textOf = (selector: string, parent: ParentNode = document): string =>
    all(selector, parent)
      .map((one) => one.textContent)
      .join(' ')
  const isVisible = (element: Element): boolean => element.checkVisibility({ visibilityProperty: true })
  const isUsable = (element: Element): boolean =>
    isVisible(element) && !element.matches(':disabled, [aria-disabled=true]')
  const nameOf = (element: Element): string => element.ariaLabel ?? element.textContent.trim()

  /** Add shows the whole new element, which is the last of its array. */
  function findLastAdded(button: Element): HTMLElement | undefined {
    if (!button.matches('.row-add')) return undefined
    const array = button.closest<HTMLElement>('[data-path]')?.dataset['path']
    return all('[data-path]', button.closest('.tree')).findLast(({ dataset }) =>
      dataset['path']?.startsWith(`${array}[`),
    )
  }

  function readRow(row: HTMLElement): RowState {
    const input = row.querySelector<HTMLInputElement>('.editor-input[aria-invalid=false]')
    const value = row.querySelector('.row-value.is-typable > span')?.textContent ?? input?.value
    return { path: row.dataset['path'] ?? '', value, canAdd: row.querySelector('.row-add') !== null }
  }

  function readPane(pane: HTMLElement): PaneState {
    const grid = pane.querySelector('.byte-body')
    const hex = grid ? textOf('.run', grid).replace(/\s/g, '') : ''
    const hasEveryRow = Math.ceil(hex.length / 32) === Number(grid?.ariaRowCount)
    const isFrame = hasEveryRow && /^[\da-f]*$/.test(hex) && !grid?.ariaLabel?.includes('decompressed')
    return {
      hex: isFrame ? hex : null,
      drawnHex: hex,
      side: pane.dataset['side'] as Side,
      title: textOf('.pane-message', pane),
      isShown: isVisible(pane),
      isCurrent: pane.matches('.is-current'),
      rows: all('[role=treeitem][data-path]:not(:has([role=treeitem]))', pane).map(readRow),
    }
  }

  function readKind(): PageState['kind'] {
    if (has('main.api-editor')) return 'editor'
    if (has('main.paste-page')) return 'decode'
    if (has('main.compare')) return 'compare'
    return location.search.includes('capture') ? 'capture' : 'other'
  }

  function read(): PageState {
    const items = all('main [role=listbox]:not(.pane *) [role=option]')
    const focused = document.activeElement!
    const entry = history.state as { document?: string; shown?: { document: string; record?: string } } | null
    return {
      kind: readKind(),
      entry: navigation.currentEntry!.key,
      visit: entry?.document ?? '',
      document: entry?.shown?.document,
      record: entry?.shown?.record,
      api: /api\/(\w+)/.exec(location.pathname)?.[1],
      version: all('main.api-editor .stepper')[0]?.dataset['text'],
      fragment: location.hash,
      text: all<HTMLTextAreaElement>('main.paste-page textarea:not(.editor-input)')[0]?.value,
      isStale: has('main[data-age=stale]'),
      isTextCurrent: has('main[data-age=current]') && !has('.paste-original'),
      isTextUnstored: has('.stored-line'),
      recent: all<HTMLAnchorElement>('.recent li a').map(({ search, textContent }) => ({
        record: new URLSearchParams(search).get('document')!,
        text: textContent,
      })),
      boxes: all<HTMLTextAreaElement>('.compare-input textarea').map(({ value }) => value),
      itemCount: items.length,
      selectedItem: items.find((item) => item.ariaSelected === 'true')?.id,
      panes: all('.pane').map(readPane),
      buttons: all('button:not([role=treeitem] *)').filter(isUsable).map(nameOf),
      hasMenu: has('[role=menu]'),
      hasCodecs: all('select[aria-label^="Compression of"]').some(isVisible),
      refusal: textOf('.editor-message'),
      notice: textOf('.notice p'),
      isStepRefused: document.body.textContent.includes('cannot be converted to v'),
      focus: focused.matches('.editor-input') ? 'value' : (focused.role ?? focused.localName),
      canGoBack: navigation.canGoBack,
      canGoForward: navigation.canGoForward,
      isBroken: has('.broken-page'),
    }
  }

  const isStarting = (): boolean =>
    !has('main h1') || has('html[data-other], .pane.is-current .object-tree[data-hydrated=false]')
  /** A task of the lowest priority runs once React has nothing left to do. */
  const untilIdle = (): Promise<unknown> => scheduler.postTask(() => undefined, { priority: 'background' })
  const nextFrame = (): Promise<unknown> => new Promise(requestAnimationFrame).then(untilIdle)

  function find({ selector, pane, name, nth = 0 }: Target): HTMLElement | undefined {
    const parent = pane === undefined ? document : (all('.pane')[pane] ?? null)
    const isNamed = (element: Element): boolean => name === undefined || new RegExp(name).test(nameOf(element))
    const matches = all(selector, parent).filter((element) => isUsable(element) && isNamed(element))
    return matches[nth % matches.length]
  }

  function findFreePoint(element: HTMLElement): [number, number] | undefined {
    const { left, top, width, height } = element.getBoundingClientRect()
    // A run of the grid is clicked on its first byte.
    const x = left + Math.min(width / 2, element.matches('.run') ? 6 : 40)
    const y = top + Math.min(height / 2, 10)
    return (element.closest('.byte-body') ?? element).contains(document.elementFromPoint(x, y)) ? [x, y] : undefined
  }

  /** The sticky head of a tree covers its first rows, and revealing a row leaves some room around it. */
  const MARGIN = { top: 80, bottom: 40 }
  /** At least a minute. It only ends a walk that hangs. */
  const MAX_FRAMES = 3600
  let pinned: { readonly target: Target; readonly box: DOMRect; readonly view: DOMRect } | undefined

  let pointerX = 0
  addEventListener('pointerdown', ({ clientX }) => (pointerX = clientX), true)

  window.probe = {
    async settle(modules = []) {
      await Promise.all(modules.map((url) => import(url)))
      let previous = ''
      for (let frames = 0; frames < MAX_FRAMES; frames++) {
        await nextFrame()
        while (!clock.isWaiting() && clock.runNextTimer()) {
          previous = ''
          await untilIdle()
        }
        const state = clock.isWaiting() || isStarting() ? undefined : read()
        const current = state ? JSON.stringify(state) : ''
        if (state && current === previous) return state
        previous = current
      }
      throw new Error(`The page does not come to rest (waiting: ${clock.isWaiting()}, starting: ${isStarting()})`)
    },
    async locate(target) {
      const element = find(target)
      if (!element) return undefined
      if (findFreePoint(element)) return findFreePoint(element)
      element.scrollIntoView({ block: 'center' })
      await probe.settle()
      return element.isConnected ? findFreePoint(element) : undefined
    },
    pin(target) {
      const element = find(target)
      const view = element?.closest('.tree-part')?.getBoundingClientRect()
      pinned = element && view && { target, box: element.getBoundingClientRect(), view }
    },
    measureJump() {
      const element = pinned && find(pinned.target)
      if (!pinned || !element) return { y: 0, hasLeftPointer: false }
      const { left, right, top } = element.getBoundingClientRect()
      const y = top - pinned.box.top
      const focused =
        document.activeElement!.closest('[role=treeitem]') ?? all('.pane.is-current .tree .is-selected')[0]
      const focus = (focused ?? element).getBoundingClientRect()
      const view = element.closest('.tree-part')!.getBoundingClientRect()
      const { bottom } = (findLastAdded(element) ?? focused ?? element).getBoundingClientRect()
      const revealsBelow = y < 0 && bottom - y > Math.min(view.bottom, innerHeight) - MARGIN.bottom
      const revealsAbove = y > 0 && focus.top - y < pinned.view.top + MARGIN.top
      const isReveal = revealsBelow || (revealsAbove && view.top === pinned.view.top)
      // The row has to stay where the reveal has left it, also if its editor shrinks again.
      if (isReveal) probe.pin(pinned.target)
      return { y: isReveal ? 0 : Math.round(y), hasLeftPointer: pointerX < left || pointerX > right }
    },
  }
}
