/** The usual causes of an error, with the settings that bear on each. */
import { Fragment } from 'react'
import type { ErrorCause } from '../../../codec/index.ts'
import { linkKips } from '../../text/kip-links.tsx'
import { Table } from './entry.tsx'

const SettingLinks = ({ names = [] }: { readonly names: readonly string[] | undefined }) =>
  names.map((name) => (
    <Fragment key={name}>
      {' '}
      <a translate="no" href={`reference/settings/#${name}`}>
        {name}
      </a>
    </Fragment>
  ))

export function ErrorCauses({ causes }: { readonly causes: readonly ErrorCause[] }) {
  const hasSettings = causes.some(({ settings }) => settings !== undefined)
  const rows = causes.map(({ title, detail = '', settings }) => [
    <>
      <b>{title}</b> {linkKips(detail)}
    </>,
    ...(hasSettings ? [<SettingLinks key="settings" names={settings} />] : []),
  ])
  return (
    <div className="reference-causes">
      <Table
        columns={[causes.length > 1 ? 'Usual causes' : 'Usual cause', ...(hasSettings ? ['Settings'] : [])]}
        rows={rows}
      />
    </div>
  )
}
