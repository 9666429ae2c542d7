/** The place in a lesson that its address names: an exchange, and perhaps a field of one of its frames. */
import { useEffect, useRef, useState } from 'react'
import type { Side } from '../../../codec/index.ts'
import { currentUrl } from '../../routing/browser-history.ts'
import { replaceAddress, type Visit } from '../../routing/router.ts'

/** `#produce/request/body.Acks` in an address. */
export interface Place {
  readonly id: string
  readonly side?: Side
  readonly path?: string
}

const placeText = ({ id, side, path }: Place): string => [id, side, path].filter((part) => part !== undefined).join('/')

function placeOf(hash: string): Place | null {
  // Some programs encode brackets in addresses; nothing else in a place can be encoded.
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

/** The place, null at first as in the HTML that the build writes; and the way to another, which the address follows. */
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
