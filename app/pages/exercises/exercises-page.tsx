/** The exercise pages: the lists, and an exercise with its task, frame pane and verdict. */
import { Fragment, useEffect, useId, useMemo, useState, type SyntheticEvent } from 'react'
import { getApi, hexDigits, sameBytes, HEX_HINT } from '../../../codec/index.ts'
import { createByteDocument } from '../../document/create-document.ts'
import { selectionStore, useSelection } from '../../document/selection.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { Article, ArticleIndex } from '../../features/article/article.tsx'
import { Prose } from '../../features/article/prose.tsx'
import { useIsStudying } from '../../features/course/look-up.ts'
import { markDone, markOpened, markSolved, useProgress } from '../../features/course/progress.ts'
import { BackAndNext, linksAround, UnitEnd, UnitPlace } from '../../features/course/unit-parts.tsx'
import { currentUrl } from '../../routing/browser-history.ts'
import { usePageCommands } from '../../routing/page-commands.ts'
import { lessonHref, type Visit } from '../../routing/router.ts'
import { exerciseHref, getUnit, pagesOf, STAGE_NAMES, type Unit, unitsOfKind } from '../../text/course.ts'
import { apiReferenceHref, type ArticleInfo } from '../../text/reference/articles.ts'
import { CopiedLine } from '../../ui/copied-line.tsx'
import { useIsHydrated } from '../../ui/use-is-hydrated.ts'
import { hasCauses, useVerdicts } from '../../viewer/diagnosis/use-verdicts.ts'
import { FramePane } from '../../features/pane/frame-pane.tsx'
import { FramesLegend } from '../../viewer/legend.tsx'
import { PaneView } from '../../features/pane/pane-view.ts'
import { useKeyLabel } from '../../ui/keys.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { buildFrame, extractHex, findGapOffset, findMistake, REQUEST_SPEC, widenGap, withoutGap } from './check.ts'
import { BeyondTrack, CHECK_ALL_ID, CheckAll } from './check-all.tsx'
import { EXERCISE_PAGES, EXERCISES, findUnitOf, type Exercise } from './exercises.ts'
import { GapFigure } from './gap-figure.tsx'
import type { SolutionMistake } from './mistake.ts'
import { readProgress, saveAnswer } from './progress.ts'
import { RealClient } from './real-client.tsx'
import { ExerciseResult } from './result.tsx'
import { ShareAttempt } from './share-attempt.tsx'
import { StageAttempt } from './stage-attempt.tsx'
import { REAL_CLIENT, STAGES, TRACK, type Stage } from './stages.ts'
import './exercises-page.css'

const MAX_ROWS = 12

const renderTick = (id: string) => <Tick id={id} />

function renderHead({ id }: ArticleInfo) {
  const unit = findUnitOf(id)
  return unit && <UnitHead unit={unit} page={id} />
}

const TRACK_LIST = [
  TRACK,
  ...STAGES.map(({ id }, i) => ({ id, title: `${i + 1}. ${STAGE_NAMES[id]!}` })),
  { id: REAL_CLIENT.id, title: getUnit(REAL_CLIENT.id).name },
]

/** Lists the pages of the current group, and only the heading of the other. */
function listBeside(page: string) {
  const isInTrack = TRACK_LIST.some(({ id }) => id === page)
  return [EXERCISE_PAGES[0]!, ...(isInTrack ? TRACK_LIST : [...EXERCISES, TRACK])]
}

function renderPage(page: (typeof EXERCISE_PAGES)[number]) {
  if (page === REAL_CLIENT) return <RealClient />
  return 'task' in page ? <Task key={page.id} page={page} /> : <Index page={page} />
}

export default function ExercisesPage({ visit }: { readonly visit: Visit }) {
  return (
    <Article
      visit={visit}
      section="exercises"
      articles={EXERCISE_PAGES}
      renderMark={renderTick}
      listBeside={listBeside}
      renderHead={renderHead}
    >
      {renderPage}
    </Article>
  )
}

/** Back and Next go through the unit's pages, solved or not, and on to the units around it. */
function UnitHead({ unit, page }: { readonly unit: Unit; readonly page: string }) {
  const isStudying = useIsStudying()
  useEffect(() => {
    if (isStudying) markOpened(unit)
  }, [unit, isStudying])
  const pages = pagesOf(unit)
  const [before, after] = [pages[pages.indexOf(page) - 1], pages[pages.indexOf(page) + 1]]
  return (
    <header className="exercise-head">
      <div>
        <b>{unit.name}</b> <UnitPlace unit={unit} />
      </div>
      <BackAndNext
        {...linksAround(unit)}
        {...(before !== undefined && { back: exerciseHref(before) })}
        {...(after !== undefined && { next: exerciseHref(after), nextLabel: 'Next' })}
        onNext={unit.kind === 'project' ? () => markDone(unit) : undefined}
      />
    </header>
  )
}

