/** The answer of the page in words, with code in backticks. */
import { type Fit, type FitQuestion, formatCount, judgeFit, type LimitCheck } from '../../../../codec/index.ts'

export const formatBytes = (count: number, isEstimate = false): string =>
  `${isEstimate ? 'about ' : ''}${formatCount(count, 'byte')}`

/** `11 bytes too large`, `0 bytes to spare`. */
export const formatExcess = ({ excess, isEstimate }: LimitCheck): string =>
  `${formatBytes(Math.abs(excess), isEstimate)} ${excess > 0 ? 'too large' : 'to spare'}`

export function describeFit({ refusing, tightest }: Fit): string {
  const named = refusing ?? tightest
  const verdict = refusing
    ? `${formatExcess(refusing).replace(/^a/, 'A')} for \`${refusing.limit.name}\`.`
    : `It fits, with ${formatExcess(tightest)} under \`${tightest.limit.name}\`.`
  const cause = tightest === named ? '' : `, because of \`${tightest.limit.name}\``
  if (tightest.maxValue < 0) return `${verdict} Not even an empty value fits${cause}.`
  return `${verdict} The largest value that fits has ${formatBytes(tightest.maxValue, tightest.isEstimate)}${cause}.`
}

function describeSplitting(question: FitQuestion): string {
  const { client, records } = question
  const alone = judgeFit({ ...question, records: { ...records, count: 1 } })
  return [
    `The ${formatCount(records.count, 'record')} are judged as one batch.`,
    `Clients split them into several batches, ${client.name} by \`${client.splitsBy}\`.`,
    alone.refusing ? 'That does not help here: one record is too large by itself.' : 'One record fits by itself.',
  ].join(' ')
}

/** What follows the answer: the error, and what the answer rests on. */
export function listRemarks(question: FitQuestion, { refusing }: Fit, codec: string): string[] {
  const { count, compressedValue } = question.records
  const isMeasured = compressedValue !== undefined
  return [
    refusing?.limit.refusal,
    count > 1 && describeSplitting(question),
    codec !== 'none' && !isMeasured && `These sizes are uncompressed. To estimate ${codec}, paste the value.`,
    isMeasured &&
      `The compressed size is an estimate: our ${codec} makes ${formatBytes(compressedValue)} of the value, and your client’s can differ. A longer value is taken to compress as well.`,
    isMeasured && count > 1 && 'Each value is compressed alone here. Similar records in one batch take less room.',
  ].filter((remark) => typeof remark === 'string')
}
