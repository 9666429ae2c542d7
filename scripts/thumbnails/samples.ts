/** The thumbnails of the samples: the texts as the paste page reads them, and the finding of a capture. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { FINDING_SAMPLE, PASTE_SAMPLES, type PasteSample } from '../../app/features/paste/sample-texts.ts'
import { drawFields } from '../../app/features/thumbnail/draw-fields.ts'
import type { Drawing, TextSpan, Thumbnails } from '../../app/features/thumbnail/drawing.ts'
import { Recording } from '../../app/pages/story/resolve/recording.ts'
import { findFrames } from '../../codec/diagnose/find/find-frames.ts'
import { explainText } from '../../codec/explain/explain-text.ts'
import {
  type ArrowRow,
  diagnoseFound,
  drawFinding,
  type FoundFrame,
  frameParts,
  hexEncode,
  layoutAsMeant,
  decodeAs,
  loadSchemas,
  type Range,
  type Schemas,
  openValues,
  spliced,
} from '../../codec/index.ts'
import { arrowsOf, drawArrows } from './draw-arrows.ts'

const [MAX_LINES, MAX_LINE_LETTERS] = [3, 27]

const CLAUSES: Readonly<Partial<Record<ArrowRow['kind'], string>>> = { request: 'Acks', response: 'BaseOffset' }

async function framesOf(text: string, schemas: Schemas | undefined): Promise<FoundFrame[]> {
  return Array.fromAsync((await findFrames(text, { schemas })).frames)
}

/** Fills lines with words, each of which is a few spans. */
function wrap(words: readonly (readonly TextSpan[])[]): TextSpan[][] {
  const lettersOf = (spans: readonly TextSpan[]): number => spans.reduce((sum, { text }) => sum + text.length, 0)
  const lines: TextSpan[][] = []
  for (const word of words) {
    const line = lines.at(-1)
    if (line && lettersOf(line) + lettersOf(word) < MAX_LINE_LETTERS) line.push({ text: ' ' }, ...word)
    else lines.push([...word])
  }
  return lines
}

/** A frame's hex in the colours of its fields; if it has a mistake, in those of the frame as it was meant. */
function drawHex(frame: FoundFrame): Drawing {
  const { layout, explanations } = diagnoseFound(frame)
  const { fix, fixedSpec } = explanations[0] ?? {}
  const meant =
    fix && fixedSpec && layoutAsMeant(layout, decodeAs(spliced(frame.bytes, fix.changes), fixedSpec), fix.changes)
  const hexOf = ({ start, end }: Range): string => hexEncode(frame.bytes.subarray(start, end))
  const words = frameParts(meant ?? layout).map(({ start, content, end, region }): TextSpan[] => {
    const isSurplus = fix?.changes.some((change) => change.start === start && change.bytes.length === 0)
    if (isSurplus) return [{ text: hexOf({ start, end }), look: 'mistake' }]
    const spans: TextSpan[] = [
      { text: hexOf({ start, end: content }), region, look: 'prefix' },
      { text: hexOf({ start: content, end }), region },
    ]
    return spans.filter(({ text }) => text !== '')
  })
  return { kind: 'text', lines: wrap(words).slice(0, MAX_LINES) }
}

/** The words of the first error, and those before them. */
function drawError(text: string): Drawing | undefined {
  const range = explainText(text)?.answers[0]?.ranges[0]
  if (!range) return undefined
  const before = text
    .slice(0, range.start)
    .split(/[\]\n]/)
    .at(-1)!
    .trim()
    .split(/\s+/)
  const error: TextSpan = { text: text.slice(range.start, range.end), look: 'error' }
  return { kind: 'text', lines: wrap([...before.map((word) => [{ text: word }]), [error]]).slice(-MAX_LINES) }
}

/** The schema id and the first string of the first value that has a schema. */
function drawValue(frames: readonly FoundFrame[], schemas: Schemas): Drawing {
  const { bytes, spec } = frames.find(({ printed }) => printed?.part === 'value')!
  const layout = openValues(decodeAs(bytes, spec), { schemas })
  const parts = frameParts(layout)
  const id = parts.find(({ name }) => name === 'schemaId')!
  const string = parts.find(({ value }) => value.startsWith('"'))!
  const choices = [{ path: id.path }, { path: string.path, maxBytes: 2 }]
  return { kind: 'fields', lines: [{ fields: drawFields(layout, choices) }] }
}

async function drawSample({ text, schema }: PasteSample): Promise<Drawing> {
  const schemas = schema && (await loadSchemas({ files: [schema] }))
  const frames = await framesOf(text, schemas)
  if (schemas) return drawValue(frames, schemas)
  if (frames.length === 0) return drawError(text)!
  return drawHex(frames.find((frame) => diagnoseFound(frame).severity === 'error') ?? frames[0]!)
}

/** The first finding of the sample capture, with the arrows of its evidence. */
export async function readSampleFinding() {
  const file = readFileSync(`public/captures/samples/${FINDING_SAMPLE}.pcap.gz`)
  const { frames, analysis } = await Recording.read(new Uint8Array(gunzipSync(file)))
  const findings = analysis.inspection.findings.report().filter(({ cause }) => cause === null)
  const { lanes, rows } = await drawFinding(
    () => Promise.resolve(new Map(frames.entries())),
    analysis,
    findings[0]!.evidence,
    [],
  )
  const proofs = arrowsOf(rows.flatMap(({ row, steps }) => (steps.length > 0 ? row : [])))
  // One client's view: that of the first request.
  const client = proofs.find(({ kind }) => kind === 'request')!.from
  const arrows = proofs.filter(({ from, to }: ArrowRow) => from === client || to === client)
  const stepOf = (arrow: ArrowRow): number | undefined => rows.find(({ row }) => row === arrow)?.steps[0]
  return { analysis, findings, lanes, arrows, stepOf }
}

export async function drawSamples(): Promise<Thumbnails> {
  const { lanes, arrows } = await readSampleFinding()
  const [request] = arrows
  const failure = arrows.filter(({ kind, exchange }) => kind === 'close' || exchange === request!.exchange)
  const chosen = failure.map((row) => ({ row: { ...row, bars: [] }, clause: CLAUSES[row.kind] }))
  const drawn: Record<string, Drawing[]> = { [FINDING_SAMPLE]: [drawArrows(lanes, chosen, false)] }
  for (const sample of PASTE_SAMPLES) drawn[sample.title] = [await drawSample(sample)]
  return drawn
}
