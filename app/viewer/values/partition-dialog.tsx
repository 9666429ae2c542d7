/** "Why this partition?": where the default partitioners of three clients put a key. */
import { useState } from 'react'
import { findTopic, formatQuantity, type Layout, partitionKey, visibleText } from '../../../codec/index.ts'
import { Dialog } from '../../ui/dialog.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import type { KnownTopics } from '../../workers/paste-types.ts'
import { COUNT_HINT, EXAMPLE_COUNT, parsePartitionCount, KeyPartitions } from './key-partitions.tsx'
import './partition-dialog.css'

interface PartitionDialogProps {
  readonly topics: KnownTopics | undefined
  readonly layout: Layout
  /** The row of the key. */
  readonly row: number
  readonly onClose: () => void
}

function findPartition(layout: Layout, row: number): number | undefined {
  if (layout.origin) return findPartition(layout.origin.layout, layout.origin.row)
  const data = /^(.*)\.Records\./.exec(layout.path(row))?.[1] ?? ''
  const index = Math.max(layout.row(`${data}.Index`), layout.row(`${data}.PartitionIndex`))
  return index < 0 ? undefined : Number(layout.value(index))
}

export function PartitionDialog({ topics, layout, row, onClose }: PartitionDialogProps) {
  const key = layout.content(row)!
  const topic = findTopic(layout, row)
  const actual = findPartition(layout, row) ?? topics?.partition
  const known = topics?.partitionCounts.get(topic ?? '')
  const [typed, setTyped] = useState<string>()
  const text = typed ?? String(known ?? Math.max(EXAMPLE_COUNT, (actual ?? 0) + 1))
  const count = parsePartitionCount(text)
  const isValid = count !== undefined
  const isReal = isValid && (typed ?? known) !== undefined
  const results = partitionKey(key, count ?? 1)
  const isComparable = isReal && actual !== undefined
  const isHashed = results.some(({ partition }) => partition === actual)
  // Chance gives any partition that the topic has.
  const byChance = isComparable && actual < count ? results.find(({ partition }) => partition === undefined) : undefined
  return (
    <Dialog title="Why this partition?" onClose={onClose}>
      <div className="partitions">
        <Phrase as="p">
          {actual !== undefined && (
            <>
              This record is in <b>partition {actual}</b>
              {topic !== undefined && ` of ${visibleText(topic)}`}.{' '}
            </>
          )}
          The producer hashes the key’s {formatQuantity(key.length, 'byte')}, any schema id included, modulo the
          partition count. Clients differ in their default hash.
        </Phrase>
        <label>
          Partition count
          <input
            type="number"
            min={1}
            value={text}
            aria-invalid={!isValid}
            onChange={(event) => setTyped(event.target.value)}
          />
          <span>
            {!isValid
              ? COUNT_HINT
              : !isReal
                ? 'This number is only an example. Enter the topic’s real number of partitions.'
                : count === known && 'From Metadata.'}
          </span>
        </label>
        <KeyPartitions results={results} hasCount={isValid} actual={isReal ? actual : undefined} />
        {byChance && <p>{`${byChance.client} places this key at random, so any partition fits it.`}</p>}
        {isComparable && !isHashed && !byChance && (
          <p>
            No client’s default gives this partition. The producer probably chose the partition itself or used a custom
            partitioner, or the topic had another partition count at the time.
          </p>
        )}
      </div>
    </Dialog>
  )
}
