/** Draws a figure of the course: a question and its presets, the bytes, the answer, and the rule. */
import { type ReactNode, useId, useMemo, useState } from 'react'
import ENCODED from 'virtual:figure-frames'
import { useStore } from 'zustand'
import { base64Decode, formatQuantity, getApi, sameBytes } from '../../../../codec/index.ts'
import type { DocumentState } from '../../../document/byte-document.ts'
import { Prose } from '../../../features/article/prose.tsx'
import { Calculator } from '../../../features/calculator/calculator.tsx'
import { type Converted, encodeText } from '../../../features/calculator/convert.ts'
import { OpenLink } from '../../../features/share/open-link.tsx'
import { WIRE_TYPES } from '../../../text/reference/wire-types.ts'
import { Segmented } from '../../../ui/segmented.tsx'
import { usePrinting } from '../../../ui/use-printing.ts'
import { countCells } from '../../../viewer/fields/field-lines.ts'
import { FieldsView } from '../../../viewer/fields/fields-view.tsx'
import { SelectedField } from '../../../viewer/fields/figure.tsx'
import { describeChanges, describeNumber } from './describe-changes.ts'
import { findChanges } from './figure-changes.ts'
import { createFigureDocuments, type FigureDocuments } from './figure-documents.ts'
import { figureLines, markChanges } from './figure-lines.ts'
import { type Answer, type CalculatorFigure, type Figure, type FigureTexts, fullPath } from './figure.ts'
import type { EncodedFigures } from './preset-frames.ts'
import './live-figure.css'

/** A row that starts with more cells than this gets smaller type. */
const MAX_LARGE_CELLS = 10

/** The documents outlive the page, so a figure is as the reader left it after Back. */
const loaded = new Map<Figure, FigureDocuments>()

/** A figure can be drawn once this has resolved. */
export async function loadFigure(figure: Figure): Promise<void> {
  if (loaded.has(figure)) return
  const presets = (ENCODED as EncodedFigures)[figure.id]!.map((frames) =>
    frames.map(({ base64, spec }) => ({ bytes: base64Decode(base64)!, spec })),
  )
  loaded.set(figure, await createFigureDocuments(figure, presets))
}

interface FigureBoxProps extends FigureTexts {
  readonly presets?: ReactNode
  /** Listed on paper and without scripts, where nothing can be tried. */
  readonly answers: readonly Answer[]
  readonly children: ReactNode
}

function FigureBox({ id, question, rule, presets, answers, children }: FigureBoxProps) {
  const questionId = useId()
  return (
    <>
      <figure className="live-figure" data-figure={id} aria-labelledby={questionId}>
        <figcaption>
          <b id={questionId}>{question}</b>
          {presets}
        </figcaption>
        {children}
        <dl className="figure-answers">
          {answers.map(({ label, answer }, i) => (
            <div key={label}>
              <dt>{i === 0 ? `${label} (shown)` : label}</dt>
              <dd>
                <Prose text={answer} />
              </dd>
            </div>
          ))}
        </dl>
      </figure>
      <p className="figure-rule">
        <Prose text={rule} />
      </p>
    </>
  )
}

export function LiveCalculator({ figure: { wireType, ...box } }: { readonly figure: CalculatorFigure }) {
  const wire = { ...WIRE_TYPES.find(({ name }) => name === wireType)!, example: box.answers[0]!.label }
  const answerTo = ({ value, bytes }: Converted): string =>
    box.answers.find(({ label }) => sameBytes(encodeText(wire, label), bytes))?.answer ?? describeNumber(value, bytes)
  return (
    <FigureBox {...box}>
      <Calculator
        wire={wire}
        showsExample={usePrinting()}
        renderResult={(converted) => (
          <p className="figure-result">
            <Prose text={converted && answerTo(converted)} />
          </p>
        )}
      />
    </FigureBox>
  )
}

interface FigureSelection {
  /** The index of the row. */
  readonly row: number
  readonly path: string | undefined
}

