/**
 * The token of `wirescope tap` or `serve`. The URL that the CLI prints has it in the fragment. It leaves the address at once, so
 * that nobody copies it along, and stays in this tab for a reload.
 */

const KEY = 'wirescope.tap'
let known = ''

export function tapSecret(): string {
  const found = new URLSearchParams(location.hash.slice(1)).get('secret')
  try {
    if (found !== null) sessionStorage.setItem(KEY, found)
    known = found ?? sessionStorage.getItem(KEY) ?? known
  } catch {
    // Forbidden: the secret lasts until the page is loaded again.
    known = found ?? known
  }
  if (found !== null) history.replaceState(history.state, '', location.pathname + location.search)
  return known
}
