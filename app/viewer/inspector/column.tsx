/** A column of the inspector, and the columns that its compact and its expanded form share. */
import type { ReactNode } from 'react'
import { type Diagnostic, hexText } from '../../../codec/index.ts'
import { KipText } from '../../text/kip-text.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import { SIDE_EFFECTS_TITLE, type SideEffect } from './side-effects.ts'

/** How many characters fit in two and in three lines below a heading, in a window of 1280 px. */
const MAX_TWO_LINES = 130
const MAX_THREE_LINES = 180

interface ColumnProps {
  readonly title: ReactNode
  /** The length of its text. A long text begins in the line of the heading, and a very long one gets a wider column. */
  readonly length?: number
  readonly className?: string
  readonly children: ReactNode
}

export function Column({ title, length = 0, className = '', children }: ColumnProps) {
  const lengthClass = length > MAX_THREE_LINES ? 'is-long is-very-long' : length > MAX_TWO_LINES ? 'is-long' : ''
  return (
    <section className={`inspector-column ${lengthClass} ${className}`}>
      <Phrase as="h3">{title}</Phrase> {children}
    </section>
  )
}

export function TextColumn({ title, text }: { readonly title: string; readonly text: string }) {
  return (
    <Column title={title} length={text.length}>
      <p>
        <KipText text={text} />
      </p>
    </Column>
  )
}

/** The Cause and Fix columns for a fault. */
export function FaultColumns({ fault }: { readonly fault: Diagnostic }) {
  return (
    <>
      <TextColumn title={fault.hedge ? 'Likely cause' : 'Cause'} text={fault.text} />
      {fault.remedy && <TextColumn title="Fix" text={fault.remedy} />}
    </>
  )
}

const MAX_CHANGE_BYTES = 7

/** The bytes that a fix replaces, and their replacement. */
export function FaultChange({ before, after }: { readonly before: Uint8Array; readonly after: Uint8Array }) {
  const show = (bytes: Uint8Array): ReactNode =>
    bytes.length === 0 ? 'nothing' : <code className="run-big">{hexText(bytes, MAX_CHANGE_BYTES)}</code>
  return (
    <Phrase as="p" className="big is-change">
      {show(before)} → {show(after)}
    </Phrase>
  )
}

/** How many side effects fit below the heading as an aligned list. */
const MAX_ALIGNED_EFFECTS = 6
/** Three names of more characters do not fit side by side in a window of 1280 px. */
const MAX_ALIGNED_NAME = 12
/** The same for the old and the new value together, as those of a timestamp. */
const MAX_ALIGNED_VALUES = 12

interface SideEffectsProps {
  readonly effects: readonly SideEffect[]
  /** Whether there is room for the digits of checksums. */
  readonly isExpanded?: boolean
}

export function SideEffectsColumn({ effects, isExpanded = false }: SideEffectsProps) {
  const length = effects.reduce(
    (sum, { name, before = '', after }) => sum + name.length + before.length + after.length,
    0,
  )
  const hasLongValue = effects.some(
    ({ before = '', after, isChecksum }) => !isChecksum && before.length + after.length > MAX_ALIGNED_VALUES,
  )
  const isDense = effects.length > MAX_ALIGNED_EFFECTS || length > 100 || hasLongValue
  const hasLongName = effects.some(({ name }) => name.length > MAX_ALIGNED_NAME)
  return (
    <Column title={SIDE_EFFECTS_TITLE} className={isDense ? 'side-effects is-long' : 'side-effects'}>
      <ul className={hasLongName && !isDense ? 'is-wrapped' : undefined}>
        {effects.map(({ name, region, before, after, isChecksum }, i) => (
          <li key={i} translate="no" data-region={region}>
            <code>{name}</code>{' '}
            {isChecksum && !isExpanded ? (
              <span title={`${before} → ${after}`}>recomputed</span>
            ) : (
              <>
                {before !== undefined && `${before} → `}
                <b>{after}</b>
              </>
            )}{' '}
          </li>
        ))}
      </ul>
    </Column>
  )
}
