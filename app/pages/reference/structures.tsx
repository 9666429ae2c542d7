/** The pages on headers and on the record batch. Their tables are read from decoded examples. */
import { Fragment, type ReactNode } from 'react'
import {
  decodeFrame,
  exampleFrame,
  formatVersions,
  getApi,
  getMessage,
  headerVersionOf,
  hexEncode,
  labelValue,
  listApis,
  SIDES,
  type ApiInfo,
  type Side,
  type Descriptions,
} from '../../../codec/index.ts'
import { Prose } from '../../features/article/prose.tsx'
import { apiExampleHref, lessonHref } from '../../routing/router.ts'
import { BATCH_PATH, exampleHref, PRODUCE, RECORD_PATH } from '../../features/search/concepts.ts'
import { linkKips } from '../../text/kip-links.tsx'
import { describeNode } from '../../text/schema-location.ts'
import { BATCH_SIZE, RECORD_SIZE, SNAPPY_FRAMINGS } from '../../text/reference/batch-notes.ts'
import { WIRE_TYPES } from '../../text/reference/wire-types.ts'
import { labelHeaderField } from './apis/grammar.ts'
import { ReferenceEntry, Table } from './entry.tsx'

const MAX_EXAMPLE_BYTES = 8

function linkType(type: string) {
  const name = type.toUpperCase()
  return WIRE_TYPES.some((wire) => wire.name === name) ? (
    <a translate="no" href={`reference/types/#${name}`}>
      {name}
    </a>
  ) : (
    type
  )
}

/** Lists the header versions that one side of an API uses: `v1; v2 from version 9`. */
function describeHeaders(api: ApiInfo, side: Side): string {
  const { lo, hi } = api.versions
  let text = `v${headerVersionOf(api, side, lo)}`
  for (let version = lo + 1; version <= hi; version++) {
    const header = headerVersionOf(api, side, version)
    if (header !== headerVersionOf(api, side, version - 1)) text += `; v${header} from version ${version}`
  }
  return text
}

const HEADERS = {
  request: {
    message: 'RequestHeader',
    title: 'Request header',
    rule: 'Older API versions use header v1, and [flexible versions](glossary/#flexible-version) use header v2 or later. Only ControlledShutdown v0 used header v0.',
  },
  response: {
    message: 'ResponseHeader',
    title: 'Response header',
    rule: 'Older API versions use header v0, and flexible versions use header v1. An ApiVersions response always uses v0, so that any client can find its error code (KIP-511).',
  },
}

export function Headers({ descriptions }: { readonly descriptions: Descriptions }) {
  return (
    <>
      <p>
        The header follows the four-byte size. The header’s own version is not sent, because the API and its version
        determine it. <a href={lessonHref('headers')}>See a header byte by byte</a>.
      </p>
      {SIDES.map((side) => {
        const { message, title, rule } = HEADERS[side]
        const { fields, flexibleVersions } = getMessage(message)
        const rows = fields.map(({ name, type, versions, nullableVersions }) => [
          labelHeaderField(name),
          linkType(nullableVersions ? `nullable_${type}` : type),
          formatVersions(versions),
          linkKips(descriptions.field(message, [name])),
        ])
        const tags = [
          'tagged_fields',
          linkType('TAG_BUFFER'),
          formatVersions(flexibleVersions),
          'There are usually no tagged fields, so this is the single byte 00.',
        ]
        return (
          <ReferenceEntry key={side} page="headers" id={side} title={title}>
            <p>
              <Prose text={rule} />
            </p>
            <Table columns={['Field', 'Type', 'Header versions', 'Meaning']} rows={[...rows, tags]} />
          </ReferenceEntry>
        )
      })}
      <ReferenceEntry page="headers" id="apis" title="Header versions by API">
        <p>Each API key is listed with the header version of its requests and responses.</p>
        <Table
          columns={['Key', 'API', 'Request header', 'Response header']}
          rows={listApis().map((api) => [
            api.apiKey,
            <a key="api" translate="no" href={apiExampleHref(api.name)}>
              {api.name}
            </a>,
            ...SIDES.map((side) => describeHeaders(api, side)),
          ])}
        />
      </ReferenceEntry>
    </>
  )
}

