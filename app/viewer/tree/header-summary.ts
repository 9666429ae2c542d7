/** Size and header in one row, which leaves a short tree's room to the body. */
import { useEffectEvent, useLayoutEffect, useState, type RefObject } from 'react'
import { formatValue, type Layout } from '../../../codec/index.ts'

/** `Size 241 · Header v2 · id 7 · "shop-1"`. */
export function summarizeHeader(layout: Layout): string {
  const part = (prefix: string, path: string): string[] => {
    const row = layout.row(path)
    return row < 0 ? [] : [prefix + (layout.isLeaf(row) ? formatValue(layout, row).text : layout.shape(row).type)]
  }
  return [
    part('Size ', 'size'),
    part('Header ', 'header'),
    part('id ', 'header.correlationId'),
    part('', 'header.clientId'),
  ]
    .flat()
    .join(' · ')
}

/**
 * Reports once, when the tree is first visible, whether space is short, so that rows never fold under the pointer. The style
 * sheet decides, because it has to fold the prerendered HTML in the same way. Returns whether it has reported.
 */
export function useShortSpace(tree: RefObject<HTMLElement | null>, onMeasured: (isShort: boolean) => void): boolean {
  const [isMeasured, setMeasured] = useState(false)
  const report = useEffectEvent(onMeasured)
  useLayoutEffect(() => {
    const element = tree.current!
    const observer = new ResizeObserver(() => {
      if (element.clientWidth === 0) return
      observer.disconnect()
      report(getComputedStyle(element).getPropertyValue('--short-space') !== '')
      setMeasured(true)
    })
    observer.observe(element)
    return () => observer.disconnect()
  }, [tree])
  return isMeasured
}
