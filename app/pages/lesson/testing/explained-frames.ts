/** All frames that the lessons explain, with their text, for the tests. */
import { chapterFrame, CHAPTERS } from '../chapters.ts'
import { recordedExchanges, type RecordedFrame } from '../recording.ts'
import { CONNECTION_TEXT, type Passage } from '../connection-text.ts'

export interface ExplainedFrame {
  /** `produce/request` in the illustrated connection, or the name of a chapter. */
  readonly name: string
  readonly frame: RecordedFrame
  readonly passages: readonly Passage[]
  /** The texts outside the passages: a chapter's lead, caption and ideas. */
  readonly otherTexts: readonly string[]
}

const recorded = recordedExchanges('ping')

export const EXPLAINED_FRAMES: readonly ExplainedFrame[] = [
  ...CONNECTION_TEXT.flatMap(({ id, request, response }, i) => [
    { name: `${id}/request`, frame: recorded[i]!.request, passages: request, otherTexts: [] },
    { name: `${id}/response`, frame: recorded[i]!.response, passages: response, otherTexts: [] },
  ]),
  ...CHAPTERS.map((chapter) => ({
    name: chapter.id,
    frame: chapterFrame(chapter).frame,
    passages: chapter.passages,
    otherTexts: [chapter.lead, chapter.caption, ...chapter.ideas.flatMap(({ text, figure }) => [text, figure.rule])],
  })),
]
