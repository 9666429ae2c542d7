/** A comparison as a stored document. */
import { specLabel, sumOf } from '../../../codec/index.ts'
import type { Draft } from '../../document/autosave.ts'
import { MAX_LINK_BYTES } from '../../document/link-fragment.ts'
import type { PageModel } from '../../document/open-pages.ts'
import { hidesValues } from '../../document/source.ts'
import { FrameWriter, isStoredFrame, listParts, readFrame, type StoredFrame } from '../../document/stored-frames.ts'
import { readTopicNames, type StoredTopicNames, writeTopicNames } from '../../document/topic-names.ts'
import { loadSetAsideCodecs } from '../../features/compare/convert-frame.ts'
import { COMPARE_HREF } from '../../routing/router.ts'
import { type ComparisonModel, type Slot, SLOTS } from './comparison.ts'
import { listOwnFiles } from '../../document/own-files.ts'

const FORMAT_VERSION = 1

/** Its property names must not change. */
interface StoredComparison extends Partial<Readonly<Record<Slot, StoredFrame>>> {
  readonly formatVersion: typeof FORMAT_VERSION
  readonly topicNames?: StoredTopicNames
  /** Releases up to 3.0.0 do not store it. */
  readonly otherSide?: readonly StoredFrame[] | undefined
}

export const describeComparison = (comparison: ComparisonModel): PageModel => ({
  history: comparison.history,
  document: comparison.document.source,
  subscribe: (listener) => comparison.subscribe(listener),
  draft: () => createDraft(comparison),
  show({ info, content }) {
    const stored = content as StoredComparison
    const isKnown = info.href === COMPARE_HREF && (stored.formatVersion as number) === FORMAT_VERSION
    if (!isKnown || !SLOTS.every((slot) => isStoredFrame(stored[slot]))) return 'failed'
    const [a, b] = SLOTS.map((slot) => stored[slot] && readFrame(stored[slot]))
    const otherSide = stored.otherSide?.map(readFrame)
    comparison.load({ a, b }, readTopicNames(stored.topicNames), otherSide)
    for (const frame of [a, b, ...(otherSide ?? [])]) if (frame) void loadSetAsideCodecs(frame)
    return 'whole'
  },
  hidesValues: ({ content }) => SLOTS.some((slot) => hidesValues((content as StoredComparison)[slot] ?? {})),
})

function createDraft({ store, topicNames, otherSide }: ComparisonModel): Draft {
  const sides = SLOTS.flatMap((slot) => {
    const state = store.getState()[slot]?.store.getState()
    return state ? { slot, state } : []
  })
  const edited = sides.filter(({ state }) => state.unedited).map(({ slot }) => slot.toUpperCase())
  const files = listOwnFiles(sides.map(({ state }) => state))
  return {
    parts: [...files, ...sides.flatMap(({ slot, state }) => [slot, ...listParts(state)])],
    files,
    isNeeded:
      edited.length > 0 ||
      otherSide !== undefined ||
      sumOf(sides, ({ state }) => state.bytes.length) > MAX_LINK_BYTES / 2,
    snapshot() {
      const writer = new FrameWriter()
      const frames = Object.fromEntries(sides.map(({ slot, state }) => [slot, writer.write(state)]))
      const content: StoredComparison = {
        formatVersion: FORMAT_VERSION,
        ...frames,
        ...writeTopicNames(topicNames),
        otherSide: otherSide?.map((frame) => new FrameWriter().write(frame)),
      }
      const labels = new Set(sides.map(({ state }) => specLabel(state.spec)))
      return {
        href: COMPARE_HREF,
        title: 'Comparison',
        about: `${[...labels].join(' and ')}, ${edited.join(' and ')} edited`,
        ...writer.describe(edited.length > 0),
        content,
      }
    },
  }
}
