/** "Where does this field occur?": one table of the fields of all requests and responses. */
import { Fragment, memo, useDeferredValue, useEffect, useMemo, useRef, useState } from 'react'
import { CONTENT_KINDS, formatCount, formatNumber } from '../../../../codec/index.ts'
import { CalculatorBox } from '../../../features/calculator/calculator.tsx'
import { type CalculatorInput, useLinkedInput } from '../../../features/calculator/use-linked-input.ts'
import type { SearchIndex } from '../../../features/search/search-index.ts'
import { Button } from '../../../ui/button.tsx'
import { copyAndSay } from '../../../ui/copy-text.ts'
import { Phrase } from '../../../ui/phrase.tsx'
import { Choice } from '../choice.tsx'
import { CopyLink } from '../copy-link.tsx'
import { TextEntries } from '../entry.tsx'
import { COLUMNS, qualifyContent, ROW_FORMATS } from './copy-rows.ts'
import { type FieldRow, filterRows, findUnknownFilters, listFieldRows, nameRelease, ROW_FILTERS } from './field-rows.ts'
import './all-fields.css'

const PARAMETERS = ['name', ...ROW_FILTERS.map(({ name }) => name)]
/** The rows that a keystroke draws at once, and those that follow before the rest is asked for. */
const URGENT_ROWS = 20
const FIRST_ROWS = 50

const SECTIONS = [
  {
    id: 'proxy',
    title: 'What a proxy must rewrite',
    texts: [
      'Clients connect to the addresses that responses name. So a proxy must rewrite each broker address in a response, or clients go around it. The table [lists them](fields/#1.holds=broker-address&side=response). The [tap](/manual/tap/) rewrites exactly these.',
      'A controller’s address matters only to a proxy in front of controllers. An application’s address is that of a Kafka Streams instance or a Connect worker, and a client’s host is where a connection comes from. Neither leads to a broker. The values of configs, such as `advertised.listeners`, and error messages can name brokers too. They are not listed.',
    ],
  },
  {
    id: 'entity-type',
    title: 'What entityType misses',
    texts: [
      'Kafka’s schemas mark topic names, group ids and transactional ids with `entityType`, but not all of them. The last choice under “Holds” lists the others. The GroupId of the share state’s APIs has no mark. Nor has a name that depends on a resource type or a key type, or that is inside nested bytes. Topic ids and addresses never have one.',
    ],
  },
]

const WORD_START = /(?<=[a-z]{4})(?=[A-Z])/

/** A long name may break between its words. */
const withBreaks = (name: string, between: RegExp) =>
  name.split(between).map((part, i) => (
    <Fragment key={i}>
      {i > 0 && <wbr />}
      {part}
    </Fragment>
  ))

const Row = memo(function Row({ row }: { readonly row: FieldRow }) {
  const { field, message, path, href, versions, release, contents } = row
  return (
    <tr>
      <td translate="no">{withBreaks(message, WORD_START)}</td>
      <td translate="no">
        <a href={href}>{withBreaks(path, /(?<=\.)/)}</a>
      </td>
      <td translate="no">{withBreaks(field.type, WORD_START)}</td>
      <td translate="no">{versions}</td>
      <td>{nameRelease(release)}</td>
      <td>
        {contents.map((content) => (
          <div key={content.kind}>
            {CONTENT_KINDS[content.kind]}
            <small>{qualifyContent(content)}</small>
          </div>
        ))}
      </td>
    </tr>
  )
})

function describeRows(rows: readonly FieldRow[], input: CalculatorInput): string {
  const [unknown] = findUnknownFilters(input)
  if (unknown) return `This link has an unknown value for “${unknown.label}”. Choose one.`
  if (rows.length === 0)
    return 'No field matches these filters. Those of headers, such as correlation_id, are not listed.'
  const messages = new Set(rows.map(({ message }) => message)).size
  const since = input.since ? `, which Kafka ${input.since} did not have yet` : ''
  return `${formatCount(rows.length, 'field')} in ${formatCount(messages, 'message')}${since}`
}

function FieldTable({ rows }: { readonly rows: readonly FieldRow[] }) {
  const [whole, setWhole] = useState<readonly FieldRow[]>()
  const isWhole = whole === rows
  const firstCount = useDeferredValue(rows) === rows ? FIRST_ROWS : URGENT_ROWS
  const body = useRef<HTMLTableSectionElement>(null)
  // The button that had the focus is gone.
  useEffect(() => {
    if (isWhole) body.current!.querySelectorAll('a').item(FIRST_ROWS).focus()
  }, [isWhole])
  return (
    <>
      <table className="all-fields-table">
        <thead>
          <tr>
            {COLUMNS.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody ref={body}>
          {rows.slice(0, isWhole ? undefined : firstCount).map((row) => (
            <Row key={row.field.order} row={row} />
          ))}
        </tbody>
      </table>
      {!isWhole && rows.length > FIRST_ROWS && (
        <div className="reference-actions">
          <Button variant="line" onClick={() => setWhole(rows)}>
            <Phrase>{`Show all ${formatNumber(rows.length)} fields`}</Phrase>
          </Button>
          <span className="reference-note">{`These are the first ${FIRST_ROWS}. A copy has all of them.`}</span>
        </div>
      )}
    </>
  )
}

export function AllFields({ fields }: SearchIndex) {
  const [input, setInput] = useLinkedInput(PARAMETERS)
  const all = useMemo(() => listFieldRows(fields), [fields])
  const rows = useMemo(() => filterRows(all, input), [all, input])
  const change = (name: string, value: string): void => setInput({ ...input, [name]: value === '' ? undefined : value })
  return (
    <>
      <div className="calculator all-fields" role="group" aria-label="Fields of all messages">
        <div className="all-fields-filters">
          <CalculatorBox
            label="Name"
            placeholder="Port, or Fetch TopicId"
            value={input.name ?? ''}
            onChange={(text) => change('name', text)}
          />
          {ROW_FILTERS.map(({ name, label, options }) => (
            <Choice
              key={name}
              label={label}
              value={input[name] ?? ''}
              options={options}
              onChange={(value) => change(name, value)}
            />
          ))}
        </div>
        <div className="reference-actions">
          <p className="all-fields-count" role="status">
            <Phrase>{describeRows(rows, input)}</Phrase>
          </p>
          {Object.entries(ROW_FORMATS).map(([form, format]) => (
            <Button
              key={form}
              variant="line"
              disabled={rows.length === 0}
              onClick={() => void copyAndSay('The table', format(rows), form)}
            >{`Copy as ${form}`}</Button>
          ))}
          <CopyLink page="fields" input={input} />
        </div>
        {rows.length > 0 && <FieldTable rows={rows} />}
      </div>
      <TextEntries page="fields" sections={SECTIONS} />
    </>
  )
}
