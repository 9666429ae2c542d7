/** The bytes behind the values on an arrow, in the Fields view. */
import { useMemo, useState } from 'react'
import { type ArrowRow, findField, frameParts, type ArrowLabel, type Layout } from '../../../../codec/index.ts'
import { useDocument } from '../../../document/shown-bytes.ts'
import { useConversationState } from '../../../features/conversation/conversation-store.ts'
import { excerptLines } from '../../../viewer/fields/field-lines.ts'
import { FieldsView } from '../../../viewer/fields/fields-view.tsx'
import type { FoundFrame } from '../../../workers/paste-types.ts'
import { useDocumentOf } from '../frame-documents.ts'

type OpenFrame = (frame: number, path: string | undefined) => void

/** How many parts are shown of a value that has fields of its own. */
const MAX_PARTS = 5

const pathsOf = ({ parts }: ArrowLabel): string[] => parts.flatMap(({ path }) => path ?? [])

/** The path of a label's most telling field: an error, or else the first value. */
const mainPath = ({ parts }: ArrowLabel): string | undefined =>
  (
    parts.find(({ kind, path }) => kind !== 'text' && path !== undefined) ??
    parts.find(({ path }) => path !== undefined)
  )?.path

/** The frame and field at which a step's whole frame opens. */
export function decidingField({
  request,
  response,
  exchange,
}: ArrowRow): { readonly frame: number; readonly path: string | undefined } | undefined {
  const labels = [response, request].filter((label) => label !== undefined).filter(({ frame }) => frame >= 0)
  const label = labels.find((one) => mainPath(one) !== undefined) ?? labels.at(-1)
  return label && exchange >= 0 ? { frame: label.frame, path: mainPath(label) } : undefined
}

export function StepBytes({ step, onOpenFrame }: { readonly step: ArrowRow; readonly onOpenFrame: OpenFrame }) {
  const exchange = useConversationState((open) => open.exchange)
  if (exchange?.frame !== step.exchange) return null
  return (['request', 'response'] as const).map((side) => {
    const [label, frame] = [step[side], exchange[side]]
    return (
      label &&
      label.frame >= 0 &&
      frame && (
        <FrameBytes
          key={label.frame}
          title={`${step.title} ${side}`}
          label={label}
          frame={frame}
          onOpenFrame={onOpenFrame}
        />
      )
    )
  })
}

interface FrameBytesProps {
  readonly title: string
  readonly label: ArrowLabel
  readonly frame: FoundFrame
  readonly onOpenFrame: OpenFrame
}

function FrameBytes({ title, label, frame, onOpenFrame }: FrameBytesProps) {
  const document = useDocumentOf()(frame)
  const layout = useDocument(document, (state) => state.layout)
  const [chosen, setChosen] = useState<string>()
  const paths = pathsOf(label).join('\n')
  const lines = useMemo(() => excerptLines(layout, partsAt(layout, paths.split('\n'))), [layout, paths])
  const selected = chosen ?? mainPath(label)
  return (
    <section className="step-part">
      <h3>
        <bdi translate="no">{title}</bdi>
        <button
          type="button"
          className="step-link"
          aria-label={`Open the whole frame: ${title}`}
          onClick={() => onOpenFrame(label.frame, selected)}
        >
          Open the whole frame
        </button>
      </h3>
      <FieldsView
        document={document}
        lines={lines}
        selected={selected}
        label={`Deciding fields of the ${title}`}
        onSelect={setChosen}
        isReadOnly
      />
    </section>
  )
}

/** The parts of a frame at these paths. A frame whose label has no paths shows its first error code. */
function partsAt(layout: Layout, paths: readonly string[]) {
  const rows = paths
    .map((path) => (path === '' ? findField(layout, /ErrorCode$/) : layout.row(path)))
    .filter((row) => row >= 0)
  return rows.flatMap((row) => {
    const parts = frameParts(layout, { start: layout.start(row), end: layout.end(row) })
    // The count of an array of structs is enough.
    return parts.slice(0, layout.shape(row).field?.schema.fields ? 1 : MAX_PARTS)
  })
}
