/** One step of a finding: its text, the state after it, and the fields that prove it. */
import { useEffect, useMemo, useRef, useState } from 'react'
import {
  type Finding,
  type FindingDiagram,
  parseFollowed,
  type PartitionRef,
  specLabel,
  visibleText,
} from '../../../../codec/index.ts'
import { Phrase } from '../../../ui/phrase.tsx'
import { useConversation } from '../../../features/conversation/conversation-store.ts'
import type { ShowSource } from '../../../features/state/state-value.tsx'
import { StateView } from '../../../features/state/state-view.tsx'
import { useMaxCells, useOpenedFold, useStateQuery } from '../../../features/state/use-state-query.ts'
import { StepArrows, StepFrame } from '../../../features/story/step-parts.tsx'
import type { FoundFrame } from '../../../workers/paste-types.ts'
import { captureDocuments } from '../frame-documents.ts'
import { contextParts, proofParts } from './proof-parts.ts'

interface FindingStepProps {
  readonly finding: Finding
  /** Counted from 1. */
  readonly number: number
  readonly diagram: FindingDiagram | undefined
  readonly onOpenFrame: ShowSource
}

export function FindingStep({ finding, number, diagram, onOpenFrame }: FindingStepProps) {
  const { title = '', text = '', frames = [] } = finding.evidence[number - 1] ?? {}
  const rows = diagram?.rows.flatMap(({ row, steps }) => (steps.includes(number) ? row : [])) ?? []
  const proofs = frames.filter(({ paths }) => paths.length > 0)
  const indexes = frames.map(({ frame }) => frame)
  const after = Math.max(-1, ...indexes, ...rows.map(({ stateFrame }) => stateFrame))
  const partyOf = (frame: number): string => {
    const row = rows.find((one) => one.kind !== 'close' && one.stateFrame === frame)
    if (!row || row.kind === 'fold') return ''
    const [from, to] = [row.from, row.to].map((lane) => diagram!.lanes[lane]!)
    const name = ({ kind, name: own }: NonNullable<typeof from>): string => (kind === 'client' && row.client) || own
    return `from ${name(from!)} to ${name(to!)}`
  }
  return (
    <div className="story-panel is-current">
      <div className="story-text">
        <h2>{visibleText(title)}</h2>
        <p>{visibleText(text)}</p>
        {diagram && rows.length > 0 && <StepArrows rows={rows} lanes={diagram.lanes} />}
      </div>
      {diagram && (
        <>
          {proofs.map(({ frame, paths }) => (
            <ProofBytes key={frame} frame={frame} paths={paths} party={partyOf(frame)} onOpenFrame={onOpenFrame} />
          ))}
          {proofs.length === 0 && (
            <Phrase as="p" className="story-part finding-note">
              This step has no bytes: it is about{' '}
              {frames.length === 0 ? 'the connection itself, not about a frame' : 'when a frame was sent'}.
            </Phrase>
          )}
          <StepState finding={finding} index={number - 1} after={after} onOpenFrame={onOpenFrame} />
        </>
      )}
    </div>
  )
}

interface StepStateProps {
  readonly finding: Finding
  readonly index: number
  readonly after: number
  readonly onOpenFrame: ShowSource
}

function StepState({ finding: { subject, evidence }, index, after, onOpenFrame }: StepStateProps) {
  const conversation = useConversation()
  const root = useRef<HTMLDivElement>(null)
  const [partition, setPartition] = useState<PartitionRef>()
  const [range, onRange] = useOpenedFold(JSON.stringify(partition ?? null))
  const followed = parseFollowed(`${subject.kind}:${subject.name}`)
  const options = { after, followed, partition, range, maxCells: useMaxCells(root) }
  const state = useStateQuery(JSON.stringify([evidence[index]?.frames, index, options]), () =>
    conversation.callSequence((run) => run.stateAfter(evidence, index, options)),
  )
  const paths = evidence[index]?.frames.flatMap((proof) => proof.paths) ?? []
  const isAboutReplicas = paths.length > 0 && paths.every((path) => /\.(?:LeaderId|Isr|IsrNodes)$/.test(path))
  const onPartition = (next: PartitionRef): void => {
    setPartition(next)
    // The clicked partition's row leaves the table, so the panel takes the focus.
    root.current?.closest<HTMLElement>('.story-side')?.focus({ preventScroll: true })
  }
  return (
    <div ref={root} className="story-state">
      {state && state.sections.length + state.partitions.length > 0 && (
        <StateView
          state={state}
          onShow={onOpenFrame}
          onPartition={onPartition}
          onRange={onRange}
          hidesLog={isAboutReplicas && !partition}
        />
      )}
    </div>
  )
}

interface ProofBytesProps {
  readonly frame: number
  readonly paths: readonly string[]
  readonly party: string
  readonly onOpenFrame: ShowSource
}

function ProofBytes({ frame, paths, party, onOpenFrame }: ProofBytesProps) {
  const conversation = useConversation()
  /** Null if it cannot be read. */
  const [found, setFound] = useState<FoundFrame | null>()
  useEffect(() => {
    conversation.readFrame(frame).then(setFound, () => setFound(null))
  }, [conversation, frame])
  const key = paths.join('\n')
  const parts = useMemo(() => {
    const layout = found && captureDocuments.of(found).store.getState().layout
    const outlined = layout ? proofParts(layout, key.split('\n')) : []
    return { outlined, context: layout ? contextParts(layout, outlined) : [] }
  }, [found, key])
  if (found === undefined) return null
  if (found === null) return <p className="story-part finding-note">The bytes of this frame cannot be read any more.</p>
  const title = specLabel(found.spec)
  return (
    <StepFrame
      title={title}
      party={party}
      document={captureDocuments.of(found)}
      {...parts}
      link={(selected) => (
        <button type="button" className="finding-link" onClick={() => onOpenFrame(frame, selected ?? paths[0])}>
          <Phrase>Open the whole {found.spec.format === 'recordset' ? 'batch' : 'frame'}</Phrase>
          <span className="visually-hidden">{`: ${title}`}</span>
        </button>
      )}
    />
  )
}