const ATTRIBUTES = [
  ['0–2', 'These bits name the compression: 0 is none, 1 is gzip, 2 is snappy, 3 is lz4, and 4 is zstd.'],
  [
    '3',
    '0 means that the producer set the timestamps (CreateTime), and 1 that the broker did (LogAppendTime, KIP-32).',
  ],
  ['4', 'The batch is part of a transaction.'],
  ['5', 'This is a control batch. It holds Kafka’s own record, such as a commit or abort marker.'],
  ['6', 'baseTimestamp is the delete horizon: the time after which compaction may remove tombstones (KIP-534).'],
  ['7–15', 'Unused.'],
]

const toParagraphs = (texts: readonly string[]): ReactNode =>
  texts.map((text) => (
    <p key={text}>
      <Prose text={text} />
    </p>
  ))

export function RecordBatch({ descriptions }: { readonly descriptions: Descriptions }) {
  const layout = decodeFrame(exampleFrame(getApi(PRODUCE.api)!, 'request', PRODUCE.version), { side: 'request' })
  const header = [...Array(layout.rowCount).keys()].find((row) => layout.path(row).endsWith('.headers[0]'))!
  const tableOf = (parent: number) => (
    <Table
      columns={['Byte', 'Field', 'Type', 'Example', 'Meaning']}
      rows={layout
        .children(parent)
        .filter((row) => !layout.path(row).endsWith(']'))
        .map((row) => {
          const bytes = layout.bytes.subarray(layout.start(row), layout.end(row))
          const { code } = layout.shape(row)
          return [
            layout.start(row) - layout.start(parent),
            <a key="field" translate="no" href={exampleHref({ ...PRODUCE, path: layout.path(row) })}>
              {layout.name(row)}
            </a>,
            code.startsWith('raw') ? 'raw bytes' : linkType(code),
            <Fragment key="example">
              <code className="reference-bytes">
                {hexEncode(bytes.subarray(0, MAX_EXAMPLE_BYTES), ' ')}
                {bytes.length > MAX_EXAMPLE_BYTES && ' …'}
              </code>
              {labelValue(layout, row).text}
            </Fragment>,
            linkKips(describeNode(layout, row, descriptions)),
          ]
        })}
    />
  )
  return (
    <>
      <p>
        {linkKips(
          'Produce requests, Fetch responses and log segments hold records in the same kind of batch. This is version 2 of the format (“magic 2”), used since Kafka 0.11 (KIP-98).',
        )}{' '}
        <a href={lessonHref('batch')}>See a batch byte by byte</a>.
      </p>
      <ReferenceEntry page="record-batch" id="batch" title="Batch header">
        {toParagraphs(BATCH_SIZE)}
        {tableOf(layout.row(BATCH_PATH))}
      </ReferenceEntry>
      <ReferenceEntry page="record-batch" id="attributes" title="Attributes">
        <Table columns={['Bits', 'Meaning']} rows={ATTRIBUTES.map(([bits, meaning]) => [bits, linkKips(meaning)])} />
      </ReferenceEntry>
      <ReferenceEntry page="record-batch" id="record" title="Record">
        {toParagraphs(RECORD_SIZE)}
        {tableOf(layout.row(RECORD_PATH))}
      </ReferenceEntry>
      <ReferenceEntry page="record-batch" id="record-header" title="Record header">
        {tableOf(header)}
      </ReferenceEntry>
      <ReferenceEntry page="record-batch" id="snappy" title="Snappy’s two framings">
        {toParagraphs(SNAPPY_FRAMINGS)}
      </ReferenceEntry>
    </>
  )
}
