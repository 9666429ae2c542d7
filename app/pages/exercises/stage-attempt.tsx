/** A stage of the broker track: the request to send, the box for the response, and both frames in a pane. */
import { useEffect, useMemo, useState } from 'react'
import { hexEncode, sameBytes, textInBytes } from '../../../codec/index.ts'
import { createByteDocument } from '../../document/create-document.ts'
import { selectionStore } from '../../document/selection.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { usePageCommands } from '../../routing/page-commands.ts'
import { markSolved } from '../../features/course/progress.ts'
import { FramePane } from '../../features/pane/frame-pane.tsx'
import { PaneView } from '../../features/pane/pane-view.ts'
import { exerciseHref } from '../../text/course.ts'
import { Button } from '../../ui/button.tsx'
import { CopiedLine } from '../../ui/copied-line.tsx'
import { FileButton } from '../../ui/file-button.tsx'
import { useKeyLabel } from '../../ui/keys.ts'
import { say, warn } from '../../ui/messages.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { save } from '../../ui/save-bytes.ts'
import { bytesHref } from '../../routing/bytes-in-url.ts'
import { hasCauses, useVerdicts, type PaneFrame } from '../../viewer/diagnosis/use-verdicts.ts'
import { FramesLegend } from '../../viewer/legend.tsx'
import { CHECK_ALL_ID } from './check-all.tsx'
import { REQUEST_SPEC } from './check.ts'
import { findAnswerMistake, HEAD_BYTES, readResponse } from './check-response.ts'
import type { SolutionMistake } from './mistake.ts'
import { MAX_ANSWER_LENGTH, readProgress, saveAnswer } from './progress.ts'
import { ExerciseResult } from './result.tsx'
import { ShareAttempt } from './share-attempt.tsx'
import { sentBytes, type Stage, TRACK } from './stages.ts'
import { buildStageCommand, readPort } from './track-run.ts'

/** Keeps the pasted text and the response in the pane in sync, and stores the answer. */
function useResponse(stage: Stage) {
  const read = (text: string) => ({ text, ...readResponse(stage, text) })
  const [draft, setDraft] = useState(() => read(readProgress(stage.id).text ?? ''))
  const [document] = useState(() => createByteDocument({ id: 'stage-response', bytes: draft.bytes, spec: stage.spec }))
  const bytes = useDocument(document, (state) => state.bytes)
  const { text, problem, caveat, isExcerpt } = sameBytes(draft.bytes, bytes) ? draft : read(hexEncode(bytes, ' '))
  useEffect(() => {
    // Store only the response: other pasted frames, and text that could not be parsed, may hold secrets.
    if (problem === undefined) saveAnswer(stage.id, isExcerpt ? hexEncode(bytes, ' ') : text, bytes)
  }, [stage, text, problem, isExcerpt, bytes])
  usePageCommands(useMemo(() => ({ undo: (redo) => (redo ? document.redo() : document.undo()) }), [document]))
  const setText = (typed: string): void => {
    const next = read(typed)
    setDraft(next)
    document.amend({ bytes: next.bytes })
  }
  return { document, bytes, text, problem, caveat, setText }
}

/** The document of the stage's request. Edits are reverted, because the response is checked against the original. */
function useRequest(stage: Stage) {
  const [document] = useState(() =>
    createByteDocument({ id: 'stage-request', bytes: stage.request, spec: REQUEST_SPEC }),
  )
  const bytes = useDocument(document, (state) => state.bytes)
  useEffect(() => {
    if (sameBytes(bytes, stage.request)) return
    document.replace({ bytes: stage.request })
    say('The request of a stage cannot be edited')
  }, [bytes, document, stage])
  return document
}

