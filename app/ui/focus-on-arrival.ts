/** Focuses where a page opens. The page can load late, so a field in which the user types by then keeps the focus. */
export function focusOnArrival(target: HTMLElement | null): void {
  if (!document.activeElement?.matches('input, textarea')) target?.focus({ preventScroll: true })
}
