/** Checks a solution by decoding it. */
import {
  diagnose,
  encodeScalar,
  formatProblem,
  formatRootCause,
  hexEncode,
  isBroken,
  labelValue,
  openAllCompressed,
  quotedText,
  utf8Decode,
  type Layout,
} from '../../../codec/index.ts'
import { parseTypedHex } from '../../text/typed-hex.ts'
import type { Exercise } from './exercises.ts'

export const SPEC = { format: 'size+header+body', side: 'request' } as const
const SIZE_BYTES = 4
/** Brokers respond with INVALID_REQUEST to any other software name or version (KIP-511). */
const SOFTWARE = /^[a-z\d]([a-z\d.-]*[a-z\d])?$/i

/** The frame with the typed hex in its gap; null if the text is not hex. */
export function buildFrame({ around }: Exercise, text: string): Uint8Array | null {
  if (!around) return parseTypedHex(text)
  const message = parseTypedHex(`${around[0]} ${text} ${around[1]}`)
  return message && Uint8Array.from([...encodeScalar('int32', message.length), ...message])
}

/** The inverse of `buildFrame`, for edits made in the pane. */
export function extractHex({ around }: Exercise, frame: Uint8Array): string {
  if (!around) return hexEncode(frame, ' ')
  const [before, after] = around.map((hex) => parseTypedHex(hex)!.length)
  return hexEncode(frame.subarray(SIZE_BYTES + before!, frame.length - after!), ' ')
}

/** What is wrong with a solution; undefined if it is correct. */
export async function findMistake(
  { field, values = {} }: Exercise,
  frame: Uint8Array,
  selected?: string,
): Promise<string | undefined> {
  if (frame.length === 0) return 'Write some bytes first.'
  const { layout, problems, rootCause, explanations } = diagnose(frame, SPEC)
  if (field !== undefined) return selected === field ? undefined : describeSelection(layout, selected)
  const problem = problems.find(
    ({ severity, code }) => isBroken(severity) || (severity === 'warning' && code !== 'long-varint'),
  )
  if (problem) return rootCause ? formatRootCause(rootCause, explanations[0]) : formatProblem(problem)
  const layouts = await openAllCompressed(layout)
  for (const [path, expected] of Object.entries(values)) {
    const mistake = compareValue(
      layouts.find((one) => one.row(path) >= 0),
      path,
      expected,
    )
    if (mistake !== undefined) return mistake
  }
  return checkSoftware(layout)
}

function describeSelection(layout: Layout, selected: string | undefined): string {
  if (selected === undefined || layout.row(selected) < 0) return 'Select a byte first.'
  return `That is ${selected}: ${labelValue(layout, layout.row(selected)).text}.`
}

function compareValue(layout: Layout | undefined, path: string, expected: string | number | null): string | undefined {
  if (!layout) return `The frame decodes, but it has no ${path}.`
  const row = layout.row(path)
  const value = layout.value(row)
  if ((value instanceof Uint8Array ? utf8Decode(value) : value) === expected) return undefined
  const wanted = typeof expected === 'string' ? quotedText(expected, 40) : String(expected)
  return `The frame decodes, but ${layout.name(row)} is ${labelValue(layout, row).text}, not ${wanted}.`
}

function checkSoftware(layout: Layout): string | undefined {
  const invalid = ['ClientSoftwareName', 'ClientSoftwareVersion'].find((name) => {
    const row = layout.row(`body.${name}`)
    return row >= 0 && !SOFTWARE.test(layout.value(row) as string)
  })
  return (
    invalid && `A broker rejects this ${invalid}: it needs letters or digits, with only dots and dashes between them.`
  )
}
