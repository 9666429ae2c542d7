/** What a client's row of the overview unfolds: its settings, and what it does. */
import { type ClientProfile, compareClients, visibleText } from '../../../../../codec/index.ts'
import { COMPARE_HREF } from '../../../../routing/router.ts'
import './client-details.css'

const GROUP_TITLES = { Setting: 'Settings', API: 'APIs', Error: 'Errors' } as const

interface ClientDetailsProps {
  /** A few sentences on what it does. */
  readonly lines: readonly string[]
  /** Undefined if only responses to it were captured. */
  readonly profile: ClientProfile | undefined
  /** Whether the capture has no other client, and so no Compare tab that would list its APIs and errors. */
  readonly isOnly: boolean
}

export function ClientDetails({ lines, profile, isOnly }: ClientDetailsProps) {
  const traits = profile ? compareClients(profile, profile) : []
  const groups = (isOnly ? (['Setting', 'API', 'Error'] as const) : (['Setting'] as const))
    .map((group) => ({ title: GROUP_TITLES[group], items: traits.filter((trait) => trait.group === group) }))
    .filter(({ items }) => items.length > 0)
  return (
    <div className="client-details">
      {groups.map(({ title, items }) => (
        <div key={title} className="client-traits">
          <span>{title}</span>
          <ul aria-label={title}>
            {items.map(({ name, a: value = '' }) => (
              <li key={name} translate="no">
                {name} <b>{visibleText(value)}</b>
              </li>
            ))}
          </ul>
        </div>
      ))}
      {lines.map((line) => (
        <p key={line}>{visibleText(line)}</p>
      ))}
      {groups.length > 0 && <ProfileNote hasLink={isOnly} />}
    </div>
  )
}

export function ProfileNote({ hasLink }: { readonly hasLink: boolean }) {
  return (
    <p className="profile-note">
      <small>This covers the whole capture, whatever the filter. In heavy traffic, settings come from a sample. </small>
      {hasLink && (
        <small>
          <a href={COMPARE_HREF}>Compare the clients of two captures</a>
        </small>
      )}
    </p>
  )
}
