/** A frame or batch is decoded only up to its first gap: the bytes after it would fill the wrong fields. */
import type { Layout } from '../layout/layout.ts'
import type { FrameSpec } from './frame-spec.ts'

/** Gives unrecognised bytes their cause: no schema or choice of an API can decode the rest of a frame. */
export function withoutStart(layout: Layout): Layout {
  const {
    tape: { problems },
    subject,
  } = layout
  const { read } = subject
  Object.assign(subject, { read: (other: Uint8Array, maxRows?: number) => withoutStart(read(other, maxRows)) })
  for (const [i, problem] of problems.entries())
    if (problem.code === 'not-recognised') problems[i] = { ...problem, expected: 'its start' }
  return layout
}

/** Marks a layout whose bytes end at a gap. That one problem replaces those of all lengths that reach into the gap. */
export function withGap(layout: Layout, gap: NonNullable<FrameSpec['gap']>): Layout {
  const { tape, subject, bytes } = layout
  const { read } = subject
  // An edit can complete a frame.
  if (!subject.hasSize || tape.problems.some(({ severity }) => severity === 'incomplete')) {
    const place = { start: bytes.length, end: bytes.length, row: 0, path: '' }
    tape.problems.push({ code: 'gap', severity: 'incomplete', ...place, expected: gap.length ?? '', actual: 0 })
  }
  Object.assign(subject, { read: (other: Uint8Array, maxRows?: number) => withGap(read(other, maxRows), gap) })
  return layout
}
