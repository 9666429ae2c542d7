/** Where the default partitioners of three clients put a key. The inspector's dialog and the reference both show it. */
import type { partitionKey } from '../../../codec/index.ts'
import './key-partitions.css'

/** A partition's index is an INT32. */
const MAX_PARTITIONS = 2 ** 31 - 1

/** Only to have something to show while the real count is unknown. */
export const EXAMPLE_COUNT = 12

export const COUNT_HINT = 'The partition count must be a whole number from 1 to 2147483647.'

/** Undefined unless the text is a possible number of partitions, in decimal digits. */
export function parsePartitionCount(text: string): number | undefined {
  const count = /^\s*\d+\s*$/.test(text) ? Number(text) : 0
  return count >= 1 && count <= MAX_PARTITIONS ? count : undefined
}

interface KeyPartitionsProps {
  readonly results: ReturnType<typeof partitionKey>
  /** Without a count, only the hashes are known. */
  readonly hasCount: boolean
  /** The partition of the record that has this key. */
  readonly actual?: number | undefined
}

export const KeyPartitions = ({ results, hasCount, actual }: KeyPartitionsProps) => (
  <table className="key-partitions">
    <thead>
      <tr>
        {['Client', 'Algorithm', 'Hash', 'Partition'].map((title) => (
          <th key={title} scope="col">
            {title}
          </th>
        ))}
      </tr>
    </thead>
    <tbody>
      {results.map(({ client, algorithm, hash, partition }) => (
        <tr key={client}>
          <th translate="no" scope="row">
            {client}
          </th>
          <td translate="no">{algorithm}</td>
          <td>
            <code>{hash}</code>
          </td>
          <td>
            <code>{hasCount ? (partition ?? 'random') : '–'}</code>{' '}
            {actual !== undefined && partition === actual && <b>(this record’s)</b>}
          </td>
        </tr>
      ))}
    </tbody>
  </table>
)
