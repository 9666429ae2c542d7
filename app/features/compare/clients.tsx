/** The clients of a capture: two of them side by side, and all of them against a Kafka release. */
import { useState, type ReactElement } from 'react'
import {
  compareClients,
  findRefusals,
  findRelease,
  formatRefusal,
  listReleases,
  NEGOTIATION_NOTE,
  plural,
  visibleText,
  type ClientProfile,
} from '../../../codec/index.ts'
import { RELEASES_HREF } from '../../routing/router.ts'
import { Phrase } from '../../ui/phrase.tsx'
import './clients.css'

type Clients = readonly ClientProfile[]

const nameOf = ({ id }: Pick<ClientProfile, 'id'>): string => visibleText(id) || '(no client ID)'

/** `a` and `b` may be the clients of the same capture. */
export function ClientComparison({ a, b }: { readonly a: Clients; readonly b: Clients }) {
  const [chosen, choose] = useState<{ a?: string; b?: string }>({})
  const left = a.find(({ id }) => id === chosen.a) ?? a[0]
  const right = b.find(({ id }) => id === chosen.b) ?? b.find(({ id }) => (a === b) !== (id === left?.id)) ?? b[0]
  if (!left || !right) return <p className="clients">There are no readable requests, and so no clients to compare.</p>
  const select = (side: 'a' | 'b', clients: Clients, { id }: ClientProfile): ReactElement => (
    <select
      aria-label={`Client ${side.toUpperCase()}`}
      value={id}
      onChange={({ target }) => choose({ a: left.id, b: right.id, [side]: target.value })}
    >
      {clients.map((client) => (
        <option key={client.id} translate="no" value={client.id}>
          {nameOf(client)}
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
          <Phrase> of {plural(clients.length, 'client')} in the whole capture.</Phrase>
        </span>
      </p>
      {refusals.length > 0 && (
        <table aria-label="Refused versions">
          <tbody>
            {refusals.map((client) => (
              <tr key={client.id}>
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
