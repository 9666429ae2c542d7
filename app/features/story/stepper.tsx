/** Stepping through a story or a finding: Back, Next and their keys. */
import type { MouseEvent, ReactNode } from 'react'
import { Icon } from '../../ui/icons.tsx'
import { isForControl } from '../../ui/use-page-keys.ts'
import { Phrase } from '../../ui/phrase.tsx'
import './story.css'
import './story-print.css'

interface LinkProps {
  readonly href: string
  readonly onClick?: (event: MouseEvent) => void
}

/** The props of a link to a step. Steps count from 1; what comes before and after them has an index too. */
export type LinkTo = (index: number) => LinkProps

/** A link that stays on the page, unless it is opened in another tab. */
export const inPageLink = (href: string, follow: () => void): LinkProps => ({
  href,
  onClick(event) {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return
    event.preventDefault()
    follow()
  },
})

const STEP_BY_KEY: Readonly<Record<string, number>> = { j: 1, ArrowRight: 1, k: -1, ArrowLeft: -1 }
/** Presenter remotes send Page Up and Page Down. */
const PRESENTER_STEP_BY_KEY: Readonly<Record<string, number>> = { ...STEP_BY_KEY, ' ': 1, PageDown: 1, PageUp: -1 }

export const isNoStep = (event: KeyboardEvent): boolean => event.altKey || event.shiftKey || isForControl(event)

/** How many steps a key moves; undefined for other keys. */
export const stepsOfKey = (key: string, isPresenting = false): number | undefined =>
  (isPresenting ? PRESENTER_STEP_BY_KEY : STEP_BY_KEY)[key.length === 1 ? key.toLowerCase() : key]

interface StepperProps {
  readonly at: number
  /** One for each step. */
  readonly titles: readonly string[]
  /** Replaces the step's number, before and after the steps. */
  readonly label?: string | undefined
  /** The lowest index that Back leads to. */
  readonly first?: number
  readonly next?: ReactNode
  readonly linkTo: LinkTo
  /** The pages that Back and Next lead to at the two ends. Without them, they are disabled there. */
  readonly around?: { readonly back?: string; readonly next?: string; readonly nextLabel?: string }
}

/** Back and Next stay links at the ends, so that they keep the focus. */
export function Stepper({ at, titles, label, first = 0, next = 'Next', linkTo, around }: StepperProps) {
  const last = titles.length + 1
  const linkAtEnd = (href: string | undefined) =>
    href === undefined ? { ...linkTo(at), 'aria-disabled': true } : { href }
  return (
    <nav className="story-stepper" aria-label="Steps">
      <p>
        {label ?? (
          <Phrase>
            Step <b>{at}</b> of {titles.length}
          </Phrase>
        )}
      </p>
      <div className="story-ticks" aria-hidden>
        {titles.map((title, i) => (
          <i key={i} title={title} className={i + 1 < at ? 'is-done' : i + 1 === at ? 'is-current' : undefined} />
        ))}
      </div>
      <a className="button button-line" {...(at <= first ? linkAtEnd(around?.back) : linkTo(at - 1))}>
        <Icon name="left" /> Back
      </a>
      <a className="button button-solid" {...(at >= last ? linkAtEnd(around?.next) : linkTo(at + 1))}>
        <Phrase>{(at === last && around?.nextLabel) || next} </Phrase>
        <Icon name="right" />
      </a>
    </nav>
  )
}
