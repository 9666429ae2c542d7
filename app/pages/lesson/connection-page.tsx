/** The illustrated connection: one program writes a word, another reads it, and every byte between them is explained. */
import { useEffect, useState, type ReactNode } from 'react'
import { flushSync } from 'react-dom'
import { formatNumber, REGIONS } from '../../../codec/index.ts'
import { Prose } from '../../features/article/prose.tsx'
import { lessonHref, type Visit } from '../../routing/router.ts'
import { Legend } from '../../viewer/legend.tsx'
import { ExampleProgram } from '../../features/course/example-program.tsx'
import { ExchangeItem } from './exchange-item.tsx'
import { fillText } from '../../text/fill-text.ts'
import { Icon } from '../../ui/icons.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import { isForControl, usePageKeys } from '../../ui/use-page-keys.ts'
import { recordedLayout } from './frame-text.tsx'
import { recordedExchanges } from './recording.ts'
import { CONNECTION_TEXT, CONNECTION_LEAD, CONNECTION_RULES, PING_FIGURE } from './connection-text.ts'
import { LiveFigure } from './figure/live-figure.tsx'
import { useAnchor } from './use-anchor.ts'
import { RecordingLink } from './recording-link.tsx'

const SOURCES = import.meta.glob<string>(['../../../examples/*.mjs', '!../../../examples/broker.mjs'], {
  query: '?raw',
  import: 'default',
  eager: true,
})
const PROGRAMS = {
  'write.mjs': 'the producer',
  'read.mjs': 'the consumer',
  'find-topic.mjs': 'finds the leader',
  'connection.mjs': 'sends requests and reads responses',
}

const RECORDED = recordedExchanges('ping')
const TOTAL_BYTES = RECORDED.reduce(
  (sum, { request, response }) => sum + request.bytes.length + response.bytes.length,
  0,
)

const questionOf = (index: number): string =>
  fillText(CONNECTION_TEXT[index]!.requestSummary, recordedLayout(RECORDED[index]!.request))

/** The ids of the exchanges that were open when the reader left the page. They open again on return. */
let lastOpen: ReadonlySet<string> = new Set()

/** The top of an exchange that has been scrolled to is less than this far from the top of the window. */
const SCROLL_TOP_PX = 150

/**
 * The index of the focused exchange if it is visible, otherwise of the last one that begins above `SCROLL_TOP_PX`, or
 * -1.
 */
function exchangeInView(): number {
  const boxes = CONNECTION_TEXT.map(({ id }) => document.getElementById(id)!)
  const focused = boxes.findIndex((box) => box.contains(document.activeElement))
  const { top = 0, bottom = 0 } = boxes[focused]?.getBoundingClientRect() ?? {}
  return bottom > SCROLL_TOP_PX && top < innerHeight
    ? focused
    : boxes.findLastIndex((box) => box.getBoundingClientRect().top < SCROLL_TOP_PX)
}

const unfoldRun = (): void => document.getElementById('run')?.setAttribute('open', '')

