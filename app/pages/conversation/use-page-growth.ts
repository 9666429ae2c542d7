/**
 * Lets the page grow beyond the window if grid and tree would get less than their `min-height`.
 *
 * `min-height: min-content` on the boxes around them would do the same. But the browser then lays out their query
 * containers at two sizes, and each keystroke restyles all rows.
 */
import { useEffect } from 'react'
import { sumOf } from '../../../codec/index.ts'

function measureOuterHeight(element: Element): number {
  const { position, display, marginTop, marginBottom } = getComputedStyle(element)
  if (position === 'absolute' || display === 'none') return 0
  return element.getBoundingClientRect().height + parseFloat(marginTop) + parseFloat(marginBottom)
}

/** From the top of the page to the end of a pane at its lowest. 0 if the pane is hidden or has no minimum. */
function measureNeed(page: Element, pane: Element): number {
  const parts = pane.querySelector('.parts')!
  const { minHeight } = getComputedStyle(parts)
  // A share of the pane needs no room of its own.
  const minimum = minHeight.endsWith('%') ? 0 : parseFloat(minHeight)
  if (!minimum || pane.clientWidth === 0) return 0
  const above = pane.getBoundingClientRect().top - page.getBoundingClientRect().top
  return above + sumOf([...pane.children], (child) => (child === parts ? minimum : measureOuterHeight(child)))
}

function fitPage(page: HTMLElement, panes: readonly Element[]): void {
  const inspector = page.querySelector<HTMLElement>('.inspector-slot')
  const need = Math.max(...panes.map((pane) => measureNeed(page, pane)))
  const before = page.offsetHeight
  page.style.minHeight = need > 0 ? `${Math.ceil(need + (inspector?.offsetHeight ?? 0))}px` : ''
  // The details that More opens would otherwise be below the window.
  if (page.offsetHeight > before && inspector?.matches(':focus-within, :hover'))
    inspector.scrollIntoView({ block: 'nearest' })
}

export function usePageGrowth(): void {
  useEffect(() => {
    const page = document.querySelector<HTMLElement>('.column.is-fixed')
    const holder = page?.querySelector('.panes')
    if (!page || !holder) return undefined
    const listPanes = (): Element[] => [...holder.querySelectorAll(':scope > .pane')]
    let request = 0
    // An observer must not resize what it observes.
    const sizes = new ResizeObserver(() => {
      cancelAnimationFrame(request)
      request = requestAnimationFrame(() => fitPage(page, listPanes()))
    })
    const observe = (): void => {
      sizes.disconnect()
      for (const parent of [holder, ...listPanes()]) {
        children.observe(parent, { childList: true })
        for (const child of parent.children) sizes.observe(child)
      }
    }
    const children = new MutationObserver(observe)
    observe()
    return () => {
      sizes.disconnect()
      children.disconnect()
      cancelAnimationFrame(request)
      page.style.minHeight = ''
    }
  }, [])
}
