/** Renders the cluster's state after a step. It gets plain data, so that captures and stories can share it. */
import {
  errorName,
  formatLeader,
  type PartitionRef,
  type ProducerView,
  type QuorumView,
  type ShareView,
  type StateSection,
  type ModelState,
  visibleText,
} from '../../../codec/index.ts'
import { useState } from 'react'
import { Phrase } from '../../ui/phrase.tsx'
import { GroupPart } from './group-part.tsx'
import {
  Figures,
  formatList,
  PartitionHeader,
  StatePart,
  ShowSourceContext,
  type ShowSource,
  StateValueView,
  StateTable,
} from './state-value.tsx'
import { OffsetStripView, type OffsetStripViewProps } from './strip-view.tsx'
import './state.css'

const MIN_LISTED_PARTITIONS = 3

interface StateViewProps extends Pick<OffsetStripViewProps, 'onRange' | 'hidesLog'> {
  readonly state: ModelState
  readonly onShow: ShowSource
  /** Requests the strip of another partition. */
  readonly onPartition: (partition: PartitionRef) => void
}

export function StateView({
  state: { time, sections, partitions },
  onShow,
  onPartition,
  ...stripProps
}: StateViewProps) {
  const [showsAll, setShowsAll] = useState(false)
  const when = time === undefined ? 'after this step' : `at ${(time / 1e6).toFixed(3)} s`
  const drawn = sections.find((section) => section.kind === 'strip')?.name
  const others = partitions.filter(({ name }) => name !== drawn)
  const changed = others.findLastIndex(
    ({ leader, highWatermark }) => leader?.isChanged === true || highWatermark?.isChanged,
  )
  const count = Math.max(MIN_LISTED_PARTITIONS, changed + 1)
  const more = others.length > count && (
    <button type="button" className="state-action" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
      {showsAll ? 'Fewer' : `${others.length - count} more`}
    </button>
  )
  return (
    <ShowSourceContext value={onShow}>
      {sections.map((section, i) => (
        <StateSectionView key={`${section.kind} ${i}`} section={section} note={i === 0 ? when : ''} {...stripProps} />
      ))}
      {others.length > 0 && (
        <StatePart title="Partitions" note={<>as last seen {more}</>}>
          <StateTable columns={['Partition', 'Leader', 'High watermark']}>
            {others
              .slice(0, showsAll ? undefined : count)
              .map(({ topic, partition, cluster, name, leader, highWatermark }) => (
                <tr key={`${name} ${cluster ?? ''}`}>
                  <PartitionHeader name={name}>
                    <button
                      type="button"
                      className="state-link"
                      translate="no"
                      title="Show its log"
                      onClick={() => onPartition({ topic, partition, cluster })}
                    >
                      {visibleText(cluster === undefined ? name : `${name} (${cluster})`)}
                    </button>
                  </PartitionHeader>
                  <td>
                    <StateValueView of={leader} format={formatLeader} />
                  </td>
                  <td>
                    <StateValueView of={highWatermark} />
                  </td>
                </tr>
              ))}
          </StateTable>
        </StatePart>
      )}
      <p className="state-note state-key">
        {sections.length + others.length === 0 ? (
          'No group, partition or producer is known at this step.'
        ) : (
          <Phrase>
            Values in <i>italics</i> are inferred. Each value opens its field.
          </Phrase>
        )}
      </p>
    </ShowSourceContext>
  )
}

export function StateSectionView({
  section,
  note,
  ...stripProps
}: { readonly section: StateSection; readonly note: string } & Omit<OffsetStripViewProps, 'strip'>) {
  switch (section.kind) {
    case 'group':
      return <GroupPart group={section} note={section.isSubject ? note : undefined} />
    case 'producer':
      return <ProducerPart {...section} note={note} isBrief={stripProps.isBrief} />
    case 'quorum':
      return <QuorumPart {...section} note={note} />
    case 'share':
      return <SharePart {...section} />
    case 'strip':
      return (
        <StatePart title={`Partition ${visibleText(section.name)}`} note={note}>
          <OffsetStripView strip={section} {...stripProps} />
        </StatePart>
      )
  }
}