export function ConnectionPage({ visit }: { readonly visit: Visit }) {
  const [anchor, setAnchor] = useAnchor(visit)
  const [open, setOpen] = useState(lastOpen)
  useEffect(() => {
    lastOpen = open
  }, [open])
  useEffect(() => {
    if (anchor?.id === 'run') unfoldRun()
  }, [anchor])
  const isOpen = (id: string): boolean => open.has(id) || anchor?.id === id
  const isAllOpen = CONNECTION_TEXT.every(({ id }) => isOpen(id))
  const toggle = (id: string): void => {
    const next = new Set(open)
    if (isOpen(id)) next.delete(id)
    else next.add(id)
    setOpen(next)
    setAnchor(next.has(id) ? { id } : null)
  }
  const goTo = (index: number): void => {
    const { id } = CONNECTION_TEXT[index]!
    // The page is long enough to scroll there only once the exchange is open.
    flushSync(() => {
      setOpen(new Set([...CONNECTION_TEXT.map((one) => one.id).filter(isOpen), id]))
      setAnchor({ id })
    })
    const element = document.getElementById(id)
    element?.querySelector('button')?.focus({ preventScroll: true })
    element?.scrollIntoView({ block: 'start' })
  }
  const buttonTo = (index: number, label: string): ReactNode => (
    <button type="button" className="button button-solid" onClick={() => goTo(index)}>
      <Phrase>{label} </Phrase>
      <Icon name="right" />
    </button>
  )
  const step = (event: KeyboardEvent): void => {
    const by = { j: 1, k: -1 }[event.key]
    if (by === undefined) return
    event.preventDefault()
    goTo(Math.min(Math.max(exchangeInView() + by, 0), CONNECTION_TEXT.length - 1))
  }
  usePageKeys(step, (event) => event.altKey || isForControl(event))
  return (
    <>
      <p className="lesson-lead">
        <Prose text={CONNECTION_LEAD} />
      </p>
      <h2 className="visually-hidden">One record on the wire</h2>
      <LiveFigure figure={PING_FIGURE} />
      <div className="connection-head">
        <h2>The whole conversation</h2>
        <p>
          {RECORDED.length} requests, {RECORDED.length} responses, {formatNumber(TOTAL_BYTES)} bytes
        </p>
        <p className="lesson-actions">
          <button
            type="button"
            onClick={() => {
              setOpen(new Set(isAllOpen ? [] : CONNECTION_TEXT.map(({ id }) => id)))
              setAnchor(null)
            }}
          >
            {isAllOpen ? 'Close all' : 'Open all'}
          </button>
          <RecordingLink name="ping" />
          <a href={`${lessonHref('connection')}#run`} onClick={unfoldRun}>
            Run it yourself
          </a>
        </p>
        <p className="lanes-head" aria-hidden="true">
          <span>producer</span>
          <span>broker</span>
          <span>consumer</span>
        </p>
      </div>
      <ol className="connection-exchanges">
        {CONNECTION_TEXT.map((exchange, i) => (
          <ExchangeItem
            key={exchange.id}
            {...exchange}
            number={i + 1}
            recorded={RECORDED[i]!}
            isOpen={isOpen(exchange.id)}
            next={i + 1 < RECORDED.length && buttonTo(i + 1, `Next: ${questionOf(i + 1)}`)}
            onToggle={() => toggle(exchange.id)}
            anchor={anchor?.id === exchange.id ? anchor : null}
            setAnchor={(next) => {
              setOpen(new Set([...open, exchange.id]))
              setAnchor(next)
            }}
          />
        ))}
      </ol>
      <div className="connection-foot">
        {!CONNECTION_TEXT.some(({ id }) => isOpen(id)) && buttonTo(0, 'Start with request 1')}
        <Legend regions={REGIONS} />
      </div>
      {CONNECTION_RULES.map((rule) => (
        <p key={rule} className="connection-rules">
          <Prose text={rule} />
        </p>
      ))}
      <details id="run" className="lesson-run">
        <summary>
          <h2>Run it yourself</h2>
        </summary>
        <p>
          The producer and the consumer need Node.js, a broker and the <a href="manual/#install">Wirescope library</a>.
          Save these four files in one folder, or run them from a checkout as below.
        </p>
        {Object.entries(PROGRAMS).map(([name, about]) => (
          <ExampleProgram key={name} name={name} about={about} source={SOURCES[`../../../examples/${name}`]!} />
        ))}
        <pre tabIndex={0}>
          <code>{`npm ci && npm run build:lib
node examples/write.mjs localhost:9092 letters ping
node examples/read.mjs localhost:9092 letters`}</code>
        </pre>
        <p>
          If you have no broker, this starts one in a second terminal. It needs Java and Maven, and prints the address
          to use in place of <code>localhost:9092</code>.
        </p>
        <pre tabIndex={0}>
          <code>npm run kafka:download && npm run kafka</code>
        </pre>
        <p>
          In another language, open a TCP connection to the broker, send the bytes of a request, and read the response:
          first four bytes with the size, then as many bytes as it says. Begin with the API versions that this page
          shows. A topic that is missing is created by the Metadata request. Repeat the request until the topic’s error
          code is 0. If Produce then fails with error 6, the broker is not ready yet: send it again after a moment.
        </p>
        <p>
          If the broker closes the connection without a response, it could not decode your request: check the size, the
          version and the tagged fields. If it does not respond at all, the size is probably too large. The reference
          explains every <a href="reference/errors/">error code</a>.
        </p>
      </details>
    </>
  )
}
