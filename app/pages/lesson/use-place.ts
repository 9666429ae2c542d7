/** The anchor of a lesson's URL: an exchange, and perhaps a field of one of its frames. */
import { useEffect, useRef, useState } from 'react'
import type { Side } from '../../../codec/index.ts'
import { currentUrl } from '../../routing/browser-history.ts'
import { replaceAddress, type Visit } from '../../routing/router.ts'

/** `#produce/request/body.Acks` in a URL. */
export interface Place {
  readonly id: string
  readonly side?: Side
  readonly path?: string
}

const placeText = ({ id, side, path }: Place): string => [id, side, path].filter((part) => part !== undefined).join('/')

function placeOf(hash: string): Place | null {
  // Some programs percent-encode brackets. No other character of an anchor needs encoding.
  const text = hash.replaceAll(/%5b/gi, '[').replaceAll(/%5d/gi, ']')
  const [, id, side, path] = /^#([\w-]+)(?:\/(request|response)\/([\w.[\]-]+))?$/.exec(text) ?? []
  return id === undefined ? null : { id, side: side as Side | undefined, path }
}

/** Scrolls to the field that is explained in an element, or to the element. */
function show(id: string): void {
  const element = document.getElementById(id)
  const field = element?.querySelector('.field.is-active')
  if (field) field.scrollIntoView({ block: 'center' })
  else element?.scrollIntoView()
}

/** The anchor, and a setter that also updates the URL. It is null at first, as in the prerendered HTML. */
export function usePlace(visit: Visit): readonly [Place | null, (place: Place | null) => void] {
  const [place, setPlace] = useState<Place | null>(null)
  const followed = useRef<Place | null>(null)
  // After its content is drawn.
  useEffect(() => {
    if (followed.current) show(followed.current.id)
    followed.current = null
  }, [place])
  useEffect(() => {
    const follow = (): void => {
      const next = placeOf(currentUrl().hash)
      setPlace(next)
      followed.current = next
    }
    follow()
    addEventListener('hashchange', follow)
    return () => removeEventListener('hashchange', follow)
  }, [])
  return [
    place,
    (next) => {
      setPlace(next)
      replaceAddress(visit, currentUrl().search, next ? placeText(next) : '')
    },
  ]
}