function ProducerPart(producer: ProducerView & { readonly note: string } & Pick<OffsetStripViewProps, 'isBrief'>) {
  const { client, transactionalId, producerId, epoch, state, partitions, sequences, note } = producer
  const isTransactional = transactionalId !== undefined
  const hasError = sequences.some(({ outcome }) => typeof outcome?.value === 'number' && outcome.value !== 0)
  const isRoutine = producer.isBrief === true && isTransactional && !hasError
  return (
    <StatePart
      title={visibleText(isTransactional ? `Transaction ${transactionalId}` : `Producer ${client ?? ''}`)}
      note={[isTransactional && client !== undefined && `of ${visibleText(client)}`, note].filter(Boolean).join(', ')}
    >
      <Figures
        figures={{
          State: isTransactional && <StateValueView of={state} />,
          'Producer id': <StateValueView of={producerId} format={String} />,
          Epoch: <StateValueView of={epoch} />,
          Partitions: Boolean(partitions?.value.length) && (
            <StateValueView of={partitions} format={(names) => visibleText(formatFirstNames(names))} hidesBefore />
          ),
        }}
      />
      {sequences.length > 0 && !isRoutine && (
        <StateTable columns={['Partition', 'Sequence', 'Broker’s response']}>
          {sequences.map((row) => (
            <tr key={row.partition}>
              <PartitionHeader name={row.partition} />
              <td translate="no">
                <StateValueView of={row.sent} />{' '}
                <small>
                  {(row.epoch?.value !== epoch?.value || row.epoch?.before !== undefined) && (
                    <StateValueView of={row.epoch} name="epoch" hidesBefore />
                  )}{' '}
                  {(row.attempts?.value ?? 1) > 1 && <StateValueView of={row.attempts} name="attempt" hidesBefore />}
                </small>
              </td>
              <td>
                <Outcome {...row} />
              </td>
            </tr>
          ))}
        </StateTable>
      )}
    </StatePart>
  )
}

const MAX_NAMES = 6
const formatFirstNames = (names: readonly string[]): string =>
  formatList(names.slice(0, MAX_NAMES)) + (names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '')

function Outcome({ outcome, offset, acknowledged }: ProducerView['sequences'][number]) {
  if (outcome?.value === 'awaited') return <span className="state-unknown">none yet</span>
  if (outcome?.value !== 0 || !offset)
    return (
      <small>
        <StateValueView of={outcome} format={(code) => (code === 'awaited' ? 'none' : errorName(code))} hidesBefore />
      </small>
    )
  // With several requests in flight, the response can be to an earlier batch.
  const name = acknowledged && acknowledged.value >= 0 ? `sequence ${acknowledged.value} at offset` : 'offset'
  return <StateValueView of={{ ...offset, isChanged: offset.isChanged || outcome.isChanged }} name={name} hidesBefore />
}

const QuorumPart = ({ epoch, leader, voters, note }: QuorumView & { readonly note: string }) => (
  <StatePart title="KRaft quorum" note={note}>
    <Figures
      figures={{
        Leader: <StateValueView of={leader} format={(node) => (node < 0 ? 'none' : `Node ${node}`)} />,
        Epoch: <StateValueView of={epoch} />,
      }}
    />
    <StateTable columns={['Voter', 'Role', 'Epoch', 'Votes from']}>
      {voters.map(({ node, role, epoch: own, votes }) => (
        <tr key={node}>
          <th scope="row">{`Node ${node}`}</th>
          <td>
            <StateValueView of={role} />
          </td>
          <td>
            <StateValueView of={own} />
          </td>
          <td>{Boolean(votes?.value.length) && <StateValueView of={votes} format={formatList} hidesBefore />}</td>
        </tr>
      ))}
    </StateTable>
  </StatePart>
)

const SharePart = ({ group, partition, startOffset, ranges }: ShareView) => (
  <StatePart
    title={`Share group ${visibleText(group)}`}
    note={
      <>
        <Phrase>on {visibleText(partition)}</Phrase>
        {startOffset && (
          <>
            <Phrase>, </Phrase>
            <StateValueView of={startOffset} name="start offset" hidesBefore />
          </>
        )}
      </>
    }
  >
    <StateTable columns={['Offset', 'State', 'Deliveries', 'Ack']}>
      {ranges.map(({ first, last, state, deliveryCount, acknowledgement, client }) => (
        <tr key={first}>
          <th scope="row">{first === last ? first : `${first} to ${last}`}</th>
          <td translate="no">
            <StateValueView of={state} />{' '}
            {state?.value === 'acquired' && client !== undefined && <small>by {visibleText(client)}</small>}
          </td>
          <td>
            <StateValueView of={deliveryCount} />
          </td>
          <td>
            {acknowledgement?.value === 'none' ? (
              <span className="state-unknown">none yet</span>
            ) : (
              <StateValueView of={acknowledgement} hidesBefore />
            )}
          </td>
        </tr>
      ))}
    </StateTable>
  </StatePart>
)
