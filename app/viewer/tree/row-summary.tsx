/** What a folded row shows of the rows below it. */
import type { MouseEvent, ReactElement } from 'react'
import {
  compressionsFor,
  formatNumber,
  hasRightCrc,
  labelValue,
  listUnderReplicated,
  meaningOf,
  nameElement,
  nameRecordPart,
  UNDER_REPLICATED,
  type Layout,
  type TopicNames,
} from '../../../codec/index.ts'
import { Choice } from '../editors/choice.tsx'
import { ignoreSecondClick } from '../editors/type-to-edit.ts'
import { holdsScalars, isArray, isHeaderCount, isOmitted, isUnwrapped, knownTagField } from './compact-rules.ts'
import type { FlatTree } from './flat-tree.ts'
import { isFailure } from './is-failure.ts'
import { stopPropagation, useTreeCommands } from './tree-commands.ts'

/** The most fields, and the most scalars, that a summary lists. More would not fit in a line. */
const MAX_PARTS = 8
const MAX_SCALARS = 24

/** The fields in the summary of size and header. */
export const SIZE_AND_HEADER_PATHS = ['size', 'header.correlationId', 'header.clientId']

/** The value of a row, or punctuation. */
interface Piece {
  readonly text: string
  readonly row?: number
}

/** A value with its name, or plain text. */
interface SummaryPart {
  readonly name?: string | undefined
  readonly value?: readonly Piece[]
  readonly className?: 'row-element' | 'is-unusual'
}

const separate = (pieces: readonly Piece[], text: string): Piece[] =>
  pieces.flatMap((piece) => [{ text }, piece]).slice(1)

const joinPieces = (pieces: readonly Piece[]): string => pieces.map(({ text }) => text).join('')

function listScalars(layout: Layout, row: number, showSecrets: boolean): Piece[] {
  if (layout.value(row) === null) return [{ text: 'null', row }]
  const pieces: Piece[] = []
  const end = layout.subtreeEnd(row)
  for (let child = row + 1; child < end && pieces.length <= MAX_SCALARS; child = layout.subtreeEnd(child))
    if (layout.shape(child).role === 'element')
      pieces.push({ text: pieces.length < MAX_SCALARS ? labelValue(layout, child, showSecrets).text : '…', row: child })
  if (!layout.isWhole(row)) pieces.push({ text: 'the rest is missing' })
  return [{ text: '[' }, ...separate(pieces, ', '), { text: ']' }]
}

/** Formats an array of scalars: `[1, 2, 3]`. */
export const formatScalars = (layout: Layout, row: number, showSecrets: boolean): string =>
  joinPieces(listScalars(layout, row, showSecrets))

/** The summary as text, for screen readers. */
export const summaryText = (parts: readonly SummaryPart[]): string =>
  parts.map(({ name = '', value = [] }) => `${name} ${joinPieces(value)}`.trim()).join(' · ')

/** The parts of a folded row's summary. An array of structs has none: its row has their number. */
export function summarize(flat: FlatTree, entry: number, showSecrets: boolean, topicNames?: TopicNames): SummaryPart[] {
  const [layout, row] = [flat.layoutOf(entry), flat.row(entry)]
  const shape = layout.shape(row)
  const piecesOf = (at: number): Piece[] =>
    holdsScalars(layout, at)
      ? listScalars(layout, at, showSecrets)
      : [{ text: labelValue(layout, at, showSecrets).text + errorName(layout, at), row: at }]
  const named = (rows: readonly number[]): SummaryPart[] =>
    rows
      .filter((at) => at >= 0)
      .map((at) => ({ name: layout.name(at), value: piecesOf(at) }))
      .filter(({ value }) => joinPieces(value) !== '')
  const keyAndValue = (at: number): number[] =>
    layout.children(at).filter((child) => /^(key|value)$/.test(layout.name(child)))
  const pair = (at: number): SummaryPart => ({ value: separate(keyAndValue(at).flatMap(piecesOf), ' = ') })

  if (flat.isSizeAndHeader(entry)) return named(SIZE_AND_HEADER_PATHS.map((path) => layout.row(path)))
  if (holdsScalars(layout, row)) return [{ value: piecesOf(row) }]
  if (isArray(shape) || shape.code.toLowerCase().endsWith('records')) return []
  if (shape.role === 'batch') return summarizeBatch(layout, row)
  if (shape.role === 'record' || shape.role === 'message') {
    const parts = keyAndValue(row)
    // Kafka's own types say which part they are, and its metadata records never have a key.
    const isOwnType = (at: number): boolean => layout.shape(at).struct !== undefined
    const isImplied = (at: number): boolean => at === parts[0] && !layout.content(at) && parts.some(isOwnType)
    return parts.flatMap((at): SummaryPart[] => {
      const words = nameRecordPart(layout, at, topicNames)
      if (!words) return isImplied(at) ? [] : named([at])
      return [{ name: isOwnType(at) ? undefined : layout.name(at), value: separate(words, ' ') }]
    })
  }
  if (shape.role === 'recordHeader') return [pair(row)]
  if (isHeaderCount(shape)) {
    const headers = layout.children(layout.parent(row)).filter((at) => layout.shape(at).role === 'recordHeader')
    return headers.slice(0, MAX_PARTS).map(pair)
  }
  const fields = layout
    .children(row)
    .filter((child) => !isOmitted(layout, child, shape))
    .slice(0, MAX_PARTS)
    .map((at) => (isUnwrapped(layout, at) ? knownTagField(layout, at) : at))
  if (shape.role !== 'element') return named(fields)
  const key = nameElement(layout, row, topicNames)
  const marks = markUnderReplicated(layout, row)
  if (!key) return [...marks, ...named(fields)]
  const others = fields.filter((at) => at !== key.row)
  if (key.isAbbreviated) return [...named([key.row]), ...marks, ...named(others)]
  // The name stands for its field, unless that is an id.
  const name: SummaryPart = { value: [key], className: 'row-element' }
  return [name, ...marks, ...named(layout.shape(key.row).code === 'uuid' ? fields : others)]
}

