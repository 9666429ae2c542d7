/** Reads what the rows in view still lack: batches of a log, facts that the search has not reached, and labels. */
import { type ListAnalysis, MAX_PREVIEWS } from './list-analysis.ts'
import type { ShownList } from './shown-list.ts'
import { pause } from './time-slices.ts'
import type { VisibleRows } from './visible-rows.ts'

/** Labels wait so long after a keystroke in the filter, since the next one replaces the rows anyway. */
const TYPING_PAUSE_MS = 200

export class ViewReader {
  #isReading = false
  #typing: ReturnType<typeof setTimeout> | undefined

  constructor(
    private readonly analysis: ListAnalysis,
    private readonly shown: ShownList,
    private readonly visible: VisibleRows,
    private readonly onRead: () => void,
    private readonly onFailure: (error: unknown) => void,
  ) {}

  /** Calls `onRead` whenever the rows in view have more to show. */
  async run(): Promise<void> {
    if (this.#isReading) return
    this.#isReading = true
    try {
      for (let read = this.#findWork(); read; read = this.#findWork()) {
        const { view } = this.shown
        // While the user scrolls, the view changes again before its rows are read.
        await pause()
        if (view.from !== this.shown.view.from) continue
        await read()
        this.onRead()
      }
    } catch (error) {
      this.onFailure(error)
    }
    this.#isReading = false
  }

  postponeLabels(): void {
    clearTimeout(this.#typing)
    this.#typing = setTimeout(() => {
      this.#typing = undefined
      void this.run()
    }, TYPING_PAUSE_MS)
  }

  /** The next step; undefined if the rows lack nothing. It takes no more of them than the caches hold. */
  #findWork(): (() => Promise<void>) | undefined {
    const { analysis } = this
    const { batches, labels } = this.visible
    const { rows, view } = this.shown
    if (analysis.log.isLog) return stepFor(batches.listUnread(rows, view), (unread) => batches.read(unread))
    const inView = rows.firstFrames(view.from, Math.min(view.to, view.from + MAX_PREVIEWS))
    const withoutFacts = inView.filter((first) => !analysis.hasFacts(first))
    if (withoutFacts.length > 0 || this.#typing !== undefined)
      return stepFor(withoutFacts, (unread) => analysis.readAhead(unread))
    return stepFor(labels.listUnread(inView), (unread) => labels.read(unread))
  }
}

const stepFor = (frames: readonly number[], read: (frames: readonly number[]) => Promise<void>) =>
  frames.length > 0 ? () => read(frames) : undefined