export function LiveFigure({ figure }: { readonly figure: Figure }) {
  const { id, question, rule, presets, bar, isReadOnly = false } = figure
  const { rows, store, choosePreset, findPreset } = loaded.get(figure)!
  const current = useStore(store)
  const states = usePrinting() ? store.getInitialState() : current
  const [selection, setSelection] = useState<FigureSelection>()
  const selectedIn = (row: number): string | undefined => (selection?.row === row ? selection.path : undefined)
  const start = useMemo(() => rows.map((row, i) => figureLines(row, store.getInitialState()[i]!)), [rows, store])
  const lines = rows.map((row, i) => {
    const shown = figureLines(row, states[i]!, selectedIn(i))
    return bar ? shown : markChanges(shown, start[i]!)
  })
  const sizes = bar ? rows.map((row, i) => measure(states[i]!, fullPath(row, bar.path))) : []
  const preset = presets[findPreset(states)]
  const choices = (
    <Segmented
      label="Try"
      options={presets.map(({ label }) => ({ label, value: label }))}
      value={preset?.label}
      onChange={(chosen) => {
        setSelection(undefined)
        choosePreset(presets.findIndex(({ label }) => label === chosen))
      }}
    />
  )
  return (
    <FigureBox id={id} question={question} rule={rule} presets={choices} answers={presets}>
      <div
        className={rows.length > 1 ? 'figure-rows is-stacked' : 'figure-rows'}
        data-dense={start.some((one) => countCells(one) > MAX_LARGE_CELLS) || undefined}
      >
        {rows.map(({ label, about, document }, i) => (
          <div key={i} className="figure-row">
            {label !== undefined && (
              <p className="figure-label">
                <b>{label}</b> {about}
              </p>
            )}
            <FieldsView
              document={document}
              lines={lines[i]!}
              label={label ?? nameFrame(states[i]!)}
              isReadOnly={isReadOnly}
              selected={selectedIn(i)}
              onSelect={(path) => setSelection({ row: i, path })}
            />
            {bar && <SizeBar name={bar.name} size={sizes[i]!} max={Math.max(...sizes)} />}
          </div>
        ))}
      </div>
      <div className="figure-foot">
        <p role="status">
          <Prose text={preset?.answer} />
        </p>
        {/* Outside the status, which a screen reader would speak at every keystroke. */}
        {!preset && (
          <p>
            <Prose text={describeChanges(findChanges(rows, states, start), presets[0]!.label)} />
          </p>
        )}
        <FrameLinks states={states} selection={selection} />
      </div>
      {selection && (
        <SelectedField
          document={rows[selection.row]!.document}
          lines={lines[selection.row]!}
          selected={selection.path}
          label={`About this field, in the figure “${question}”`}
        />
      )}
    </FigureBox>
  )
}

function measure({ layout }: DocumentState, path: string): number {
  const row = layout.row(path)
  return layout.end(row) - layout.start(row)
}

const SizeBar = ({ name, size, max }: { readonly name: string; readonly size: number; readonly max: number }) => (
  <p className="figure-bar">
    {name}{' '}
    <svg aria-hidden="true">
      <rect width={`${Math.round((100 * size) / max)}%`} height="100%" rx="2" />
    </svg>
    <b>{formatQuantity(size, 'byte')}</b>
  </p>
)

const nameFrame = ({ spec }: DocumentState): string => `${getApi(spec.apiKey!)!.name} v${spec.version!} ${spec.side!}`

interface FrameLinksProps {
  readonly states: readonly DocumentState[]
  readonly selection: FigureSelection | undefined
}

/** Opens the current bytes in the editor. Rows with the same name share a link, which opens the selected one. */
function FrameLinks({ states, selection }: FrameLinksProps) {
  const selected = selection && states[selection.row]
  const preferred = selected ? [selected, ...states] : states
  return (
    <p className="figure-links" title="Open these bytes in the editor">
      {[...new Set(states.map(nameFrame))].map((name) => {
        const state = preferred.find((one) => nameFrame(one) === name)!
        // The editor reads a frame with the header of its version.
        const { headerVersion: _, ...spec } = state.spec
        const frame = { bytes: state.bytes, spec, unedited: state.unedited, typed: state.typed }
        const partner = states.find((other) => other.spec.side !== spec.side)
        const [request, response] = spec.side === 'request' ? [frame, partner] : [partner, frame]
        const path = state === selected ? selection?.path : undefined
        return (
          <OpenLink key={name} request={request} response={response} side={spec.side} path={path}>
            {name}
          </OpenLink>
        )
      })}
    </p>
  )
}
