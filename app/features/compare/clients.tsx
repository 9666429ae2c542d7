/** The clients of a capture: two of them side by side, and all of them against a Kafka release. */
import { useState, type ReactElement } from 'react'
import {
  compareClients,
  findRefusals,
  findRelease,
  formatQuantity,
  formatRefusal,
  listReleases,
  NEGOTIATION_NOTE,
  visibleText,
  type ClientProfile,
} from '../../../codec/index.ts'
import { RELEASES_HREF } from '../../routing/router.ts'
import { Phrase } from '../../ui/phrase.tsx'
import './clients.css'

type Clients = readonly ClientProfile[]

const nameOf = ({ id }: Pick<ClientProfile, 'id'>): string => visibleText(id) || '(no client ID)'

const keyOf = ({ id, software }: Pick<ClientProfile, 'id' | 'software'>): string => JSON.stringify([id, software])

/** The names in a menu. Clients that share an id are told apart by their software. */
function listNames(clients: Clients): string[] {
  const counts = new Map<string, number>()
  for (const { id } of clients) counts.set(id, (counts.get(id) ?? 0) + 1)
  return clients.map((one) =>
    counts.get(one.id) === 1 ? nameOf(one) : `${nameOf(one)} (${visibleText(one.software ?? '')})`,
  )
}

/** `a` and `b` may be the clients of the same capture. */
export function ClientComparison({ a, b }: { readonly a: Clients; readonly b: Clients }) {
  const [chosen, choose] = useState<{ a?: string; b?: string }>({})
  const left = a.find((one) => keyOf(one) === chosen.a) ?? a[0]
  const counterpart = b.find((one) => (a === b ? one !== left : one.id === left?.id))
  const right = b.find((one) => keyOf(one) === chosen.b) ?? counterpart ?? b[0]
  if (!left || !right) return <p className="clients">There are no readable requests, and so no clients to compare.</p>
  const select = (side: 'a' | 'b', clients: Clients, shown: ClientProfile): ReactElement => (
    <select
      aria-label={`Client ${side.toUpperCase()}`}
      value={keyOf(shown)}
      onChange={({ target }) => choose({ a: keyOf(left), b: keyOf(right), [side]: target.value })}
    >
      {listNames(clients).map((name, i) => (
        <option key={keyOf(clients[i]!)} translate="no" value={keyOf(clients[i]!)}>
          {name}
        </option>
      ))}
    </select>
  )
  return (
    <div className="clients">
      <table aria-label="Two clients, differences first">
        <thead>
          <tr>
            <th scope="col">Differences first</th>
            <th scope="col">{select('a', a, left)}</th>
            <th scope="col">{select('b', b, right)}</th>
          </tr>
        </thead>
        <tbody>
          {compareClients(left, right).map((trait) => (
            <tr key={trait.name} className={trait.a === trait.b ? 'is-same' : undefined}>
              <th scope="row" translate="no">
                <b>{trait.a === trait.b ? '=' : '≠'}</b> {trait.name} <small>{trait.group}</small>
              </th>
              {[trait.a, trait.b].map((value, i) => (
                <td key={i} translate="no">
                  {value === undefined ? <small>not seen</small> : visibleText(value)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

export function UpgradeCheck({ clients }: { readonly clients: Clients }) {
  const [release, setRelease] = useState(() => listReleases().at(-1)!)
  const refusals = findRefusals(clients, release)
  return (
    <div className="clients">
      <p>
        Kafka{' '}
        <select
          aria-label="Kafka release"
          value={release.release}
          onChange={({ target }) => setRelease(findRelease(target.value)!)}
        >
          {listReleases()
            .toReversed()
            .map(({ release: name }) => (
              <option key={name}>{name}</option>
            ))}
        </select>{' '}
        <span role="status">
          <Phrase>refuses versions used by </Phrase>
          <b>{refusals.length}</b>
          <Phrase> of {formatQuantity(clients.length, 'client')} in the whole capture.</Phrase>
        </span>
      </p>
      {refusals.length > 0 && (
        <table aria-label="Refused versions">
          <tbody>
            {refusals.map((client) => (
              <tr key={keyOf(client)}>
                <th translate="no" scope="row">
                  {nameOf(client)} <small>{visibleText(client.software ?? '')}</small>
                </th>
                <td>
                  {client.refused.map(formatRefusal).map((text) => (
                    <div key={text}>{text}</div>
                  ))}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <p>
        <small>
          {NEGOTIATION_NOTE} <a href={RELEASES_HREF}>All APIs by release</a>
        </small>
      </p>
    </div>
  )
}
