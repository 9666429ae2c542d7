/** Request and response: beside each other where there is room, else behind two tabs. The style sheet decides which. */
import type { KeyboardEvent } from 'react'
import { SIDES, type ApiInfo, type Side } from '../../../codec/index.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { Splitter } from '../../ui/splitter.tsx'
import { ONE_SIDE, useMedia } from '../../ui/use-media.ts'
import { useExchange, useExchangeState } from './exchange.ts'
import { Pane, SIDE_WORDS } from './pane.tsx'
import './panes.css'

/** The panes of an API. */
export function Panes({ api }: { api: ApiInfo }) {
  const hasTabs = useMedia(ONE_SIDE)
  const shown = useExchangeState((state) => state.shownSide)
  const isAlone = useExchangeState((state) => state.isAlone)
  return (
    <>
      <SideTabs shown={shown} />
      <div
        id="side-panel"
        className={isAlone ? 'panes is-alone' : 'panes'}
        data-shown={shown}
        {...(hasTabs && { role: 'tabpanel', 'aria-labelledby': `tab-${shown}` })}
      >
        <Pane api={api} side="request" />
        <Splitter name="request" label="Request width" orientation="vertical" />
        <Pane api={api} side="response" />
      </div>
    </>
  )
}

function SideTabs({ shown }: { shown: Side }) {
  const { store } = useExchange()
  const setSide = (shownSide: Side): void => store.setState({ shownSide })
  const onKeyDown = (event: KeyboardEvent): void => {
    const wanted = { ArrowLeft: 'request', Home: 'request', ArrowRight: 'response', End: 'response' }[event.key] as
      Side | undefined
    if (!wanted) return
    event.preventDefault()
    setSide(wanted)
    document.getElementById(`tab-${wanted}`)?.focus()
  }
  return (
    <div className="tabs" role="tablist" aria-label="Side" onKeyDown={onKeyDown}>
      {SIDES.map((side) => (
        <Tab key={side} side={side} selected={side === shown} onSelect={() => setSide(side)} />
      ))}
    </div>
  )
}

function Tab({ side, selected, onSelect }: { side: Side; selected: boolean; onSelect: () => void }) {
  const size = useDocument(useExchange()[side], ({ bytes }) => bytes.length)
  return (
    <button
      type="button"
      role="tab"
      id={`tab-${side}`}
      aria-selected={selected}
      aria-controls="side-panel"
      tabIndex={selected ? 0 : -1}
      onClick={onSelect}
    >
      {SIDE_WORDS[side]} <span>{size.toLocaleString('en')}</span>
    </button>
  )
}
