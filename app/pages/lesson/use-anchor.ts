/** The anchor of a lesson's URL: an exchange, and perhaps a field of one of its frames. */
import { useEffect, useRef, useState } from 'react'
import type { Side } from '../../../codec/index.ts'
import { currentUrl } from '../../routing/browser-history.ts'
import { replacePageUrl, type Visit } from '../../routing/router.ts'

/** `#produce/request/body.Acks` in a URL. */
export interface LessonAnchor {
  readonly id: string
  readonly side?: Side
  readonly path?: string
}

const formatAnchor = ({ id, side, path }: LessonAnchor): string =>
  [id, side, path].filter((part) => part !== undefined).join('/')

function parseAnchor(hash: string): LessonAnchor | null {
  // Some programs percent-encode brackets. No other character of an anchor needs encoding.
  const text = hash.replaceAll(/%5b/gi, '[').replaceAll(/%5d/gi, ']')
  const [, id, side, path] = /^#([\w-]+)(?:\/(request|response)\/([\w.[\]-]+))?$/.exec(text) ?? []
  return id === undefined ? null : { id, side: side as Side | undefined, path }
}

/** Scrolls to the selected field inside the element with this id, or else to the element itself. */
function scrollToAnchor(id: string): void {
  const element = document.getElementById(id)
  const field = element?.querySelector('.field.is-active')
  if (field) field.scrollIntoView({ block: 'center' })
  else element?.scrollIntoView()
}

/** The anchor, and a setter that also updates the URL. It is null at first, as in the prerendered HTML. */
export function useAnchor(visit: Visit): readonly [LessonAnchor | null, (anchor: LessonAnchor | null) => void] {
  const [anchor, setAnchor] = useState<LessonAnchor | null>(null)
  const pendingScroll = useRef<LessonAnchor | null>(null)
  // Scroll only after the anchor's exchange has been rendered open.
  useEffect(() => {
    if (!anchor || anchor !== pendingScroll.current) return
    scrollToAnchor(anchor.id)
    pendingScroll.current = null
  }, [anchor])
  useEffect(() => {
    const follow = (): void => {
      const next = parseAnchor(currentUrl().hash)
      setAnchor(next)
      pendingScroll.current = next
    }
    follow()
    // The prerendered page has been scrolled to its anchor before the scripts ran, and the reader may have moved on since.
    const wasFollowed = visit.id === 0 && scrollY > 0 && pendingScroll.current?.path === undefined
    if (wasFollowed) pendingScroll.current = null
    addEventListener('hashchange', follow)
    return () => removeEventListener('hashchange', follow)
  }, [visit.id])
  return [
    anchor,
    (next) => {
      setAnchor(next)
      replacePageUrl(visit, currentUrl().search, next ? formatAnchor(next) : '')
    },
  ]
}
