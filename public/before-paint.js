// Runs before the first paint. It sets attributes on <html> for what the prerendered HTML cannot know, the user's
// stored preferences and the URL, and style sheets read them. It also records clicks and keys until the page is
// hydrated, and guards against the middle button's paste.
;(function () {
  // 404.html requests this file at several depths, and at the root of a host, more than one of them exists.
  if (document.stopRecording) return
  var root = document.documentElement
  // Only the page of an API has this attribute: whether its HTML shows Both with every field.
  var small = root.getAttribute('data-small')
  var hasOtherView = false
  try {
    var theme = localStorage.getItem('wirescope.theme')
    if (theme === 'light' || theme === 'dark') root.setAttribute('data-theme', theme)
    var sidebar = localStorage.getItem('wirescope.rail')
    if (sidebar) root.setAttribute('data-sidebar', sidebar)
    new URLSearchParams(localStorage.getItem('wirescope.splits.1') || '').forEach((length, name) =>
      root.style.setProperty('--split-' + name, length),
    )
    hasOtherView = [
      ['tab', small === 'true' ? 'one' : 'both'],
      ['tree', small === 'true' ? 'compact' : 'every'],
      ['arrays', small === 'true' ? '' : 'rows'],
      ['descriptions', 'truncate'],
      ['text.1', 'shown'],
      ['text.1', 'hidden'],
    ].some(([key, value]) => localStorage.getItem('wirescope.' + key) === value)
  } catch {
    // Storage can be forbidden; then the system decides.
  }
  // Browsers load neither the scripts nor the styles of a page that is opened as a file.
  if (location.protocol === 'file:') {
    document.addEventListener('DOMContentLoaded', () => {
      var line = document.createElement('p')
      line.setAttribute('role', 'alert')
      line.style.cssText = 'padding: 12px; border: 2px solid; font: 16px/1.4 system-ui, sans-serif'
      line.textContent =
        'Wirescope needs a web server. Run "python3 -m http.server" in the top folder of the site, then open http://localhost:8000/.'
      document.body.prepend(line)
    })
    return
  }
  // On a slow connection the fonts (69 kB) would delay the first edit, so they wait until the scripts have run.
  // Both are swapped in together, because each swap lays the page out again.
  var page = performance.getEntriesByType('navigation')[0]
  if (page && performance.now() - page.responseStart > 200) {
    root.setAttribute('data-defer-fonts', '')
    document.addEventListener('DOMContentLoaded', () =>
      Promise.allSettled(
        ['Source Sans 3 Variable', 'JetBrains Mono Variable'].map((name) => document.fonts.load(`1em "${name}"`)),
      ).then(() => root.removeAttribute('data-defer-fonts')),
    )
  } else document.querySelectorAll('link[as="font"]').forEach((link) => (link.rel = 'preload'))
  ignoreMiddlePaste()
  document.stopRecording = recordInput()
  // `data-other` marks a URL that does not match the HTML: another version, edited or pasted bytes, or an embed.
  var version = /[?&]v=([^&]*)/.exec(location.search)
  var embed = /[?&]embed\b/.test(location.search)
  if (embed) root.setAttribute('data-embed', '')
  var hasData = /^#(\d+\.|[\w-]+=)|&schemas=/.test(location.hash) || /\/compare\/[^#]*#./.test(location.href)
  // Any other fragment is an anchor. The browser would scroll to it only after the scripts have run.
  if (location.hash && !hasData)
    document.addEventListener(
      'readystatechange',
      () => document.getElementById(location.hash.slice(1))?.scrollIntoView(),
      { once: true },
    )
  if (
    embed ||
    hasData ||
    // A reload of the decoder restores its paste.
    (/\/decode\/$/.test(location.pathname) && history.state?.document) ||
    (small && (hasOtherView || /[?&](side|at|tab|tree|view)=/.test(location.search))) ||
    /[?&](paste|capture|live|serve|document|values)\b/.test(location.search) ||
    (version && version[1] !== root.getAttribute('data-version'))
  )
    root.setAttribute('data-other', '')

  function isTextField(target) {
    return target.matches?.('input, textarea')
  }

  // On Linux, a middle click anywhere pastes the selected text. Only a text field under the pointer may take it.
  // This listener is the first, so it also guards embeds and the recording.
  function ignoreMiddlePaste() {
    var clicked = null
    function note(event) {
      clicked = event.button === 1 ? event.target : null
      // The paste comes in the same task. A later one is from the browser's menu.
      if (clicked) setTimeout(() => (clicked = null))
    }
    function onPaste(event) {
      var isAimed = clicked === event.target && isTextField(clicked)
      if (!clicked || isAimed || !event.isTrusted) return
      event.preventDefault()
      event.stopImmediatePropagation()
    }
    for (var type of ['pointerdown', 'pointerup', 'mouseup', 'keydown']) addEventListener(type, note, true)
    addEventListener('paste', onPaste, true)
  }

  // Records clicks, keys, pastes, drops and the elements that got the focus in between, and shows that it did. The result ends the
  // recording and returns it; app/ui/input-buffer.ts replays it.
  function recordInput() {
    var recorded = []
    var focused = null
    // Whether a click, and not Tab, gave `focused` the focus. The keys are then meant for what the click opens.
    var isClicked = false
    var typed = ''
    // After a caret key, a shortcut or a paste, `typed` is not the text that will result.
    var isTypedKnown = true
    var mark

    function noteFocus() {
      if (document.activeElement === focused) return
      focused = document.activeElement
      isClicked = false
      recorded.push(focused)
    }
    function record(event) {
      // React must not see it twice.
      event.stopImmediatePropagation()
      recorded.push(event.type === 'click' ? { event, path: event.composedPath() } : event)
    }
    function showTaken() {
      root.setAttribute('data-early-input', isTypedKnown && typed ? ': ' + typed.slice(-40) : '')
    }

    function onClick(event) {
      // The browser handles these itself.
      if (event.target.closest('a[href], summary, label, input, textarea, select')) return
      // Whoever clicks again because nothing has happened means one click.
      var isRepeated = recorded.at(-1)?.event?.target === event.target
      if (isRepeated) recorded.pop()
      record(event)
      if (isRepeated) return
      focused = document.activeElement
      isClicked = true
      typed = ''
      isTypedKnown = true
      mark?.cancel()
      if (!event.target.closest('button, [tabindex="0"]')) return
      // An animation leaves the HTML as React expects it. A cursor for the whole page would restyle every element.
      mark = (event.target.closest('button, [role=treeitem]') ?? event.target).animate(
        { outline: '2px dashed var(--ink)', outlineOffset: '-2px', cursor: 'progress' },
        { fill: 'forwards' },
      )
      showTaken()
    }

    function onKeyDown(event) {
      var { key, target } = event
      var isEditor = target.matches('[role=tree], [role=grid]')
      var isClickedButton = isClicked && target === focused && target.matches('button')
      var isShortcut = event.ctrlKey || event.metaKey || event.altKey || /^F\d/.test(key)
      if (isForBrowser(event, isEditor || isClickedButton)) return
      noteFocus()
      record(event)
      if (isShortcut || /^(Arrow|Home|End|Delete|Tab)/.test(key)) isTypedKnown &&= !typed
      if (isShortcut) return
      if (isEditor || isClickedButton) event.preventDefault()
      if (key === 'Backspace') typed = typed.slice(0, -1)
      else if (key.length === 1) typed += key
      if (typed.trim() || isEditor) showTaken()
    }

    function onPaste(event) {
      isTypedKnown = false
      showTaken()
      if (isTextField(event.target)) return
      // The event's own data is emptied once it has been dispatched.
      var data = new DataTransfer()
      data.setData('text/plain', event.clipboardData.getData('text/plain'))
      for (var file of event.clipboardData.files) data.items.add(file)
      event.stopImmediatePropagation()
      noteFocus()
      recorded.push(data)
    }

    // Otherwise the browser would open or download what is dropped.
    function onDrag(event) {
      var { types, files, items } = event.dataTransfer
      var isForPage = types.includes('Files') || (types.includes('text/plain') && !isTextField(event.target))
      if (!isForPage || embed) return
      event.preventDefault()
      if (event.type !== 'drop') return
      event.stopImmediatePropagation()
      // The event's own data is emptied too, and a new DataTransfer cannot hold a folder.
      var text = event.dataTransfer.getData('text/plain')
      var entries = [...items].map((item) => item.webkitGetAsEntry())
      var dropped = {
        files: [...files],
        items: entries.map((entry) => ({ webkitGetAsEntry: () => entry })),
        getData: () => text,
      }
      noteFocus()
      recorded.push({ dropped, path: event.composedPath() })
      isTypedKnown = false
      showTaken()
    }

    function isForBrowser({ key, target }, mayOpenValue) {
      if (target.matches('input')) return key !== 'Escape' && key !== 'Enter'
      if (target.matches('textarea, select')) return key !== 'Escape'
      // After typing, Tab goes to the next value.
      if (key === 'Tab') return !(mayOpenValue && typed)
      // These cause a click.
      if (key === 'Enter' || key === ' ') return !mayOpenValue && target.matches('a, button, summary')
      return false
    }

    var listeners = Object.entries({
      click: onClick,
      keydown: onKeyDown,
      paste: onPaste,
      dragover: onDrag,
      drop: onDrag,
    })
    for (var [type, listener] of listeners) addEventListener(type, listener, true)
    return () => {
      for (var [type, listener] of listeners) removeEventListener(type, listener, true)
      mark?.cancel()
      root.removeAttribute('data-early-input')
      // An element that hydration has replaced, as it does the search field, has only passed the focus on.
      if (recorded.length > 0 && focused.isConnected) noteFocus()
      return recorded.splice(0)
    }
  }
})()
