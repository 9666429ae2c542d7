/** The frames of a pane with their verdicts. A page calls this once, for the pane and the inspector. */
import { type ReactNode, useMemo, useRef, useState } from 'react'
import { useShallow } from 'zustand/react/shallow'
import type { ByteDocument } from '../../document/byte-document.ts'
import { type ShownBytes, useDocument } from '../../document/shown-bytes.ts'
import type { DocumentSource } from '../../document/source.ts'
import { repairedBytes, typedBytes } from '../grid/byte-writer.ts'
import {
  type Diagnostic,
  formatProblem,
  formatQuantity,
  hasSize,
  isNested,
  isOnlyTruncated,
  isRefusalInLaterLayout,
  rankEntries,
  type ResponseMismatch,
  UNRECOGNISED_FORMAT,
} from '../../../codec/index.ts'
import { assessState, type JudgedState } from './assess-state.ts'
import { type DiagnosisState, useDiagnosis, useDiagnosisContext } from './use-diagnosis.ts'
import { useMismatches } from './use-mismatches.ts'
import { describeGuess, findValueWarning, judge, type NextStep, type Headline, WELL_FORMED } from './verdict.ts'

export type ResponseCheck = 'request' | 'itself' | 'none'

/** One frame of a pane, and what its page knows about it. */
export interface PaneFrame {
  readonly shown: ShownBytes
  /** The label of the frame's tab, such as `Request`. */
  readonly name: string
  /** Shown after the name in the frame's heading. */
  readonly heading?: ReactNode
  /** A short note that stays in view in the bar or the heading, such as where a response came from. */
  readonly badge?: ReactNode
  /** Shown below the frame's bytes. */
  readonly notes?: ReactNode
  /** `always` also diagnoses bytes that decode; `never` gives no verdict at all. By default only problems are diagnosed. */
  readonly diagnoses?: 'always' | 'never' | undefined
  readonly expectedCorrelationId?: number | undefined
  /** Whether the spec is only a guess, because the bytes do not identify themselves. */
  readonly isGuess?: boolean | undefined
  /** Set if the guess is only between these versions. */
  readonly openVersions?: string | undefined
  /** Whether the bytes must fit their spec, as in an exercise. No other way to decode them is offered. */
  readonly keepsSpec?: boolean | undefined
  /** Whether the bytes are from a text that has changed since. They get no verdict. */
  readonly isStale?: boolean | undefined
  /** Whether pasted bytes fit nothing from their first byte on. */
  readonly startsNoFrame?: boolean | undefined
  /** Whether the pasted text says that it omits the end of the bytes. */
  readonly lacksEnd?: boolean | undefined
  /** Whether the frame is from a log that omits its records. */
  readonly lacksRecords?: boolean | undefined
  /** Set if the bytes are of another protocol: the sentence that says which. */
  readonly foreign?: string | undefined
  /** Set if the bytes are a guess at what a text holds: the sentence that follows each cause. */
  readonly caveat?: string | undefined
  /** Lays the frame out as it was meant, if its page shows that. */
  readonly findMeant?: ((state: JudgedState, verdict: Headline) => MeantFrame | undefined) | undefined
  /** Shown in place of the tree, for bytes that are not recognised. */
  readonly question?: ReactNode
  /** Other ways to decode the bytes. */
  readonly alternatives?: ReactNode
  /** Called when the user applies an explanation or a fix. By default, the document's content is replaced. */
  readonly onStep?: (next: NextStep) => void
  /** Returns the frame before any edit. It is needed only if the document was created with edited bytes. */
  readonly findOriginal?: () => DocumentSource
  /** The request of a response, or the response of a request. */
  readonly partner?: ByteDocument | undefined
  /** What a response, as it is now, is checked against. By default, its request. */
  readonly getCheck?: () => ResponseCheck
}

/** A layout as it was meant, and the mistakes with their rows in it. */
export type MeantFrame = Required<Pick<ShownBytes, 'meant' | 'mistakes'>>

export interface JudgedFrame extends PaneFrame, DiagnosisState {
  readonly verdict: Headline
  /** What the frame reports. It follows the verdict, but outside its live region, since each keystroke can change it. */
  readonly report?: ReactNode
  /** All rules that a response breaks. */
  readonly brokenRules?: readonly ResponseMismatch[] | undefined
  /** Each of them once, if they come before all else that is wrong with it. */
  readonly mismatches?: readonly ResponseMismatch[]
  /** The first of them that is more than a remark. */
  readonly firstWarning?: ResponseMismatch | undefined
  /** Whether the worker is still looking for the cause. */
  readonly isPending: boolean
  /** Switches between the frame as it was meant and as it is read; undefined if there is only the latter. */
  readonly toggleMeant: (() => void) | undefined
}

/**
 * Adds a verdict to each of one or two frames, which must stay the same objects between renders. The `shown` of each
 * result has the verdict's fault and mistakes.
 */