function Tick({ id }: { readonly id: string }) {
  const { solved, units } = useProgress()
  const isFinished = units.some(({ unit, isDone }) => unit.kind === 'project' && unit.id === id && isDone)
  return (
    (solved.has(id) || isFinished) && (
      <span className="exercise-tick" role="img" aria-label="solved">
        ✓
      </span>
    )
  )
}

function Index({ page }: { readonly page: ArticleInfo }) {
  const units = page === TRACK ? unitsOfKind('stages', 'project') : unitsOfKind('exercises', 'stages', 'project')
  const isHydrated = useIsHydrated()
  // Until the section is there, the page is too short to scroll to it.
  useEffect(() => {
    if (isHydrated && currentUrl().hash === `#${CHECK_ALL_ID}`) document.getElementById(CHECK_ALL_ID)?.scrollIntoView()
  }, [isHydrated])
  return (
    <>
      <div className="prose">
        <p>
          {page.about} New to the protocol? Start with <a href={lessonHref()}>the course</a>.
        </p>
        {page === TRACK && (
          <p>
            After a change to your broker, <a href={`${exerciseHref(TRACK.id)}#${CHECK_ALL_ID}`}>check all stages</a>{' '}
            with one command.
          </p>
        )}
        {units.map((unit) => (
          <Fragment key={unit.id}>
            <h2>{unit.name}</h2>
            {page !== TRACK && <UnitPlace unit={unit} />}
            <UnitIndex unit={unit} />
          </Fragment>
        ))}
      </div>
      {page === TRACK && <div id={CHECK_ALL_ID}>{isHydrated && <CheckAll />}</div>}
    </>
  )
}

function UnitIndex({ unit }: { readonly unit: Unit }) {
  const tasks = EXERCISE_PAGES.filter(({ id }) => (unit.exercises ?? pagesOf(unit)).includes(id))
  return <ArticleIndex section="exercises" articles={[EXERCISE_PAGES[0]!, ...tasks]} renderMark={renderTick} />
}

function Task({ page }: { readonly page: Exercise | Stage }) {
  const isHydrated = useIsHydrated()
  const unit = findUnitOf(page.id)!
  return (
    <>
      <div className="prose">
        {[page.task].flat().map((text) => (
          <p key={text}>
            <Prose text={text} />
          </p>
        ))}
        {'request' in page && page.check !== 'frame' && <GrammarLink stage={page} />}
      </div>
      <details className="exercise-hint">
        <summary>Hint</summary>
        <Prose text={page.hint} />
      </details>
      {isHydrated && ('request' in page ? <StageAttempt stage={page} /> : <Attempt original={page} />)}
      <p className="exercise-no-script">The exercises need JavaScript to check your solution.</p>
      {page === STAGES.at(-1) && <BeyondTrack />}
      {isHydrated && page.id === pagesOf(unit).at(-1) && <UnitEnd unit={unit} />}
    </>
  )
}

function GrammarLink({ stage: { spec } }: { readonly stage: Stage }) {
  const { name } = getApi(spec.apiKey!)!
  return (
    <p>
      The reference has the{' '}
      <a href={apiReferenceHref(name, `v${spec.version!}`)}>{`grammar of ${name} v${spec.version!}`}</a>.
    </p>
  )
}

/** Restores the stored answer, or else the exercise's initial bytes. */
function restoreDraft(original: Exercise) {
  const { text, isWholeFrame } = readProgress(original.id)
  const exercise = isWholeFrame ? withoutGap(original) : original
  const bytes = text === undefined ? null : buildFrame(exercise, text)
  if (bytes) return { exercise, text: text!, bytes }
  return { exercise: original, text: original.start, bytes: buildFrame(original, original.start)! }
}

/** Keeps the frame in the pane and the text in the hex box in sync, and stores the answer. */
function useSolution(original: Exercise) {
  const [draft, setDraft] = useState(() => restoreDraft(original))
  const [document] = useState(() => createByteDocument({ id: 'exercise', bytes: draft.bytes, spec: REQUEST_SPEC }))
  const bytes = useDocument(document, (state) => state.bytes)
  const isTyped = sameBytes(draft.bytes, bytes)
  const exercise = isTyped ? draft.exercise : widenGap(original, bytes)
  usePageCommands(useMemo(() => ({ undo: (redo) => (redo ? document.redo() : document.undo()) }), [document]))
  useEffect(() => selectionStore.getState().clear, [])
  const text = isTyped ? draft.text : extractHex(exercise, bytes)
  const isWholeFrame = exercise.around !== original.around
  const isReadable = buildFrame(exercise, text) !== null
  useEffect(() => {
    if (isReadable) saveAnswer(original.id, text === original.start ? undefined : text, bytes, isWholeFrame)
  }, [original, text, bytes, isWholeFrame, isReadable])
  const setText = (typed: string, target = exercise): void => {
    const frame = buildFrame(target, typed) ?? bytes
    setDraft({ exercise: target, text: typed, bytes: frame })
    document.replace({ bytes: frame })
  }
  return { exercise, document, bytes, text, isReadable, setText }
}

