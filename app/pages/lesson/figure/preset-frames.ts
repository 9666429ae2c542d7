/** Computes the bytes of figures with the codec. Edits are asynchronous, so the build does this, and the page gets the result. */
import { applyEdit, base64Encode, changeVersion, decodeAs, getApi } from '../../../../codec/index.ts'
import { FIGURES } from '../chapters.ts'
import { findExchange, type RecordedFrame } from '../recording.ts'
import { type Figure, type FigureRow, fullPath, type Preset } from './figure.ts'

export type FigureFrame = Pick<RecordedFrame, 'bytes' | 'spec'>

/** The content of `virtual:figure-frames`: by a figure's id, then by preset, then by row. */
export type EncodedFigures = Record<string, { readonly base64: string; readonly spec: FigureFrame['spec'] }[][]>

async function computeFrame(row: FigureRow, preset: Preset): Promise<FigureFrame> {
  const recorded = findExchange(preset.exchange ?? row.exchange)[row.side ?? 'request']
  const { spec } = recorded
  const { version = spec.version } = row
  let { bytes } = recorded
  for (const edit of [...(preset.edits ?? []), ...(row.edits ?? [])])
    bytes = await applyEdit(decodeAs(bytes, spec), { ...edit, path: fullPath(row, edit.path) })
  if (version !== spec.version) {
    const options = { api: getApi(spec.apiKey)!, side: spec.side, version }
    bytes = changeVersion({ bytes, version: spec.version }, options)!.bytes
  }
  return { bytes, spec: { ...spec, version, ...preset.readAs?.[spec.side] } }
}

/** For each preset, the frame of each row. */
export const computeFrames = ({ rows, presets }: Figure): Promise<FigureFrame[][]> =>
  Promise.all(presets.map((preset) => Promise.all(rows.map((row) => computeFrame(row, preset)))))

export async function encodeFigures(): Promise<EncodedFigures> {
  const encoded: EncodedFigures = {}
  for (const figure of FIGURES)
    encoded[figure.id] = (await computeFrames(figure)).map((frames) =>
      frames.map(({ bytes, spec }) => ({ base64: base64Encode(bytes), spec })),
    )
  return encoded
}
