// Marks the document before the first paint with what this reader has chosen and what the HTML cannot know; style sheets
// read the marks. The page's own code takes over from there.
;(function () {
  var root = document.documentElement
  try {
    var theme = localStorage.getItem('wirescope.theme')
    if (theme === 'light' || theme === 'dark') root.setAttribute('data-theme', theme)
    if (localStorage.getItem('wirescope.rail') === 'closed') root.setAttribute('data-rail', 'closed')
    new URLSearchParams(localStorage.getItem('wirescope.splits.1') || '').forEach((length, name) =>
      root.style.setProperty('--split-' + name, length),
    )
  } catch {
    // Storage can be forbidden; then the system decides.
  }
  // On a slow connection the fonts (69 kB) would delay the first edit, so they wait until the scripts have run.
  var page = performance.getEntriesByType('navigation')[0]
  if (page && performance.now() - page.responseStart > 200) {
    root.setAttribute('data-defer-fonts', '')
    document.addEventListener('DOMContentLoaded', () => root.removeAttribute('data-defer-fonts'))
  } else document.querySelectorAll('link[as="font"]').forEach((link) => (link.rel = 'preload'))
  // The page's code repeats the last click that came before it, and the keys that no field took. Escape can be meant
  // for what was clicked.
  document.pressed = []
  document.onclick = (event) => (document.clicked = event)
  document.onkeydown = (event) =>
    (event.target === document.body || event.key === 'Escape') && document.pressed.push(event)
  // The address names something else than the HTML shows: another version, edited bytes, pasted ones, a frame without the site.
  var version = /[?&]v=([^&]*)/.exec(location.search)
  var embed = /[?&]embed\b/.test(location.search)
  if (embed) root.setAttribute('data-embed', '')
  if (
    embed ||
    location.hash.length > 1 ||
    /[?&](paste|capture|live|serve|document|values)\b/.test(location.search) ||
    (version && version[1] !== root.getAttribute('data-version'))
  )
    root.setAttribute('data-other', '')
})()
