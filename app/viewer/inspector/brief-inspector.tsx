/** The inspector's three columns for a field: its bytes, its encoding, and its meaning or what its edit changed. */
import { useEffect, useRef } from 'react'
import {
  type Diagnostic,
  elementName,
  formatQuantity,
  hexText,
  labelType,
  type Layout,
  printable,
  secretsIn,
} from '../../../codec/index.ts'
import { titleOfType } from '../../text/type-title.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { useView } from '../../ui/view-store.ts'
import { Column, FaultChange, FaultColumns, SideEffectsColumn } from './column.tsx'
import { type InspectedNode, NodeExtent, ShortCrumbs } from './crumbs.tsx'
import { derivation, type DerivationStep } from './derivation.ts'
import { fieldStart, prefixLength, prefixRow } from '../grid/leaves.ts'
import { unsignedVarint } from './derive/varints.ts'
import { NodeBytes } from './node-bytes.tsx'
import { StepList } from './node-details.tsx'
import { MeaningText, useMeaning } from './node-meaning.tsx'
import type { SideEffect } from './side-effects.ts'
import './inspector.css'
import './brief-inspector.css'

/** How the sentence about each kind of length prefix begins. */
const LENGTH_LEADS = {
  fixed: 'The length comes first',
  compact: 'The length is stored plus one, as a varint',
  zigzag: 'The length is a zigzag varint',
} as const

function findLengthKind(layout: Layout, row: number): keyof typeof LENGTH_LEADS | undefined {
  const prefix = prefixRow(layout, row)
  const { code } = layout.shape(prefix < 0 ? row : prefix)
  if (prefix >= 0 && code === 'varint') return 'zigzag'
  if (code === 'compactString' || code === 'compactBytes') return 'compact'
  const isFixed = prefix >= 0 ? code === 'int32' : code === 'string' || code === 'bytes'
  return isFixed ? 'fixed' : undefined
}

/** Longer content is not checked for being text. */
const MAX_TEXT_BYTES = 4096

/**
 * Explains the length prefix of a string or byte array, with hex in backticks. Undefined for rows without a length
 * prefix, for truncated ones, and for rows with children.
 */
function describeLength(layout: Layout, row: number, isMasked: boolean): string | undefined {
  const kind = layout.isLeaf(row) && layout.isWhole(row) ? findLengthKind(layout, row) : undefined
  const content = layout.content(row)
  if (kind === undefined || content === undefined) return undefined
  const start = fieldStart(layout, row)
  const prefix = layout.bytes.subarray(
    start,
    start < layout.start(row) ? layout.start(row) : start + prefixLength(layout, row),
  )
  const lead = `${LENGTH_LEADS[kind]}: hex \`${hexText(prefix)}\``
  if (content === null) return `${lead} means null. No bytes follow.`
  const value =
    kind === 'fixed'
      ? `${content.length}, big-endian`
      : `${unsignedVarint(prefix, 32).value}, which stands for ${content.length}`
  const { code, notation } = layout.shape(row)
  const mayBeText = !isMasked && !notation && content.length <= MAX_TEXT_BYTES
  const isText = /string|text/i.test(code) || (mayBeText && printable(content) !== null)
  const follows =
    content.length === 0 ? 'No bytes follow.' : `That many bytes follow${isText ? ', here UTF-8 text' : ''}.`
  return `${lead} is ${value}. ${follows}`
}

/** Explains the count of an array in the same way. Undefined for other rows, and for a count that is not valid. */
function describeCount(layout: Layout, row: number): string | undefined {
  const isArray = ['array', 'compactArray'].includes(layout.shape(row).code)
  if (!isArray || layout.isLeaf(row)) return undefined
  const { role, code } = layout.shape(row + 1)
  const isCompact = role === 'compactCount'
  if (!isCompact && (role !== 'count' || code !== 'int32')) return undefined
  const hex = hexText(layout.bytes.subarray(layout.start(row + 1), layout.end(row + 1)))
  const count = derivation(layout, row + 1).result
  if (typeof count !== 'number' || count < -1) return undefined
  const lead = `The count ${isCompact ? 'is stored plus one, as a varint' : 'comes first'}: \`${hex}\``
  if (count === -1) return `${lead} means null, so no element follows.`
  const elements = count === 0 ? 'no element' : formatQuantity(count, 'element')
  return `${lead} is ${isCompact ? count + 1 : count}, so ${elements} ${count > 1 ? 'follow' : 'follows'}.`
}

/** Here the steps run on in one paragraph, where these labels would read as the first word of their sentences. */
const withColon = (step: DerivationStep): DerivationStep =>
  ['Count', 'Length', 'Marker'].includes(step.about) ? { ...step, about: `${step.about}:` } : step

export interface InspectorContent extends InspectedNode {
  /** Whether the node is under the pointer, and not the selected one. */
  readonly isPreview: boolean
  /** If the page selected the node by itself: the reason. */
  readonly note: string | undefined
  readonly fault: Diagnostic | undefined
  readonly effects: readonly SideEffect[]
  /** The records of a compressed batch, if they are decompressed. */
  readonly decompressed: Uint8Array | undefined
}

