/** The minimap beside the list: errors, missing responses, rebalances, and the part in view. A click scrolls there. */
import { useLayoutEffect, useRef, useState } from 'react'
import { useConversation, useConversationState } from '../../../features/conversation/conversation-store.ts'
import { MINIMAP_MARKS } from '../../../workers/conversation/types.ts'

interface MinimapProps {
  readonly count: number
  readonly first: number
  readonly visible: number
  readonly onGo: (row: number) => void
}

/**
 * The minimap is hidden from screen readers, because chips and filters give the same information. It is empty while the
 * list does not scroll.
 */
export function Minimap({ count, first, visible, onGo }: MinimapProps) {
  const conversation = useConversation()
  const map = useConversationState((state) => state.map)
  const line = useRef<HTMLDivElement>(null)
  const [height, setHeight] = useState(0)
  useLayoutEffect(() => {
    if (!line.current) return
    const observer = new ResizeObserver(([entry]) => {
      const lines = Math.floor(entry?.contentRect.height ?? 0)
      setHeight(lines)
      conversation.watchMinimap(lines)
    })
    observer.observe(line.current)
    return () => {
      observer.disconnect()
      conversation.watchMinimap(0)
    }
  }, [conversation])
  const go = (y: number): void => {
    const top = line.current?.getBoundingClientRect().top ?? 0
    onGo(Math.max(0, Math.min(count - 1, Math.floor(((y - top) / height) * count))))
  }
  const isNeeded = count > visible
  const marks = MINIMAP_MARKS.slice(1).map((name, i) => ({
    name,
    path: [...map].map((mark, y) => (mark === i + 1 ? `M2 ${String(y + 0.5)}H12` : '')).join(''),
  }))
  return (
    <div
      ref={line}
      className="list-minimap"
      aria-hidden="true"
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId)
        go(event.clientY)
      }}
      onPointerMove={(event) => {
        if (event.buttons === 1) go(event.clientY)
      }}
    >
      {isNeeded && height > 0 && (
        <svg width={14} height={height}>
          {marks.map(({ name, path }) => (
            <path key={name} className={`is-${name}`} d={path} />
          ))}
          <rect
            x={1}
            width={3}
            y={(first / count) * height}
            height={Math.max(8, (Math.min(visible, count) / count) * height)}
          />
        </svg>
      )}
    </div>
  )
}