function describeInput({ given, around }: Exercise): string {
  if (given !== undefined) return 'Write your answer in hex.'
  if (around) return `Write the missing bytes in hex. They start at offset 0x${hexDigits(findGapOffset(around[0]))}.`
  return 'Write the whole frame in hex. A # starts a comment.'
}

function Attempt({ original }: { readonly original: Exercise }) {
  const { exercise, document, bytes, text, isReadable, setText } = useSolution(original)
  const { action, around, start, given } = exercise
  // Causes and fix give the solution away, so they are the last hint. Beside a gap they could blame the given bytes.
  const [isRevealed, setRevealed] = useState(false)
  const diagnoses = isRevealed && !around ? undefined : 'never'
  const frames = useVerdicts(
    useMemo(
      () => [{ shown: { document, title: 'Request' }, name: 'Request', diagnoses, keepsSpec: true }],
      [document, diagnoses],
    ),
  )
  const [view] = useState(() => new PaneView())
  const selected = useSelection((state) => state.selected?.path)
  const solution = action === 'select' ? selected : text
  const [checked, setChecked] = useState<{
    readonly solution: string | undefined
    readonly mistake: SolutionMistake | undefined
  }>()
  // A field that was found stays found while the learner explores the tree.
  const keepsVerdict = action === 'select' && checked?.mistake === undefined
  const verdict = keepsVerdict || checked?.solution === solution ? checked : undefined
  const isSolved = verdict !== undefined && verdict.mistake === undefined
  const check = async (): Promise<void> => {
    const path = selectionStore.getState().selected?.path
    const mistake = isReadable ? await findMistake(exercise, bytes, path) : { cause: HEX_HINT }
    setChecked({ solution: action === 'select' ? path : text, mistake })
    if (!mistake) markSolved(original.id)
  }
  const checkSelection = ({ target }: SyntheticEvent): void => {
    if (action === 'select' && !isSolved && (target as Element).closest('[role="grid"]')) void check()
  }
  const reset = (): void => {
    setText(start, original)
    setChecked(undefined)
    selectionStore.getState().clear()
  }
  const isBlank = action === 'type' && extractHex(exercise, bytes) === ''
  const showsFrame = !isBlank && (given === undefined || isSolved)
  const inputId = useId()
  const checkKeys = useKeyLabel('Ctrl+Enter')
  const input = (
    <textarea
      id={inputId}
      className="code-input"
      translate="no"
      rows={Math.min(MAX_ROWS, text.split('\n').length + (around ? 0 : 2))}
      cols={text.length + 1}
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
  )
  const result = (
    <ExerciseResult
      id={original.id}
      verdict={verdict}
      solution={exercise.solution}
      onCheck={() => void check()}
      onReset={reset}
      showsCauses={showsFrame && frames.some(hasCauses)}
      onReveal={setRevealed}
    />
  )
  return (
    <>
      {given !== undefined && <CopiedLine what="The batch" text={given} />}
      {action === 'type' && (
        <>
          <label className="exercise-hex" htmlFor={inputId}>
            <Phrase>{describeInput(exercise)}</Phrase>
            {given === undefined && !around && (
              <span className="exercise-keys">{` Press ${checkKeys} to check it.`}</span>
            )}
          </label>
          {around ? <GapFigure exercise={exercise}>{input}</GapFigure> : input}
        </>
      )}
      {action === 'select' && (
        <p className="exercise-hex exercise-keys">
          Without a mouse, press Tab until you reach the bytes, move with the arrow keys, and press Enter.
        </p>
      )}
      {action !== 'select' && result}
      <ShareAttempt frames={frames} hasAnswer={showsFrame && text !== original.start} />
      {showsFrame && (
        <div
          className={action === 'select' ? 'exercise-frame is-for-reading' : 'exercise-frame'}
          data-action={isSolved ? undefined : action}
          onClick={checkSelection}
          onKeyDownCapture={(event) => event.key === 'Enter' && checkSelection(event)}
        >
          <FramePane frames={frames} view={view} hasTree={action !== 'select' || isSolved} />
          <FramesLegend frames={[{ document }]} />
        </div>
      )}
      {action === 'select' && result}
    </>
  )
}