const useIsMasked = (layout: Layout, row: number): boolean =>
  !useView((view) => view.secretsShown) && secretsIn(layout, row).length > 0

export function BriefInspector({ isPreview, note, fault, effects, decompressed, ...node }: InspectorContent) {
  const { layout, row } = node
  const masked = useIsMasked(layout, row)
  const heading = (
    <>
      <ShortCrumbs {...node} /> <NodeExtent layout={layout} row={row} /> {isPreview && <span>Preview</span>}
    </>
  )
  return (
    <div className="inspector inspector-brief" data-open="false" data-region={layout.shape(row).region}>
      <Column title={heading} className="inspector-field">
        {fault?.range && fault.replacement ? (
          <FaultChange before={layout.bytes.subarray(fault.range.start, fault.range.end)} after={fault.replacement} />
        ) : (
          <NodeBytes layout={layout} row={row} isExpanded={false} />
        )}
      </Column>
      {fault ? <FaultColumns fault={fault} /> : <Encoding {...node} masked={masked} decompressed={decompressed} />}
      {!fault && effects.length > 0 && <SideEffectsColumn effects={effects} />}
      {!fault && effects.length === 0 && <Description {...node} masked={masked} note={note} />}
    </div>
  )
}

interface FigureInspectorProps extends Omit<InspectedNode, 'bytes'> {
  readonly effects: readonly SideEffect[]
  readonly label: string
}

/** Between a field and an explanation that has risen to it. */
const FIELD_GAP_PX = 8

/** What an explanation must not cover: the chosen field, its editor, and the fields that an edit has changed. */
const UNCOVERED = '.field:is(.is-active, .is-changed), .field-editor *'

/** On a phone, the explanation of a field that the visitor chose rises into the screen, as far as it has room. */
function keepInSight(explanation: HTMLElement): void {
  const figure = explanation.parentElement!
  if (!figure.querySelector('.fields:focus-within')) return
  const bottoms = [...figure.querySelectorAll(UNCOVERED)].map((one) => one.getBoundingClientRect().bottom)
  const room = innerHeight - Math.max(0, ...bottoms) - FIELD_GAP_PX
  explanation.style.setProperty('--sticky-bottom', `${Math.min(0, room - explanation.offsetHeight)}px`)
  explanation.dataset['sticky'] = ''
}

/** The same below a figure. That shows the bytes, so the description takes their place. */
export function FigureInspector({ layout, row, effects, label }: FigureInspectorProps) {
  const masked = useIsMasked(layout, row)
  const meaning = useMeaning(layout, row, masked)
  const element = useRef<HTMLDivElement>(null)
  useEffect(() => keepInSight(element.current!))
  const heading = (
    <>
      <b translate="no">{elementName(layout, row)}</b>{' '}
      <NodeExtent layout={layout} row={row} start={layout.start(row)} />
    </>
  )
  return (
    <div ref={element} className="inspector-brief is-below-figure" role="region" aria-label={label}>
      <Column title={heading} className="node-meaning">
        <MeaningText {...meaning} />
      </Column>
      <Encoding layout={layout} row={row} masked={masked} />
      {effects.length > 0 && <SideEffectsColumn effects={effects} />}
    </div>
  )
}

interface MaskedNode extends Omit<InspectedNode, 'bytes'> {
  readonly masked: boolean
}

function Encoding({ layout, row, masked, decompressed }: MaskedNode & Partial<Pick<InspectorContent, 'decompressed'>>) {
  const shape = layout.shape(row)
  const sentences = describeLength(layout, row, masked) ?? describeCount(layout, row)
  const { steps } = sentences === undefined ? derivation(layout, row, masked, decompressed) : { steps: [] }
  const type = labelType(shape)
  const title = (
    <>
      {['none', 'struct'].includes(shape.code) ? 'Parts' : 'Encoding'}{' '}
      {type !== '' && (
        <code className="node-type" title={titleOfType(type)}>
          {type}
        </code>
      )}
    </>
  )
  const length = steps.reduce((sum, { about, text }) => sum + about.length + text.length + 4, sentences?.length ?? 0)
  return (
    <Column title={title} length={length - 10} className="node-steps">
      {sentences === undefined ? (
        <StepList steps={steps.map(withColon)} />
      ) : (
        <Phrase as="p">
          {sentences.split('`').map((part, i) => (i % 2 === 0 ? part : <code key={i}>{part}</code>))}
        </Phrase>
      )}
    </Column>
  )
}

function Description({ layout, row, masked, note }: MaskedNode & Pick<InspectorContent, 'note'>) {
  const meaning = useMeaning(layout, row, masked)
  const { description, value } = meaning
  if (note !== undefined)
    return (
      <Column title="Note" length={note.length}>
        <p className="inspector-note">{note}</p>
      </Column>
    )
  if (description === undefined && value === undefined) return null
  const length = [description, value?.name, value?.about].join(' ').length
  return (
    <Column title="Description" length={length} className="node-meaning">
      <MeaningText {...meaning} />
    </Column>
  )
}
