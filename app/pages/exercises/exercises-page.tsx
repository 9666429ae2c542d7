/** An exercise: its task, the frame pane, and the verdict. */
import { useEffect, useMemo, useState, type SyntheticEvent } from 'react'
import { hexDigits, sameBytes } from '../../../codec/index.ts'
import { createByteDocument } from '../../document/byte-document.ts'
import { selectionStore, useSelection } from '../../document/selection.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { Article, ArticleIndex } from '../../shell/article/article.tsx'
import { Prose } from '../../shell/article/prose.tsx'
import { usePageCommands } from '../../shell/page-commands.ts'
import { lessonHref, type Visit } from '../../shell/router.ts'
import { articleHref } from '../../text/reference/articles.ts'
import { HEX_HINT } from '../../text/typed-hex.ts'
import { Button } from '../../ui/button.tsx'
import { useIsTakenOver } from '../../ui/use-is-taken-over.ts'
import { useVerdicts } from '../../viewer/diagnosis/use-verdicts.ts'
import { FramePane } from '../../shell/pane/frame-pane.tsx'
import { Legend } from '../../viewer/legend.tsx'
import { PaneView } from '../../shell/pane/pane-view.ts'
import { buildFrame, extractHex, findGapOffset, findMistake, SPEC, widenGap } from './check.ts'
import { EXERCISE_PAGES, EXERCISES, type Exercise } from './exercises.ts'
import './exercises-page.css'

const MAX_ROWS = 12

export default function ExercisesPage({ visit }: { readonly visit: Visit }) {
  const isHydrated = useIsTakenOver()
  return (
    <Article visit={visit} section="exercises" articles={EXERCISE_PAGES}>
      {(page) =>
        'task' in page ? (
          <>
            <p className="prose">
              <Prose text={page.task} />
            </p>
            <details className="exercise-hint">
              <summary>Hint</summary>
              <Prose text={page.hint} />
            </details>
            {isHydrated && <Attempt original={page} />}
            <noscript>The exercises need JavaScript to check your solution.</noscript>
          </>
        ) : (
          <div className="prose">
            <p>
              {page.about} New to the protocol? Start with <a href={lessonHref()}>the lesson</a>.
            </p>
            <ArticleIndex section="exercises" articles={EXERCISE_PAGES} />
          </div>
        )
      }
    </Article>
  )
}

/** The frame and the hex box, each following the other. */
function useSolution(original: Exercise) {
  const [document] = useState(() =>
    createByteDocument({ id: 'exercise', bytes: buildFrame(original, original.start)!, spec: SPEC }),
  )
  const bytes = useDocument(document, (state) => state.bytes)
  const [draft, setDraft] = useState({ exercise: original, text: original.start, bytes })
  const isTyped = sameBytes(draft.bytes, bytes)
  const exercise = isTyped ? draft.exercise : widenGap(original, bytes)
  usePageCommands(useMemo(() => ({ undo: (redo) => (redo ? document.redo() : document.undo()) }), [document]))
  useEffect(() => selectionStore.getState().clear, [])
  const setText = (text: string, target = exercise): void => {
    const frame = buildFrame(target, text) ?? bytes
    setDraft({ exercise: target, text, bytes: frame })
    document.replace({ bytes: frame })
  }
  return { exercise, document, bytes, text: isTyped ? draft.text : extractHex(exercise, bytes), setText }
}

function Attempt({ original }: { readonly original: Exercise }) {
  const { exercise, document, bytes, text, setText } = useSolution(original)
  const { action, around, start } = exercise
  // Cause and fix would give the solution away.
  const frames = useVerdicts(
    useMemo(() => [{ shown: { document, title: 'Request' }, name: 'Request', diagnoses: 'never' }], [document]),
  )
  // The tasks name header fields and lengths, which have rows only there.
  const [view] = useState(() => new PaneView([document], { isEveryField: true }))
  const selected = useSelection((state) => state.selected?.path)
  const solution = action === 'select' ? selected : text
  const [checked, setChecked] = useState<{
    readonly solution: string | undefined
    readonly mistake: string | undefined
  }>()
  // A field that was found stays found while the learner explores the tree.
  const isKept = action === 'select' && checked?.mistake === undefined
  const verdict = isKept || checked?.solution === solution ? checked : undefined
  const isSolved = verdict !== undefined && verdict.mistake === undefined
  const next = EXERCISES[EXERCISES.indexOf(original) + 1]
  const check = async (): Promise<void> => {
    const path = selectionStore.getState().selected?.path
    setChecked({
      solution: action === 'select' ? path : text,
      mistake: buildFrame(exercise, text) ? await findMistake(exercise, bytes, path) : HEX_HINT,
    })
  }
  const checkSelection = ({ target }: SyntheticEvent): void => {
    if (action === 'select' && !isSolved && (target as Element).closest('[role="grid"]')) void check()
  }
  const reset = (): void => {
    setText(start, original)
    setChecked(undefined)
    selectionStore.getState().clear()
  }
  return (
    <>
      {action === 'type' && (
        <label className="exercise-hex">
          {around
            ? `The missing bytes at offset 0x${hexDigits(findGapOffset(around[0]))}, in hex`
            : 'The whole frame, in hex. # starts a comment; Ctrl+Enter checks.'}
          <textarea
            className="code-input"
            rows={around ? 1 : Math.min(MAX_ROWS, text.split('\n').length + 2)}
            autoCapitalize="off"
            spellCheck={false}
            value={text}
            onChange={({ target }) => setText(target.value)}
            onKeyDown={(event) => {
              if (event.key !== 'Enter' || event.shiftKey || !(around || event.ctrlKey || event.metaKey)) return
              event.preventDefault()
              void check()
            }}
          />
        </label>
      )}
      {action === 'select' && (
        <p className="exercise-hex">By keyboard: Tab to the bytes, move with the arrow keys and press Enter.</p>
      )}
      <div className="exercise-actions">
        <Button look="solid" onClick={() => void check()}>
          Check
        </Button>
        <Button look="line" onClick={reset}>
          Reset
        </Button>
        <div role="status" aria-label="Result">
          {verdict?.mistake !== undefined && (
            <p className="bad-news">
              <b>Not yet.</b> {verdict.mistake}
            </p>
          )}
          {isSolved && (
            <p className="exercise-solved" data-region="response">
              <b>Correct.</b>{' '}
              {next ? (
                <a href={articleHref('exercises', next.id)}>Next: {next.title}</a>
              ) : (
                'That was the last exercise.'
              )}
            </p>
          )}
        </div>
      </div>
      {bytes.length > 0 && (
        <div
          className="exercise-frame"
          data-action={isSolved ? undefined : action}
          onClick={checkSelection}
          onKeyDownCapture={(event) => event.key === 'Enter' && checkSelection(event)}
        >
          <FramePane frames={frames} view={view} hasTree={action !== 'select' || isSolved} />
          <Legend />
        </div>
      )}
    </>
  )
}