export function useVerdicts([first, second]: readonly PaneFrame[]): readonly JudgedFrame[] {
  const a = useVerdict(first!, true)
  const b = useVerdict(second ?? first!, second !== undefined)
  return useMismatches(useMemo(() => (second ? [a, b] : [a]), [a, b, second]))
}

/**
 * Returns a store selector for the broker rules' verdict. An equal verdict is the same object, so typing causes no
 * render.
 */
function useRuleVerdict(isUsed: boolean): (state: JudgedState) => Headline {
  const last = useRef(WELL_FORMED)
  const describe = ({ title, note, fault }: Headline): string => [title, note, fault?.path, fault?.remedy].join('\n')
  return (state) => {
    const next =
      isUsed && assessState(state).entries.some(({ kind }) => kind === 'rule')
        ? judge(state, { diagnosis: null })
        : WELL_FORMED
    if (describe(next) !== describe(last.current)) last.current = next
    return last.current
  }
}

const STALE: Headline = {
  level: 'ok',
  isCalm: true,
  title: 'Out of date.',
  shortTitle: 'Out of date',
  note: 'These bytes are from before your last change to the text.',
}

const NOT_RECOGNISED: Headline = {
  level: 'ok',
  isCalm: true,
  title: 'Not recognised.',
  shortTitle: 'Unknown',
  note: 'The bytes may still be valid.',
}

const NO_FRAME = {
  title: 'No frame starts here.',
  shortTitle: 'Unknown',
  note: 'If the wrong text was read as bytes, select only the lines that hold the frame.',
}

/** Until the cause is known, nothing is blamed: the first error is seldom the mistake. */
export const SEARCHING: Headline = { level: 'error', title: 'Malformed.', note: 'Looking for the cause…' }

/** For a frame whose page gives the verdict itself, as an exercise does after Check. It is never shown. */
export const WITHHELD: Headline = { level: 'ok', title: '' }

const asGuess = (mistake: Diagnostic): Diagnostic => ({ ...mistake, hedge: mistake.hedge ?? 'Likely' })

function withCaveat(verdict: Headline, caveat: string | undefined): Headline {
  const { fault, mistakes } = verdict
  if (!fault || caveat === undefined) return verdict
  return {
    ...verdict,
    fault: { ...asGuess(fault), text: `${fault.text} ${caveat}` },
    mistakes: mistakes?.map((one) => ({
      ...asGuess(one),
      text: one === mistakes.at(-1) ? `${one.text} ${caveat}` : one.text,
    })),
  }
}

const isTruncation = ({ fault }: Headline): boolean => fault?.parts?.[0]?.isTruncation === true

/** Moves the cause of a malformed frame from the verdict's title to its mistakes, so that it is said once. */
function withMistakes(verdict: Headline, isGuess: boolean): Headline {
  const { level, fault, fix } = verdict
  if (level !== 'error' || !fault) return verdict
  if (isTruncation(verdict)) return { ...verdict, mistakes: fault.parts, title: 'Truncated.', shortTitle: 'Truncated' }
  const explained = fault.parts?.map((one) => (isGuess ? asGuess(one) : one))
  const mistakes = explained ?? [{ ...fault, range: undefined }]
  const isCounted = fix !== undefined && explained?.every(({ hedge }) => !hedge)
  return {
    ...verdict,
    mistakes,
    title: isCounted ? `Malformed: ${formatQuantity(mistakes.length, 'mistake')}.` : 'Malformed.',
  }
}

/** A mistake inside a nested format is only a warning, but is told and marked like one of the frame. Undefined without one. */
function withNestedMistakes(verdict: Headline, isGuess: boolean): Headline | undefined {
  const { explanation, parts: mistakes } = verdict.fault ?? {}
  if (verdict.level !== 'warning' || !explanation || !isNested(explanation) || !mistakes) return undefined
  const title = `Malformed ${explanation.facts.within}.`
  return {
    ...verdict,
    title,
    note: 'The frame around it is well-formed.',
    mistakes: isGuess ? mistakes.map(asGuess) : mistakes,
  }
}

/** Bytes that only the text lacks are no mistake in the frame. */
function judgeTruncated({ spec, layout }: JudgedState, isGuess: boolean): Headline {
  const gap = layout.problems.find(({ code }) => code === 'gap')
  const note = `${gap ? formatProblem(gap) : 'The text omits the rest of the frame.'}${isGuess ? ` ${describeGuess(spec)}` : ''}`
  return { level: 'ok', isCalm: true, title: 'Truncated.', shortTitle: 'Truncated', note }
}

function judgeForeign(sentence: string): Headline {
  const mistake: Diagnostic = {
    title: 'Another protocol.',
    text: sentence.replace('This is not Kafka: it', 'It'),
    path: '',
  }
  return { level: 'error', title: 'This is not Kafka.', fault: { ...mistake, text: sentence }, mistakes: [mistake] }
}