export function StageAttempt({ stage }: { readonly stage: Stage }) {
  const request = useRequest(stage)
  const { document, bytes, text, problem, caveat, setText } = useResponse(stage)
  const hasBody = bytes.length > HEAD_BYTES
  // Causes and fix give the solution away, so they are the last hint. The first stage's body is not checked.
  const [isRevealed, setRevealed] = useState(false)
  const isDiagnosed = isRevealed && stage.check !== 'frame'
  const frames = useVerdicts(
    useMemo(() => {
      const toFrame = (name: string, shown = request): PaneFrame => ({
        shown: { document: shown, title: name },
        name,
        keepsSpec: true,
        partner: isDiagnosed && shown === document ? request : undefined,
        diagnoses: isDiagnosed && shown === document ? undefined : 'never',
      })
      return [toFrame('Request'), ...(hasBody ? [toFrame('Response', document)] : [])]
    }, [request, document, hasBody, isDiagnosed]),
  )
  const [view] = useState(() => new PaneView({ isBoth: false }))
  const [current, setCurrent] = useState(1)
  const [checked, setChecked] = useState<{ readonly text: string; readonly mistake: SolutionMistake | undefined }>()
  useEffect(() => selectionStore.getState().clear, [])
  const check = async (): Promise<void> => {
    const mistake = await findAnswerMistake(stage, { bytes, problem, caveat })
    setChecked({ text, mistake })
    setCurrent(1)
    if (!mistake) markSolved(stage.id)
  }
  const open = async (file: File): Promise<void> => {
    if (file.size > MAX_ANSWER_LENGTH) {
      warn(`${file.name} is not opened: a response can have at most 64 KiB here.`)
      return
    }
    const content = new Uint8Array(await file.arrayBuffer())
    setText(textInBytes(content) ?? hexEncode(content, ' '))
  }
  const checkKeys = useKeyLabel('Ctrl+Enter')
  const requests = stage.unanswered ? 'both requests' : 'the request'
  const fileName = `${stage.id.replace('broker-', '')}-request.bin`
  return (
    <>
      <div className="exercise-request">
        <p className="exercise-hex">
          Send {requests} to your program with the command below, or download the bytes and send them yourself. On
          Windows, run the command in WSL.
          <Button variant="line" onClick={() => save(sentBytes(stage), fileName)}>
            Download {requests}
          </Button>
        </p>
        <CopiedLine what="The command" text={buildStageCommand(stage, readPort())} />
      </div>
      <label className="exercise-hex">
        <Phrase>Paste your program’s response in hex, as a dump or as a byte literal.</Phrase>
        <span className="exercise-keys">{` Press ${checkKeys} to check it.`}</span>
        <textarea
          className="code-input"
          translate="no"
          rows={4}
          autoCapitalize="off"
          spellCheck={false}
          value={text}
          onChange={({ target }) => setText(target.value)}
          onKeyDown={(event) => {
            if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return
            event.preventDefault()
            void check()
          }}
        />
      </label>
      <ExerciseResult
        id={stage.id}
        verdict={checked?.text === text ? checked : undefined}
        solution={hexEncode(stage.solution, ' ')}
        unchecked={
          stage.unchecked && (
            <Phrase>
              <b>No mistake found.</b> One response is not enough to check {stage.unchecked}:{' '}
              <a href={`${exerciseHref(TRACK.id)}#${CHECK_ALL_ID}`}>check all stages</a> for that.
            </Phrase>
          )
        }
        showsCauses={frames.some(hasCauses)}
        onReveal={setRevealed}
        onCheck={() => void check()}
        onReset={() => {
          setText('')
          setChecked(undefined)
        }}
      >
        <FileButton variant="line" label="A file with the response" onFiles={([file]) => void open(file!)}>
          Open a file
        </FileButton>
      </ExerciseResult>
      <ShareAttempt frames={frames} hasAnswer={hasBody} />
      {stage.unanswered && (
        <p className="exercise-hex">
          The second request is shown below. <a href={bytesHref(stage.unanswered.request)}>Decode the first request</a>
        </p>
      )}
      <div className="exercise-frame">
        <FramePane frames={frames} view={view} current={hasBody ? current : 0} onCurrent={setCurrent} isTabLocal />
        <FramesLegend frames={frames.map(({ shown }) => shown)} />
      </div>
    </>
  )
}
