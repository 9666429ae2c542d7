/** All frames that the lessons explain, with their text, for the tests. */
import { chapterFrame, CHAPTERS } from './chapters.ts'
import { recordedExchanges, type RecordedFrame } from './recording.ts'
import { STORY, type Passage } from './story.ts'

export interface ToldFrame {
  /** `produce/request` in the illustrated connection, or the name of a chapter. */
  readonly name: string
  readonly frame: RecordedFrame
  readonly passages: readonly Passage[]
  /** Sentences that are not about certain bytes. */
  readonly around: readonly string[]
}

const story = recordedExchanges('ping')

export const TOLD_FRAMES: readonly ToldFrame[] = [
  ...STORY.flatMap(({ id, request, response }, i) => [
    { name: `${id}/request`, frame: story[i]!.request, passages: request, around: [] },
    { name: `${id}/response`, frame: story[i]!.response, passages: response, around: [] },
  ]),
  ...CHAPTERS.map((chapter) => ({
    name: chapter.id,
    frame: chapterFrame(chapter).frame,
    passages: chapter.passages,
    around: [chapter.lead, chapter.caption],
  })),
]