/** Whether more is wrong than a broken rule, which needs no diagnosis. */
const isOdd = (state: JudgedState): boolean =>
  rankEntries(assessState(state)).some(({ kind }) => kind !== 'rule') ||
  findValueWarning(state) !== undefined ||
  isRefusalInLaterLayout(state.layout)

function useVerdict(frame: PaneFrame, isUsed: boolean): JudgedFrame {
  const { shown, diagnoses, isGuess, openVersions, foreign, caveat, isStale, findMeant, startsNoFrame, lacksEnd } =
    frame
  const { document } = shown
  // The state is null for well-formed bytes, so that a keystroke renders nothing here.
  const state = useDocument(
    document,
    useShallow(({ bytes, spec, layout, opened, newElement }) => {
      const now = { bytes, spec, layout, opened, newElement }
      const isJudged = diagnoses === 'always' || isGuess === true
      return isUsed && (isJudged || isOdd(now)) ? now : null
    }),
  )
  const ofRules = useDocument(document, useRuleVerdict(isUsed))
  const bytes = foreign === undefined && diagnoses !== 'never' ? (state?.bytes ?? null) : null
  const context = useDiagnosisContext(frame, state)
  const { diagnosis, failure } = useDiagnosis(bytes, state?.spec ?? document.original.spec, context)
  const isPending = bytes !== null && diagnosis === null && failure === null
  const verdict = useMemo((): Headline => {
    if (isStale) return STALE
    if (foreign !== undefined) return withCaveat(judgeForeign(foreign), caveat)
    if (diagnoses === 'never') return WITHHELD
    if (!state) return withCaveat(ofRules, caveat)
    if (state.spec.format === UNRECOGNISED_FORMAT) return NOT_RECOGNISED
    const typing = { repaired: repairedBytes.get(state.bytes), typed: typedBytes.get(state.bytes) }
    const found = judge(state, { diagnosis, isGuess, openVersions, isFound: diagnoses === 'always', ...typing })
    const isAsPasted = state.bytes === document.original.bytes
    if (lacksEnd && isAsPasted && isOnlyTruncated(state.layout)) return judgeTruncated(state, isGuess === true)
    // Without a size, a wrong length looks like truncation until its fix is found.
    const isSurelyTruncated = isTruncation(found) && hasSize(state.spec)
    if (isPending && found.level === 'error' && !found.fix && !isSurelyTruncated) return SEARCHING
    const isUnsure = isGuess === true || caveat !== undefined
    // While a value is typed, its warnings come and go, and causes above the tree would move it.
    const told = (isAsPasted && withNestedMistakes(found, isUnsure)) || withMistakes(found, isUnsure)
    const isNoFrame = startsNoFrame === true && isAsPasted && !told.fix
    return withCaveat(isNoFrame ? { ...told, ...NO_FRAME } : told, caveat)
  }, [
    state,
    ofRules,
    diagnosis,
    diagnoses,
    foreign,
    isGuess,
    openVersions,
    caveat,
    isStale,
    isPending,
    startsNoFrame,
    lacksEnd,
    document,
  ])
  const { fault, mistakes } = verdict
  const meant = useMemo(
    () => (state && mistakes ? findMeant?.(state, verdict) : undefined),
    [findMeant, state, mistakes, verdict],
  )
  // Typed bytes start as they are read: rows that come and go would move the caret. A choice holds until they change.
  const [toggledBytes, setToggledBytes] = useState<Uint8Array | null>(null)
  const isToggled = toggledBytes === bytes
  const isAsRead = bytes === document.original.bytes ? isToggled : !isToggled
  const toggleMeant = useMemo(
    () => meant && (() => setToggledBytes(isToggled ? null : bytes)),
    [meant, isToggled, bytes],
  )
  const judged = useMemo(
    () => (fault ? { ...shown, fault, mistakes, ...(!isAsRead && meant) } : shown),
    [shown, fault, mistakes, meant, isAsRead],
  )
  return useMemo(
    () => ({ ...frame, shown: judged, verdict, diagnosis, failure, isPending, toggleMeant }),
    [frame, judged, verdict, diagnosis, failure, isPending, toggleMeant],
  )
}

/** Who would read the frame. */
export const nameReader = ({ shown }: PaneFrame): string => {
  const { spec, layout } = shown.document.store.getState()
  if (layout.subject.schema?.own) return 'your schema'
  return spec.side === 'response' ? 'a client' : 'a broker'
}

/** Whether grid and tree must not mark where decoding fails. */
export const blamesNothing = ({ verdict }: JudgedFrame): boolean =>
  [SEARCHING, WITHHELD, NOT_RECOGNISED].includes(verdict)

/** Whether the frame is malformed, with causes that are known or are being looked for. */
export const hasCauses = ({ verdict }: JudgedFrame): boolean => verdict === SEARCHING || verdict.mistakes !== undefined