/** A partition says that it is under-replicated, and a topic how many of its partitions are. */
function markUnderReplicated(layout: Layout, element: number): SummaryPart[] {
  const rows = listUnderReplicated(layout, element)
  if (rows.length === 0) return []
  const isPartition = layout.parent(rows[0]!) === element
  const name = isPartition ? UNDER_REPLICATED : `${formatNumber(rows.length)} ${UNDER_REPLICATED}`
  return [{ name, className: 'is-unusual' }]
}

const errorName = (layout: Layout, row: number): string =>
  layout.shape(row).name.endsWith('ErrorCode') && layout.value(row) !== 0 ? ` ${meaningOf(layout, row) ?? ''}` : ''

/** The row of a field of a batch's header; -1 if the bytes end before it. */
function batchField(layout: Layout, batch: number, name: string): number {
  const end = layout.subtreeEnd(batch)
  for (let row = batch + 1; row < end && layout.isLeaf(row); row++) if (layout.shape(row).name === name) return row
  return -1
}

function summarizeBatch(layout: Layout, batch: number): SummaryPart[] {
  const field = (name: string): number => batchField(layout, batch, name)
  if (field('recordCount') < 0) return []
  const number = (name: string): bigint => BigInt(layout.value(field(name)) as number | bigint)
  const [first, delta, producer] = [number('baseOffset'), number('lastOffsetDelta'), number('producerId')]
  const flags = (meaningOf(layout, field('attributes')) ?? '').split(', ').filter((flag) => /trans|control/.test(flag))
  const time = meaningOf(layout, field('baseTimestamp'))?.replace(/^([\d-]+)T([\d:]+)\.\d+Z$/, '$1 $2')
  const isCrcRight = hasRightCrc(layout, field('crc'))
  const crc = isCrcRight === true ? 'CRC matches' : 'wrong CRC'
  const texts = [
    delta <= 0n ? `offset ${first}` : `offsets ${first} to ${first + delta}`,
    ...flags,
    time,
    producer < 0n ? 'no producer ID' : `producer ID ${producer}`,
    isCrcRight === undefined ? undefined : crc,
  ]
  return texts.flatMap((name) => (name === undefined ? [] : [{ name }]))
}

interface RowSummaryProps {
  readonly flat: FlatTree
  readonly entry: number
}

/** The one-line summary of a folded row. A click on a value edits it. A batch begins with its compression. */
export function RowSummary({
  flat,
  entry,
  parts,
}: RowSummaryProps & { readonly parts: readonly SummaryPart[] }): ReactElement {
  const commands = useTreeCommands()
  const edit = (event: MouseEvent, row: number): void => {
    event.stopPropagation()
    ignoreSecondClick()
    commands.unfoldAndEdit(flat.layoutOf(entry).path(row))
  }
  const renderPiece = ({ text, row }: Piece): ReactElement | string =>
    row === undefined ? (
      text
    ) : (
      <span
        key={row}
        className={text === 'null' ? 'is-null' : isFailure(flat.layoutOf(entry), row) ? 'is-failure' : undefined}
        onClick={(event) => edit(event, row)}
      >
        {text}
      </span>
    )
  return (
    <>
      {flat.shape(entry).role === 'batch' && <Compression flat={flat} entry={entry} />}
      <span className={flat.shape(entry).role === 'batch' ? 'row-summary is-plain' : 'row-summary'} translate="no">
        {parts.map(({ name, value, className }, i) => (
          <span key={i} className={className}>
            {name} {value !== undefined && <code>{value.map(renderPiece)}</code>}
          </span>
        ))}
      </span>
    </>
  )
}

function Compression({ flat, entry }: RowSummaryProps): ReactElement | null {
  const commands = useTreeCommands()
  const layout = flat.layoutOf(entry)
  const row = batchField(layout, flat.row(entry), 'attributes')
  if (row < 0) return null
  const [path, attributes] = [layout.path(row), Number(layout.value(row))]
  const options = compressionsFor(2).map(({ id, name }) => ({ value: id, label: id === 0 ? 'no compression' : name }))
  if (layout.subject.fixed || !layout.isWhole(flat.row(entry)))
    return <code>{options.find(({ value }) => value === (attributes & 7))?.label}</code>
  return (
    <span className="row-editor" onClick={stopPropagation} onDoubleClick={stopPropagation}>
      <Choice
        path={path}
        label={`Compression of ${layout.name(flat.row(entry))}`}
        value={attributes & 7}
        options={options}
        first={false}
        onChoose={(codec) => void commands.set(path, (attributes & ~7) | codec)}
      />
    </span>
  )
}
