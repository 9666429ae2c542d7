/**
 * The building blocks of the state panel. A value links to the field that it comes from; it is highlighted if the step
 * has changed it, and in italics if it is inferred.
 */
import { createContext, type ReactNode, useContext } from 'react'
import { type CellLocation, type Known, type ValueSource, visibleText } from '../../../codec/index.ts'

/** Opens a frame at a field, or at a record. */
export type ShowSource = (frame: number, path?: string, record?: CellLocation) => void

/** Provides the action of the values' links. Without a provider, as in prerendered HTML, values are plain text. */
export const ShowSourceContext = createContext<ShowSource | undefined>(undefined)

interface LinkProps {
  readonly source: ValueSource
  readonly className?: string
  readonly label?: string
  readonly children?: ReactNode
}

export function SourceLink({ source: { frame, path }, className = '', label, children }: LinkProps) {
  const show = useContext(ShowSourceContext)
  if (!show)
    return (
      <span
        className={`state-link ${className}`}
        translate="no"
        {...(label !== undefined && { role: 'img', 'aria-label': label })}
      >
        {children}
      </span>
    )
  return (
    <button
      type="button"
      className={`state-link ${className}`}
      translate="no"
      aria-label={label}
      title={path?.replace(/^body\./, '')}
      onClick={() => show(frame, path)}
    >
      {children}
    </button>
  )
}

interface ValueProps<Value> {
  readonly of: Known<Value>
  readonly format?: (value: Value) => string
  /** A label before the value, inside the link. */
  readonly name?: string
  readonly hidesBefore?: boolean
}

export function StateValueView<Value>({ of, format = String, name, hidesBefore }: ValueProps<Value>) {
  if (!of) return <span className="state-unknown">unknown</span>
  const { value, before, isChanged, isInferred } = of
  const text = format(value)
  const notes = [isInferred && 'inferred', isChanged && (before === undefined ? 'new' : `was ${format(before)}`)]
  return (
    <>
      {before !== undefined && hidesBefore !== true && (
        <s translate="no" aria-hidden data-negative={/^[-−]/.test(format(before)) || undefined}>
          {format(before)}
        </s>
      )}
      <SourceLink
        source={of}
        className={`${isChanged ? 'is-changed' : ''} ${isInferred ? 'is-inferred' : ''}`}
        label={[name === undefined ? text : `${name} ${text}`, ...notes].filter(Boolean).join(', ')}
      >
        {name !== undefined && <span>{`${name} `}</span>}
        {text}
      </SourceLink>
    </>
  )
}

/** Values side by side, each under its name. */
export const Figures = ({ figures }: { readonly figures: Readonly<Record<string, ReactNode>> }) => (
  <dl className="state-figures">
    {Object.entries(figures).map(
      ([name, value]) =>
        Boolean(value) && (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ),
    )}
  </dl>
)

interface PartProps {
  readonly title: string
  readonly note?: ReactNode
  readonly children: ReactNode
}

export const StatePart = ({ title, note, children }: PartProps) => (
  <section className="state-part" aria-label={title}>
    <h3>
      <bdi translate="no">{title} </bdi>
      <span>{note}</span>
    </h3>
    {children}
  </section>
)

/** How many characters fit the first column at its usual width. */
const MAX_SHORT_NAME = 14

/** A long name widens its column. An automatic width would move the columns whenever a value changes. */
export const PartitionHeader = ({ name, children }: { readonly name: string; readonly children?: ReactNode }) => (
  <th translate="no" scope="row" className={name.length > MAX_SHORT_NAME ? 'has-long-name' : undefined}>
    {children ?? visibleText(name)}
  </th>
)

export const StateTable = ({
  columns,
  children,
}: {
  readonly columns: readonly string[]
  readonly children: ReactNode
}) => (
  <table className="state-table">
    <thead>
      <tr>
        {columns.map((column, i) =>
          column === '' ? (
            <td key={i} />
          ) : (
            <th key={i} scope="col">
              {column}
            </th>
          ),
        )}
      </tr>
    </thead>
    <tbody>{children}</tbody>
  </table>
)

export const formatList = (all: readonly (number | string)[]): string => all.join(', ') || 'none'

/** Formats sorted numbers as ranges: `0 to 2, 5`. */
export const formatRanges = (all: readonly number[]): string =>
  all
    .map((n, i) =>
      all[i - 1] !== n - 1 ? `, ${n}` : all[i + 1] === n + 1 ? '' : all[i - 2] === n - 2 ? ` to ${n}` : `, ${n}`,
    )
    .join('')
    .slice(2) || 'none'
